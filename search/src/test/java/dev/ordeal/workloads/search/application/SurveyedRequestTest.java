package dev.ordeal.workloads.search.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import dev.ordeal.workloads.search.application.EventPoint.Role;
import dev.ordeal.workloads.search.application.SurveyedRequest.Step;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SurveyedRequestTest {
    /// The calls of one service come at 1, 2, 3 ns and so on.
    private static List<Step> steps(long answeredNanos, Set<Site> polls, String... calls) {
        HistoryInMemory log = new HistoryInMemory();
        log.invoke(0, 0, "buy", "k1", new Result.Unknown(), "web", null, 0);
        log.ok(answeredNanos, 0, "buy", "k1", new Result.Unknown(), 0);
        Operation operation = log.history().operations().getFirst();
        List<SiteEvent> events =
                IntStream.range(0, calls.length)
                        .mapToObj(place -> new SiteEvent(place + 1, call(calls[place]), "db", true))
                        .toList();
        return SurveyedRequest.of("", operation, events, polls, LastingFiles.of(List.of())).steps();
    }

    private static Site call(String name) {
        return new Site("web", "call " + name);
    }

    @ParameterizedTest
    @CsvSource({
        "BEGIN;SELECT a;UPDATE a;INSERT b;COMMIT;LPUSH q, READ READ FIRST_IN_TRANSACTION LATER_IN_TRANSACTION COMMIT WRITE",
        "UPDATE a;BEGIN;UPDATE b;COMMIT, WRITE READ FIRST_IN_TRANSACTION COMMIT",
        "UPDATE a;COMMIT;UPDATE b;COMMIT, FIRST_IN_TRANSACTION COMMIT FIRST_IN_TRANSACTION COMMIT",
        "UPDATE a;UPDATE a, WRITE WRITE"
    })
    void onlyTheFirstWriteOfATransactionIsACrashPoint(String calls, String roles) {
        assertThat(steps(100, Set.of(), calls.split(";", -1)))
                .map(Step::role)
                .containsExactlyElementsOf(
                        Stream.of(roles.split(" ", -1)).map(Role::valueOf).toList());
    }

    @Test
    void aCommitThatLooksLikeAPollMarksTheCallAfterIt() {
        List<Step> steps =
                steps(1, Set.of(call("COMMIT")), "COMMIT", "UPDATE jobs", "COMMIT", "POST /mail");

        assertThat(steps)
                .map(step -> step.site().event())
                .containsExactly("call COMMIT", "call UPDATE jobs", "call POST /mail");
        assertThat(steps).map(Step::followsPoll).containsExactly(false, false, true);
    }

    @Test
    void aFileThatIsDeletedAndNeverSyncedIsTemporary() {
        List<Site> sites =
                Stream.of(
                                "write sort",
                                "unlink sort",
                                "write journal",
                                "fsync journal",
                                "unlink journal",
                                "write flows",
                                "write tmp?")
                        .map(event -> new Site("db", event))
                        .toList();

        assertThat(sites)
                .map(LastingFiles.of(sites)::roleOf)
                .containsExactly(
                        Role.INCIDENTAL,
                        Role.INCIDENTAL,
                        Role.FILE,
                        Role.SYNC,
                        Role.FILE,
                        Role.FILE,
                        Role.INCIDENTAL);
    }
}
