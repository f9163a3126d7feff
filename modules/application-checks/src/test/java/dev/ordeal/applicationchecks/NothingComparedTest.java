package dev.ordeal.applicationchecks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.Each;
import dev.ordeal.applicationchecks.declared.NoErrors;
import dev.ordeal.applicationchecks.declared.NoRows;
import dev.ordeal.applicationchecks.declared.Promise;
import dev.ordeal.applicationchecks.declared.Total;
import dev.ordeal.applicationchecks.declared.Unique;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Probing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// No check of an application holds on a record that gave it nothing to compare.
final class NothingComparedTest {
    private static HistoryInMemory newRun() {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(
                new Goal(List.of(), Goal.Answers.READS_AND_WRITES, 1, false, Probing.NONE)
                        .toEvent(0));
        return log;
    }

    private static History unanswered(String... operations) {
        HistoryInMemory log = newRun();
        for (int i = 0; i < operations.length; i++) {
            log.invoke(2L * i + 1, i, operations[i], null, new Result.Unknown(), "n1", null, 0);
            log.info(2L * i + 2, i, operations[i], null, "timed out");
        }
        return log.exactHistory();
    }

    @Test
    void noKindOfDeclaredCheckHoldsIfNothingWasAnswered() {
        List<Promise> promises =
                List.of(
                        new NoRows("select 1"),
                        new Each("buy", 0, false),
                        new Unique(List.of("/id"), "", 0),
                        new Total(new TreeMap<>(Map.of("buy", "1")), "0", "", false),
                        new NoErrors(List.of("5xx")));
        assertThat(promises)
                .<Class<?>>extracting(Object::getClass)
                .containsExactlyInAnyOrder(Promise.class.getPermittedSubclasses());

        for (Promise promise : promises) {
            DeclaredCheck check =
                    new DeclaredCheck(
                            "sold",
                            promise,
                            new DeclaredCheck.Source(false, false, List.of()),
                            new TreeMap<>(),
                            false);
            for (History history :
                    List.of(unanswered(), unanswered("buy", DeclaredCheck.READ_PREFIX + "sold"))) {
                assertThat(check.judge(history, Duration.ZERO).verdict())
                        .as("%s", promise)
                        .isInstanceOf(Verdict.Undecided.class);
            }
        }
    }

    @Test
    void theChecksOfRacesAndVersionsDoNotHoldIfNothingWasAnswered() {
        SerialCheck serial =
                new SerialCheck(
                        List.of(), List.of(), List.of(), List.of(), false, false, false, List.of(),
                        Map.of(), null);

        assertThat(serial.judge(unanswered("buy")).verdict()).isInstanceOf(Verdict.Undecided.class);
        assertThat(VersionCheck.judge(unanswered("buy"), null, false).verdict())
                .isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void everyClassThatCanFindARunValidIsTestedHere() throws IOException {
        Pattern makesValid = Pattern.compile("new (Verdict\\.)?Valid\\(|Finding\\.of\\(");
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (makesValid.matcher(Files.readString(file)).find()) {
                    found.add(file.getFileName().toString());
                }
            }
        }
        assertThat(found)
                .containsExactlyInAnyOrder(
                        "ReadRounds.java", "SerialCheck.java", "VersionCheck.java");
    }
}
