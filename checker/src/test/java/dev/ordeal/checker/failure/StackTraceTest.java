package dev.ordeal.checker.failure;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// `traces.txt` has the output of crashes in each runtime, each under a line with its sites.
final class StackTraceTest {
    static Stream<Arguments> outputs() throws IOException {
        String all =
                Files.readString(
                        Path.of("src/test/resources/dev/ordeal/checker/failure/traces.txt"));
        return Stream.of(all.split("(?m)^==="))
                .skip(1)
                .map(part -> part.split("\n", 2))
                .map(parts -> Arguments.of(parts[0].strip(), parts[1]));
    }

    private static String sites(String output) {
        return StackTrace.allIn(output.lines().toList()).stream()
                .map(trace -> trace.site().inWords())
                .collect(joining(" | "));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("outputs")
    void aSiteDependsNeitherOnLineNumbersNorOnTheDirectory(String sites, String output) {
        assertThat(sites(output)).isEqualTo(sites);
        String moved =
                output.replaceAll("(\\.\\w+:|, line )(\\d+)", "$17$2")
                        .replace("/app/", "/home/ci/checkout/")
                        .replace("\t", "    ");
        assertThat(sites(moved)).isEqualTo(sites);
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("outputs")
    void aTraceMayBeCutAtAnyLine(String sites, String output) {
        List<String> lines = output.lines().toList();
        for (int cut = 0; cut <= lines.size(); cut++) {
            for (List<String> part :
                    List.of(lines.subList(0, cut), lines.subList(cut, lines.size()))) {
                assertThat(StackTrace.allIn(part))
                        .as(sites)
                        .allMatch(trace -> trace.endLine() <= part.size());
            }
        }
    }
}
