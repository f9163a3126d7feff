package dev.ordeal.workloads.run.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RequestPathsTest {
    private static final SerialCheck ARCHIVE =
            new SerialCheck(
                    Stream.of("restore", "archive", "rename", "never")
                            .map(name -> new Request(name, 0, Request.Kind.CHANGE))
                            .toList(),
                    List.of("create"),
                    List.of(),
                    List.of(),
                    false,
                    false,
                    true,
                    List.of(),
                    Map.of(),
                    null);

    @Test
    void anOperationThatFailsAtItsPlaceIsSentWhereItWorks() {
        assertThat(afterWarmUp(new RequestPaths(ARCHIVE)))
                .containsExactlyInAnyOrder(
                        List.of("archive"),
                        List.of("archive", "archive"),
                        List.of("archive", "restore"),
                        List.of("rename"),
                        List.of("rename", "rename"));
    }

    private static List<List<String>> afterWarmUp(RequestPaths paths) {
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = false;
            for (List<String> path : paths.listPaths()) {
                int failed =
                        IntStream.range(0, path.size())
                                .filter(i -> !works(path.get(i), path.subList(0, i)))
                                .findFirst()
                                .orElse(-1);
                if (failed >= 0) {
                    List<String> sent = new ArrayList<>(ARCHIVE.starts());
                    sent.addAll(path.subList(0, failed + 1));
                    hasChanged |= paths.drop(sent);
                }
            }
        }
        return paths.listPaths();
    }

    private static boolean works(String operation, List<String> earlier) {
        boolean isArchived = earlier.lastIndexOf("archive") > earlier.lastIndexOf("restore");
        return switch (operation) {
            case "archive" -> true;
            case "restore" -> isArchived;
            case "rename" -> !isArchived;
            default -> false;
        };
    }
}
