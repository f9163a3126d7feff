package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class NetworkTest {
    private static List<String> lines = List.of();
    private static Map<String, List<String>> said = Map.of();

    @BeforeAll
    static void run() throws Exception {
        lines = InSimulation.output(NetworkPrograms.class, 1);
        said = InSimulation.said(lines);
    }

    @Test
    void theSameSeedGivesTheSameRunInAnotherJvm() throws Exception {
        assertThat(InSimulation.output(NetworkPrograms.class, 1)).isEqualTo(lines);
    }

    @Test
    void eachNodeHasANameAndAnAddress() {
        assertThat(said.get("addresses"))
                .containsExactly(
                        "one/10.0.0.1",
                        "two/10.0.0.2",
                        "TWO./10.0.0.2",
                        "localhost/127.0.0.1",
                        "two",
                        "UnknownHostException: three: Name or service not known",
                        "lo [/127.0.0.1] true []",
                        "eth0 [one/10.0.0.1] false []");
    }

    @Test
    void urlsAreOpened() {
        assertThat(said.get("urls")).containsExactly("hello");
    }

    @Test
    void socketsCarryBytesAndKeepOptions() {
        assertThat(said.get("echoes"))
                .containsExactly(
                        "HELLO",
                        "server/10.0.0.1:7000 client/10.0.0.2",
                        "false -1 false",
                        "true",
                        "LOCAL");
    }

    @Test
    void connectionsAreRefusedAndTimeOut() {
        assertThat(said.get("refusesAndTimesOut"))
                .containsExactly(
                        "ConnectException: Connection refused",
                        "ConnectException: Connection refused",
                        "true",
                        "BindException: Address already in use",
                        "SocketTimeoutException: Read timed out",
                        "250 ms",
                        "SocketTimeoutException: Accept timed out",
                        "SocketTimeoutException: Connect timed out",
                        "500 ms",
                        "ConnectException: Connection timed out",
                        "127000 ms");
    }

    @Test
    void oneDirectionCanEndBeforeTheOther() {
        assertThat(said.get("halfCloses"))
                .containsExactly(
                        "question", "answer", "SocketException: Socket output is shutdown");
    }

    @Test
    void aWriterWaitsForAReader() {
        assertThat(said.get("pushesBack")).containsExactly("2048", "4096000", "4000");
    }

    @Test
    void aCrashClosesConnections() {
        assertThat(said.get("crashes"))
                .containsExactly(
                        "BEFORE",
                        "-1",
                        "SocketException: Broken pipe",
                        "ConnectException: Connection refused",
                        "AFTER");
    }

    @Test
    void aCutLinkHoldsWhatIsSent() {
        assertThat(said.get("cutsAndHeals"))
                .containsExactly(
                        "OPEN", "SocketTimeoutException: Read timed out", "HELD", "LATE", "300 ms");
    }

    @Test
    void packetsArriveWholeOrNotAtAll() {
        assertThat(said.get("datagrams"))
                .containsExactly(
                        "ping from one/10.0.0.1",
                        "pin from port 9000",
                        "all: 4",
                        "all: 4",
                        "SocketTimeoutException: Receive timed out");
    }
}
