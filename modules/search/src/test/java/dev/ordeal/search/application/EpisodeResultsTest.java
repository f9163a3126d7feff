package dev.ordeal.search.application;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.application.EpisodeResults.Rivals;
import dev.ordeal.workloads.plan.Episode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EpisodeResultsTest {
    private static final long FAULT_NANOS = 5 * SECOND / 2;

    private final HistoryInMemory log = new HistoryInMemory();
    private final List<Episode> planned = new ArrayList<>();
    private long nanos;
    private long process;

    /// Logs an episode with a request each second. Its fault comes during the first one, and a stall ends before the fourth.
    ///
    /// @param fault empty if it never comes
    private void addEpisode(String fault, boolean... succeed) {
        int number = planned.size();
        Strike strike = new Strike(number + 1, 0, FAULT_NANOS, CallFault.HOLD, 0);
        planned.add(
                Episode.of("test", "k1")
                        .withFirst(new Episode.Request(0, new Operation("buy", "k1", null)))
                        .withDisruption(new Episode.Disruption(strike, 0, false)));
        long begin = nanos;
        for (boolean succeeds : succeed) {
            log.invoke(nanos, ++process, "buy", "k1", new Result.Unknown(), null, null, 0);
            if (nanos == begin && !fault.isEmpty()) {
                NemesisEvent.FaultRef struck =
                        new NemesisEvent.FaultRef(strike.id(), fault, fault, "", "");
                log.nemesis(
                        new NemesisEvent.FaultInjected(
                                nanos + 1,
                                struck,
                                StrikeEffects.parse(
                                        EffectsMigration.findEffects(
                                                struck.kind(), struck.variant(), false)),
                                List.of(),
                                List.of(),
                                List.of()));
            }
            if (succeeds) {
                log.ok(nanos + 1, process, "buy", "k1", new Result.Unknown(), History.NO_VERSION);
            } else {
                log.info(nanos + 1, process, "buy", "k1", "HTTP 503");
            }
            nanos += SECOND;
        }
        log.nemesis(
                new EpisodeRecord(
                                number,
                                "test",
                                "k1",
                                fault,
                                !fault.isEmpty(),
                                EpisodeRecord.Ending.COMPLETED,
                                "",
                                begin,
                                begin,
                                nanos,
                                nanos,
                                nanos,
                                nanos,
                                false)
                        .event());
        nanos += SECOND;
    }

    private EpisodeResults results() {
        History history = log.exactHistory();
        return EpisodeResults.of(planned, history, EpisodeRecord.allIn(history));
    }

    @Test
    void aRivalCountsUntilAStallEndsOrUntilACrashedNodeHasRecovered() {
        addEpisode("pause", true, false, true, true);
        addEpisode("pause", true, false, false, true);
        addEpisode("kill", false, false, false, true);
        addEpisode("pause", true);

        assertThat(results().rivals())
                .containsExactly(
                        new Rivals(0, 2 * SECOND),
                        new Rivals(1, Rivals.KEPT_OUT),
                        new Rivals(2, 3 * SECOND));
    }

    @Test
    void anEpisodeDoesNotCountWhileTheLockOfAnEarlierOneRefusesAllItsRequests() {
        addEpisode("kill", false, false);
        addEpisode("pause", false, false);
        addEpisode("", false, false);
        addEpisode("pause", false, true);

        assertThat(results().reached()).containsExactly(0, 3);
    }

    @Test
    void anOperationThatIsAlwaysRefusedCountsIfItReachesItsEvents() {
        addEpisode("kill", false, false);
        addEpisode("pause", false, false);

        assertThat(results().reached()).containsExactly(0, 1);
    }
}
