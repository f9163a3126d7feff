package dev.ordeal.virtual.kernel.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RdrandTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "rdrand by and, b801000000 0fa2 81e100000040, b801000000 0fa2 81e100000000",
        "rdrand by test, b801000000 0fa2 f7c100000040, b801000000 0fa2 f7c100000000",
        "rdrand in eax, b801000000 0fa2 89c8 2500000040, b801000000 0fa2 89c8 2500000000",
        "rdseed, b807000000 31c9 0fa2 81e300000400, b807000000 31c9 0fa2 81e300000000",
        "another question, b807000000 0fa2 81e300000040, b807000000 0fa2 81e300000040",
        "no question, 0fa2 81e100000040, 0fa2 81e100000040",
        "more bits, b801000000 0fa2 81e100000050, b801000000 0fa2 81e100000050",
        "a comparison, b801000000 0fa2 81f900000040, b801000000 0fa2 81f900000040"
    })
    void onlyTheLookAtTheFeatureIsChanged(String name, String before, String after) {
        byte[] code = code(before);
        Code.of(code).masks().forEach(at -> code[at] = 0);
        assertThat(code).as(name).isEqualTo(code(after));
    }

    private static byte[] code(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", "") + "90".repeat(128));
    }
}
