package dev.ordeal.search.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.cause.StrikePlaces;
import dev.ordeal.search.regression.MovedTrigger;
import dev.ordeal.search.serial.StrikePoints;
import dev.ordeal.search.trace.Calls;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.Role;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One table of calls, from their bytes to the faults that the first pass, the serial check, a retest and the test of a cause choose. Each
/// call is the second of a request, between a read and a last write.
final class StatementsTest {
    private static final Fault KILL = Faults.named("kill one");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    update likes set n = 2                                   | call UPDATE likes | true
                    with u as (update likes set n = 2) select n from u       | call SELECT u     | true
                    with i as (insert into likes values (1)) select * from i | call SELECT i     | true
                    select add_like(7)                                       | call SELECT add_like | true
                    select * from add_like(7)                                | call SELECT add_like | true
                    select n from likes; delete from likes                   | call SELECT likes | true
                    begin; update likes set n = 2; commit                    | call UPDATE likes | true
                    call add_like(7)                                         | call CALL add_like | true
                    GET likes; SET likes 2                                   | call GET likes    | true
                    ZRANGESTORE top likes 0 9                                | call ZRANGESTORE top | true
                    EVAL script 1 likes                                      | call EVAL likes   | true
                    POST /likes                                              | call POST /likes  | true
                    TLS                                                      | send to :5432 <64 | true
                    select count(*) from likes                               | call SELECT likes | false
                    select n from likes for update                           | call SELECT likes | false
                    with u as (select n from likes) select n from u          | call SELECT u     | false
                    GET likes; TTL likes                                     | call GET likes    | false
                    GET /likes                                               | call GET /likes   | false
                    """)
    void allFourAgreeOnWhetherACallMayWrite(String call, String event, boolean mayWrite) {
        RequestTrace trace =
                new Calls().send("select 1 from users", call, "insert into audit").trace();
        Strike found =
                new Strike(1, 0, 1, KILL, 1)
                        .triggeredBy(new Trigger("call INSERT audit", 1, false));
        StrikePoints serial = StrikePoints.of(trace, step -> false, 1);
        StrikePlaces cause = StrikePlaces.of(found, trace).orElseThrow();

        assertThat(killsOfFirstPass(trace).contains(event)).as("first pass").isEqualTo(mayWrite);
        assertThat(List.of(serial.holds(), serial.crashes()))
                .as("serial check")
                .allMatch(points ->
                        points.stream().anyMatch(point -> point.event().equals(event)) == mayWrite);
        assertThat(
                        MovedTrigger.allIn(trace, found)
                                .contains(new MovedTrigger(new Trigger(event, 1, true), true)))
                .as("retest")
                .isEqualTo(mayWrite);
        assertThat(cause.strikeIn(cause.earlier().getFirst()).trigger())
                .as("cause")
                .isEqualTo(new Trigger(event, 1, false));
    }

    @Test
    void aCommitThatLooksLikeAPollMarksTheCallAfterIt() {
        RequestTrace all =
                new Calls()
                        .send("begin; update jobs", "commit", "POST /mail", "update jobs")
                        .answeredAfter(0);
        ProfileReader.Request request =
                request(all.keeping(step -> step.role() != Role.COMMIT), all);

        assertThat(request.steps()).map(request::followsPoll).containsExactly(false, true, false);
    }

    private static ProfileReader.Request request(RequestTrace trace, RequestTrace withPolls) {
        return new ProfileReader.Request(Survey.ALONE, "like", true, trace, withPolls.steps());
    }

    private static List<String> killsOfFirstPass(RequestTrace trace) {
        List<EventPoint> points =
                trace.steps().stream()
                        .map(step ->
                                ProfileReader.point(step, request(trace, trace), List.of(), false))
                        .toList();
        Profile profile =
                new Profile(
                        points,
                        true,
                        Map.of(),
                        0,
                        Map.of(),
                        Map.of(),
                        new Profile.Costs(1, 1, 1, 1));
        return new Ranking(profile, List.of("like"), List.of(KILL), Calls.SERVICES)
                .all(Calibration.ASSUMED).entrySet().stream()
                        .filter(entry -> entry.getValue() != Ranking.Rank.LATER)
                        .map(entry -> entry.getKey().point().site().event())
                        .toList();
    }
}
