package dev.ordeal.search.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.trace.Calls;
import dev.ordeal.virtual.protocol.Access;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StrikePointsTest {
    private final Calls calls = new Calls();

    private StrikePoints points() {
        return StrikePoints.of(calls.trace(), step -> step.event().endsWith("tokens"), 1);
    }

    private static List<String> texts(List<StrikePoints.Point> points) {
        return points.stream()
                .map(point ->
                        point.event() + " " + point.nth() + (point.rank() > 0 ? " later" : ""))
                .toList();
    }

    @Test
    void aLimitOnlyPostponesPoints() {
        for (int writes = 1; writes <= 40; writes++) {
            calls.send("INCR a");

            assertThat(points().holds())
                    .map(StrikePoints.Point::nth)
                    .hasSize(writes)
                    .doesNotHaveDuplicates();
            assertThat(points().holds())
                    .filteredOn(point -> point.rank() == 0)
                    .hasSize(Math.min(12, writes));
            assertThat(points().crashes())
                    .map(StrikePoints.Point::nth)
                    .hasSize(writes - 1)
                    .doesNotHaveDuplicates()
                    .doesNotContain(writes);
        }
    }

    @Test
    void aTransactionIsHeldAtItsFirstWriteItsCommitAndLaterAfterItsReads() {
        calls.send(
                        "begin",
                        "update a",
                        "SET item 1",
                        "insert b",
                        "select 1 from c",
                        "update c",
                        "commit")
                .local("db", "fsync wal");

        assertThat(texts(points().holds()))
                .containsExactly(
                        "call UPDATE a 1",
                        "call SET item 1",
                        "call COMMIT 1",
                        "call UPDATE c 1 later");
        assertThat(texts(points().crashes())).containsExactly("call SET item 1");
    }

    @Test
    void eachTransactionOfAnEmbeddedDatabaseIsHeldAlsoBehindAnUnknownProtocol() {
        calls.undecoded("proxy", "api", "send to :9000 <64", Access.UNKNOWN)
                .local("api", "write wal", "write wal", "fsync wal", "write wal", "fsync wal");

        assertThat(texts(points().holds())).endsWith("write wal 1", "fsync wal 1", "write wal 3");
    }

    @Test
    void aFirstWriteThatAllRequestsMakeComesLater() {
        calls.send("update tokens", "update items");

        assertThat(texts(points().holds()))
                .containsExactly("call UPDATE items 1", "call UPDATE tokens 1 later");
        assertThat(texts(points().crashes())).containsExactly("call UPDATE tokens 1 later");
    }

    @Test
    void aServiceIsAProxyOnlyIfItMakesOneCall() {
        calls.http("proxy", "api", "POST /debits");
        assertThat(points().holds()).isEmpty();

        calls.http("proxy", "api", "POST /credits");
        assertThat(texts(points().crashes())).containsExactly("call POST /debits 1");
    }

    @Test
    void theOnlyCallOfARequestIsHeldUnlessItPassesTheRequestOn() {
        calls.http("api", "db", "POST /increment").answer("api", "POST /posts/likes");
        assertThat(texts(points().holds())).containsExactly("call POST /increment 1");

        calls.events.clear();
        calls.http("proxy", "api", "POST /posts/likes").answer("proxy", "POST /api/posts/likes");
        assertThat(points().holds()).isEmpty();
    }
}
