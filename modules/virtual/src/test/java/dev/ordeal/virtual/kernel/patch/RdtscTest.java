package dev.ordeal.virtual.kernel.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RdtscTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "joined in rax, 0f31 48c1e220 4809d0, NEXT_INTO_RAX",
        "rdtscp and add, 0f01f9 48c1e220 4801d0, NEXT_INTO_RAX",
        "joined in rdx, 0f31 89c0 48c1e220 4809c2, NEXT_INTO_RDX",
        "joined elsewhere, 0f31 4889c6 48c1e220 4809d6, COUNTER",
        "loads between, 0f31 4c8b0d77800000 488b7c2408 48c1e220 4809c2, NEXT_INTO_RDX",
        "a flag cleared between, 0f31 802522860100df 48c1e220, COUNTER",
        "r8 loaded between, 0f31 4c8b4508 4989c0 48c1e220, COUNTER",
        "rax loaded between, 0f31 4889c6 488b4508 48c1e220 4809d6, ZERO",
        "rax overwritten between, 0f31 4889c6 4889d8 48c1e220 4809d6, ZERO",
        "an unknown instruction between, 0f31 58 48c1e220, ZERO",
        "a copy shifted, 0f31 4889d1 488b33 48c1e120 4809c1, ZERO_IN_COPY",
        "a copy shifted after a call, 0f31 48894598 4989d4 e8aafcffff 4c29f8 4939c6 7e16 488b4d98 49c1e420, ZERO_IN_COPY",
        "no shift but a fence, 0faee8 0f31 c3, ZERO"
    })
    void theCounterIsLoadedOnlyWhereRaxIsStillZero(String name, String code, Rdtsc.Load load) {
        assertThat(readings(code)).as(name).extracting(Rdtsc::load).containsExactly(load);
    }

    @Test
    void aJumpBeforeAnXorIsNoReading() {
        assertThat(readings("750f 31c0 803905 740e 48c1e220")).isEmpty();
    }

    @Test
    void aShiftOfAnotherRegisterThanTheCopyIsNoReading() {
        assertThat(readings("0f31 4889d1 49c1e120")).isEmpty();
    }

    private static List<Rdtsc> readings(String digits) {
        return Code.of(HexFormat.of().parseHex(digits.replace(" ", "") + "90".repeat(48)))
                .readings();
    }
}
