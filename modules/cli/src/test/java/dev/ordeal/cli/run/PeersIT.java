package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Descriptions of a store whose nodes must join, mostly in virtual time.
final class PeersIT {
    private static final String WHERE =
            " --cluster virtual --system DIR/ordeal.yaml --results DIR/results";
    private static final String RUN = "run register --time 3s --rate 15 --keys 2 --seed 1" + WHERE;
    private static final String BY_ARGUMENTS =
            """
            bootstrap: {args: [--new]}
            join: {args: [--join, "{leader:client}"]}
            leader: {log: elected}
            """;
    private static final String ONE_NODE = "nodes: 1\nbootstrap: {args: [--new]}\n";
    private static final String BROKEN_QUERY = "leader: [sh, -c, 'echo no socket >&2; exit 3']";

    @TempDir private Path directory;

    private DescribedService store(String result, String formation) throws IOException {
        DescribedService store = new DescribedService(directory);
        store.write(
                "peers.py",
                """
                ports: {client: 8000}
                start: [python3, -S, peers.py, "{args}", "{address:client}", "{data}"]
                claims: {register: linearizable}
                lacks: [cas]
                deduplicates: false
                operations:
                  read: {http: "GET /{key}/{client}/{request_number}", result: "%s", absent: ['200 ""'], fail: [503], redirects: 1}
                  write: {http: "POST /{key}/{client}/{request_number}", body: "{value}", fail: [503], redirects: 1}
                %s
                """
                        .formatted(result, formation));
        return store;
    }

    @Test
    void onlyTheFirstStartJoinsAndRedirectsKeepTheirMethod() throws IOException {
        assertThat(store("/{key}", BY_ARGUMENTS).ordeal(0, RUN + " --faults kill:one:n3"))
                .contains("VALID");

        assertThat(directory.resolve("results/latest/history.jsonl"))
                .content()
                .contains("\"leader\":\"n1\"")
                .doesNotContain("HTTP 503");
    }

    @Test
    void requestsAddOneNodeAfterTheOther() throws IOException {
        String byRequests =
                """
                bootstrap: {http: POST /init, body: {id: "{n}", address: "{address:client}"}}
                join:
                  steps:
                    - {http: POST /members, body: "[{peers:{n}}]"}
                    - {command: [sh, -c, "printf {leader:client} > {data}/leader"]}
                """;

        assertThat(store("/{key}", byRequests).ordeal(0, RUN)).doesNotContain("× 503");

        assertThat(directory.resolve("results/latest/nodes/n1/node.log"))
                .content()
                .containsSubsequence("members [1,2]\n", "members [1,2,3]\n");
    }

    @Test
    void aBrokenLeaderQueryIsQuotedWhenNoNodeLeads() throws IOException {
        String brokenQuery = BY_ARGUMENTS.replace("leader: {log: elected}", BROKEN_QUERY);

        assertThat(store("/{key}", brokenQuery).ordeal(255, "try --start-timeout 2s" + WHERE))
                .contains(
                        "no node leads",
                        "the leader query of n1 ended with: exit code 3: no socket");
    }

    @Test
    void aTrialIsUndecidedIfTheStoreServesButItsLeaderQueryFails() throws IOException {
        assertThat(store("/{key}", ONE_NODE + BROKEN_QUERY).ordeal(2, "try" + WHERE))
                .contains(
                        "the leader query of n1 ended with: exit code 3: no socket",
                        "undecided: leader");
    }

    @Test
    void aTrialNamesTheStatusOfALeaderQueryThatIsRefused() throws IOException {
        String refused = "leader: 'http://{ip}:{client}/missing'";

        assertThat(store("/{key}", ONE_NODE + refused).ordeal(2, "try" + WHERE))
                .contains("n1 answered with HTTP 404");
    }

    @Test
    void aRunOnRealNodesQuotesTheQueryThatFoundNoLeader() throws IOException {
        String run =
                RUN.replace("virtual", "process")
                        + " --faults none --start-timeout 10s --timeout 5s";

        assertThat(store("/{key}", ONE_NODE + BROKEN_QUERY).ordeal(0, run))
                .contains(
                        "warning: no node leads",
                        "the leader query of n1 ended with: exit code 3: no socket");
    }

    @Test
    void aTrialPassesButSaysSoIfNoNodeHasLoggedThatItLeads() throws IOException {
        assertThat(store("/{key}", ONE_NODE + "leader: {log: crowned}").ordeal(0, "try" + WHERE))
                .contains("no running node has logged the line of a leader");
    }

    @Test
    void aWrongPointerIsAnErrorOfTheDescription() throws IOException {
        assertThat(store("/value", BY_ARGUMENTS).ordeal(255, RUN))
                .contains(
                        "the description cannot read an answer to read: no /value in HTTP 200 {\"k");
    }

    @Test
    void aResponseThatMatchesTwoEntriesIsShownByATrial() throws IOException {
        DescribedService store = store("/{key}", BY_ARGUMENTS);
        Path description = directory.resolve("ordeal.yaml");
        Files.writeString(
                description,
                Files.readString(description).replace("absent: [", "ok: [200 k1], absent: ["));

        assertThat(store.ordeal(2, "try" + WHERE))
                .contains("ok: [200 k1]", "absent: [200 \"\"]")
                .doesNotContain("that was at");
    }

    @Test
    void aTrialSaysWhichLogPatternsWouldAddRules() throws IOException {
        assertThat(store("/{key}", BY_ARGUMENTS).ordeal(0, "try" + WHERE))
                .contains("note: to check that", "add to an invariant  leads: ");
    }

    @Test
    void aTrialGoesOnToTheNodeThatLeads() throws IOException {
        String lastLeads =
                "join: {command: [sh, -c, \"[ {id} != n3 ] || printf {address:client} > {data}/leader\"]}";

        assertThat(store("/{key}", lastLeads).ordeal(0, "try" + WHERE))
                .containsSubsequence("that was at n3, after:", "n1: HTTP 503", "n2: HTTP 503");
    }
}
