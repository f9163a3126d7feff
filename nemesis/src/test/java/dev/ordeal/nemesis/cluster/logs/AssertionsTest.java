package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.LogRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Assertions that a program writes without an SDK.
final class AssertionsTest {
    private final Assertions assertions = new Assertions(LogRules.USUAL);
    private final List<Assertions.Broken> broken = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private void read(String line) {
        assertThat(assertions.read(line.replace('\'', '"'), broken::add, problems::add)).isTrue();
    }

    private void evaluate(String type, String message, boolean condition) {
        read(
                "{'antithesis_assert': {'assert_type': '%s', 'hit': true, 'condition': %s, 'message': '%s', 'details': {}}}"
                        .formatted(type, condition, message));
    }

    @Test
    void theFieldsOfTheManualsExampleAreEnough(@TempDir Path folder) throws IOException {
        evaluate("sometimes", "never", false);
        evaluate("sometimes", "once", false);
        evaluate("sometimes", "once", true);
        evaluate("reachability", "reachable", true);
        evaluate("reachability", "unreachable", false);

        assertThat(problems).isEmpty();
        assertThat(broken)
                .extracting(Assertions.Broken::sentence)
                .containsExactly("reachability \"unreachable\"");
        assertThat(assertions.write(folder))
                .content()
                .contains("never\\\"\":false", "once\\\"\":true", "\\\"reachable\\\"\":true");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {'antithesis_assert': {'assert_type': 'never', 'hit': true, 'condition': true, 'message': 'm'}}  | "assert_type"
                    {'antithesis_assert': {'assert_type': 'always', 'condition': false, 'message': 'm'}}             | "hit"
                    {'antithesis_assert': {'assert_type': 'always', 'hit': 'yes', 'condition': false, 'id': 'm'}}    | "hit"
                    {'antithesis_assert': {'assert_type': 'always', 'hit': true, 'message': 'm'}}                    | "condition"
                    {'antithesis_assert': {'assert_type': 'sometimes', 'hit': true, 'condition': [1], 'id': 'm'}}    | "condition"
                    {'antithesis_assert': {'assert_type': 'always', 'hit': true, 'condition': true}}                 | "message"
                    {'assert_type': 'always', 'hit': true, 'condition': false, 'message': 'm'}                       | "antithesis_assert"
                    """)
    void aMalformedAssertionIsReportedWithItsWrongField(String line, String field) {
        read(line);

        assertThat(problems).singleElement().asString().contains(field);
        assertThat(broken).isEmpty();
    }
}
