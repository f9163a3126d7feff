package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.model.Absent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DescriptionsTest {
    @Test
    void longValuesAreShortenedWhereTheySayTheLeast() {
        assertThat(Descriptions.value("k1" + "-".repeat(300))).isEqualTo("k1---…(×300)");
        assertThat(Descriptions.value("x".repeat(5_000_000) + "1")).isEqualTo("xxx…(×5000000)1");
        assertThat(Descriptions.value("k1" + "-".repeat(20))).isEqualTo("k1" + "-".repeat(20));
        String numbers =
                IntStream.range(0, 100)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(" "));
        assertThat(Descriptions.value(numbers))
                .startsWith("0 1 2 3")
                .contains(" … ")
                .contains("98 99")
                .isNotEqualTo(Descriptions.value(numbers.replace("50", "05")));
    }

    private record Pair(@Nullable Object first, Object second) {}

    @Test
    void differentValuesOfAHistoryNeverLookAlike() {
        List<Object> values =
                List.of(
                        1L,
                        "1",
                        "\"1\"",
                        true,
                        "true",
                        Absent.ABSENT,
                        "absent",
                        "null",
                        "",
                        " ",
                        "a",
                        "a ",
                        List.of("a", "b"),
                        List.of("a, b"),
                        "[a, b]",
                        List.of(1L),
                        List.of("1"),
                        Map.of("a", 1L),
                        Map.of("a", "1"),
                        Map.of("a", "null"),
                        Map.of("a", "absent"),
                        "{a=1}");
        assertThat(values.stream().map(Descriptions::value)).doesNotHaveDuplicates();
    }

    @Test
    void statesOfAUsersModelShowTheirTypes() {
        List<Object> states =
                List.of(
                        1L,
                        1,
                        1.0,
                        "1",
                        '1',
                        List.of(1L),
                        List.of(1),
                        Set.of(1L),
                        Optional.of(1L),
                        Optional.of("1"),
                        new Pair(null, 1L),
                        new Pair(Absent.ABSENT, 1L),
                        new Pair("null", 1L),
                        new Pair(null, "1"),
                        "x".repeat(300),
                        "x".repeat(301));
        assertThat(states.stream().map(ValueText.TYPED::format))
                .doesNotHaveDuplicates()
                .contains("1 (Integer)", "Pair[first=null, second=\"1\"]");
    }
}
