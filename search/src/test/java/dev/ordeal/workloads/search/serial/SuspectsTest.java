package dev.ordeal.workloads.search.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.serial.Anomaly;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SuspectsTest {
    private final Suspects suspects = new Suspects();

    private void add(String pair, String field, Anomaly.Kind kind) {
        Request request = new Request(0, new Operation(pair, "k1", null));
        Pairing pairing = new Pairing(pair, List.of(), request, request, false);
        suspects.add(
                new Anomaly(
                        pair, field, kind, false, List.of(), "", List.of(), List.of(), List.of()),
                List.of(
                        new Interference(
                                pairing, false, new Strike(1, 0, 1, CallFault.HOLD, 1), 0)));
    }

    @Test
    void aNewFieldComesBeforeMorePairsWithTheSameField() {
        add("block + unblock", "answers", Anomaly.Kind.BOTH_ACCEPTED);
        add("watch + watch", "issue/watchers", Anomaly.Kind.DUPLICATE);
        add("block + watch", "issue/watchers", Anomaly.Kind.DUPLICATE);

        assertThat(Stream.generate(suspects::take).limit(3))
                .map(taken -> taken.getFirst().anomaly().pair())
                .containsExactly("watch + watch", "block + unblock", "block + watch");
    }
}
