package dev.ordeal.workloads.search.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.search.serial.RequestTrace.Point;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestTraceTest {
    private final List<Point> points = new ArrayList<>();

    private void add(String service, String peer, String... events) {
        for (String event : events) {
            long earlier = points.stream().filter(point -> point.event().equals(event)).count();
            points.add(new Point(service, event, (int) earlier + 1, peer, false));
        }
    }

    private List<String> holds() {
        return RequestTrace.of(points, points, 1).holds().stream()
                .map(point -> point.event() + " " + point.nth())
                .toList();
    }

    @Test
    void aTransactionCoversOnlyTheCallsToItsOwnServer() {
        add("api", "db", "call BEGIN", "call SELECT items", "call UPDATE items");
        add("api", "cache", "call SET item");
        add("api", "db", "call INSERT events", "call COMMIT");
        add("db", "", "fsync wal");

        assertThat(holds())
                .containsExactly("call UPDATE items 1", "call SET item 1", "call COMMIT 1");
    }

    @Test
    void anApplicationBehindAnUnknownProtocolIsHeldAtItsDisk() {
        add("proxy", "app", "send to :9000 <1024");
        add("app", "", "write pages.db");

        assertThat(holds()).contains("write pages.db 1");
    }

    @Test
    void eachTransactionOfAnEmbeddedDatabaseIsHeld() {
        add("app", "", "write wal", "write wal", "fsync wal", "write wal", "fsync wal");

        assertThat(holds()).containsExactly("write wal 1", "fsync wal 1", "write wal 3");
    }

    @Test
    void aFirstWriteThatAllRequestsMakeIsNeitherHeldNorInterrupted() {
        add("api", "db", "call UPDATE tokens");
        List<Point> ofOthers = List.copyOf(points);
        assertThat(
                        RequestTrace.of(points, points, 1)
                                .withoutBookkeeping(ofOthers, ofOthers)
                                .holds())
                .hasSize(1);

        add("api", "db", "call UPDATE items");
        RequestTrace trace =
                RequestTrace.of(points, points, 1).withoutBookkeeping(ofOthers, ofOthers);

        assertThat(trace.holds()).map(Point::event).containsExactly("call UPDATE items");
        assertThat(trace.crashes()).isEmpty();
        assertThat(
                        RequestTrace.of(points, points, 1)
                                .withoutBookkeeping(List.of(), ofOthers)
                                .holds())
                .hasSize(2);
    }

    @Test
    void holdingARequestInAProxyTestsNothing() {
        points.add(new Point("proxy", "call POST /items", 1, "app", true));

        assertThat(holds()).isEmpty();
    }
}
