package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class ChannelTest {
    private static List<String> lines = List.of();
    private static Map<String, List<String>> said = Map.of();

    @BeforeAll
    static void run() throws Exception {
        lines = InSimulation.output(ChannelPrograms.class, 1);
        said = InSimulation.said(lines);
    }

    @Test
    void theSameSeedGivesTheSameRunInAnotherJvm() throws Exception {
        assertThat(InSimulation.output(ChannelPrograms.class, 1)).isEqualTo(lines);
    }

    @Test
    void oneSelectorServesManyClients() {
        assertThat(said.get("selects"))
                .containsExactlyInAnyOrder(
                        "false",
                        "false",
                        "false",
                        "true true",
                        "true true",
                        "true true",
                        "client 0!",
                        "client 1!",
                        "client 2!",
                        "served, keys left: 2");
    }

    @Test
    void aSelectorWakes() {
        assertThat(said.get("wakesAndCloses"))
                .containsExactly(
                        "0",
                        "200 ms",
                        "0 ms",
                        "50 ms",
                        "70 ms",
                        "true",
                        "nothing",
                        "90 ms",
                        "ClosedSelectorException: null");
    }

    @Test
    void closingEndsAWait() {
        assertThat(said.get("closesWhileItWaits"))
                .containsExactly(
                        "nothing",
                        "AsynchronousCloseException: null",
                        "-1",
                        "ClosedByInterruptException: null",
                        "true false",
                        "ConnectException: Connection refused");
    }

    @Test
    void aFullBufferTakesNoMore() {
        assertThat(said.get("fills")).containsExactly("2097152", "0", "5000 1", "5000");
    }

    @Test
    void pipesEnd() {
        assertThat(said.get("pipes")).containsExactly("through", "-1");
    }

    @Test
    void packetsAreSelected() {
        assertThat(said.get("packets"))
                .containsExactly(
                        "0 null",
                        "1",
                        "true",
                        "pack",
                        "UnsupportedOperationException: AsynchronousSocketChannel does not run in virtual time; use a SocketChannel");
    }

    @Test
    void theHttpServerAndClientOfTheJdkWork() {
        assertThat(said.get("http"))
                .containsExactly("you sent one", "you sent two", "ConnectException: null");
    }
}
