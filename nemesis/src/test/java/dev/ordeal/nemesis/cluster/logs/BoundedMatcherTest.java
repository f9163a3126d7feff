package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class BoundedMatcherTest {
    private final List<String> unchecked = new ArrayList<>();
    private final BoundedMatcher matcher = new BoundedMatcher(Runnable::run, unchecked::add);

    @Test
    void aPatternThatBacktracksIsGivenUpOnlyOnThatLine() {
        Pattern slow = Pattern.compile("^(?:.*0){20}x|leads");
        String line = "0".repeat(80) + " panic:";

        assertThat(matcher.find(slow, line)).isEmpty();
        assertThat(matcher.findsAny(List.of(slow, Pattern.compile("panic:")), line, false))
                .isTrue();
        assertThat(matcher.find(slow, "n1 leads")).isPresent();
        assertThat(unchecked).singleElement().asString().contains(slow.pattern());
    }

    @Test
    void aRepeatedGroupMatchesALongLine() {
        String state = "ab ".repeat(30_000);
        Pattern recursive = Pattern.compile("state ((?:\\w|\\s)+)");

        assertThat(matcher.find(recursive, "state " + state).orElseThrow().group(1))
                .isEqualTo(state);
        assertThat(unchecked).isEmpty();
    }

    @Test
    void coloursHideNoLineAndAreNoPartOfAGroup() {
        BoundedMatcher colourBlind = new BoundedMatcher(Runnable::run, why -> {});
        String line = "\033[31mFATAL\033[0m in term \033[1m7\033[0m";

        assertThat(
                        colourBlind
                                .find(Pattern.compile("\\bFATAL in term (.*)"), line)
                                .map(match -> match.group(1)))
                .contains("7");
        assertThat(colourBlind.find(Pattern.compile("\\e\\[31m"), line)).isPresent();
    }
}
