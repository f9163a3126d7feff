package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeadersTest {
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final NodeId N1 = new NodeId("n1");

    @TempDir private Path folder;

    private Leaders leaders() {
        return leaders(LeaderFormat.DEFAULT);
    }

    private static boolean leads(Leaders leaders, String answer) {
        return leaders.read(answer, TemplateTest.placement(), 0).meaning()
                == LeaderAnswer.Meaning.LEADS;
    }

    private Leaders leaders(LeaderFormat format) {
        return new Leaders(
                new Question(
                        false,
                        List.of(),
                        new UserCommands(folder, new Settings(new TreeMap<>(), new TreeMap<>()))),
                format,
                null,
                new NodeIdentities(node -> List.of()));
    }

    /// n2 answers; its addresses are 10.0.0.2:8002 and 10.0.0.2:7002.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                    | true  | 0",
                "ok                                    | true  | 0",
                "n2                                    | true  | 0",
                "I am the leader                       | true  | 0",
                "http://10.0.0.2:8002/                 | true  | 0",
                "'\"10.0.0.2:7002\"'                   | true  | 0",
                "'\"\"'                                | false | 0",
                "[]                                    | false | 0",
                "<nil>                                 | false | 0",
                "{\"leader\": {}}                      | false | 0",
                "n1                                    | false | 0",
                "10.0.0.9:7002                         | false | 0",
                "false                                 | false | 0",
                "Follower                              | false | 0",
                "not the leader                        | false | 0",
                "{\"leader\": \"n2\", \"term\": 7}     | true  | 7",
                "{\"leader\": \"n1\", \"term\": 7}     | false | 7",
                "{\"leader\": null}                    | false | 0",
                "{\"leader\": \"\"}                    | false | 0",
                "{\"is_leader\": true}                 | true  | 0",
                "{\"state\":\"Leader\",\"term\":\"4\"} | true  | 4",
                "{\"role\": \"replica\"}               | false | 0",
                "{\"leader\": 2} | true | 0",
                "{\"leader\": 1} | false | 0",
                "{\"leader\": 0} | false | 0",
                "{\"leader\": 77} | false | 0",
                "{\"leader\": \"node2\"} | true | 0",
                "{\"leader\": \"a81f\"} | false | 0",
                "{\"leader\": 8002} | true | 0",
                "{\"leader\": \"10.0.0.2\"} | true | 0",
                "{\"id\": 1, \"leader\": 2} | false | 0",
                "{\"id\": 0, \"leader\": 0} | true | 0",
                "{\"id\": \"a81f\", \"leader\": \"a81f\"} | true | 0",
                "{\"leader_id\": \"n2\", \"current_term\": 3} | true | 3",
                "{\"Ok\": {\"current_leader\": 2, \"current_term\": 5}} | true | 5",
                "{\"leader\": {\"id\": \"\", \"address\": \"\"}} | false | 0",
                "{\"leader\": \"n2\", \"state\": \"Candidate\"} | false | 0",
                "{\"leader\": null, \"state\": \"StateLeader\"} | true | 0",
                "{\"leader\": \"n1\", \"state\": 2} | false | 0",
                "{\"leader\": \"n1\", \"state\": \"ok\"} | false | 0",
                "{\"state\": \"StateFollower\"} | false | 0",
                "{\"is_leader\": 1} | true | 0",
                "NOT_LEADER | false | 0",
                "the leader is somebody | false | 0",
            })
    void anAnswerSaysWhetherTheNodeLeads(String answer, boolean leads, long term) {
        assertThat(leads(leaders(), answer)).isEqualTo(leads);
        assertThat(leaders().read(answer, TemplateTest.placement(), 0).term()).isEqualTo(term);
    }

    @Test
    void noTextMeansNobodyWhereLeadersNameThemselves() {
        Leaders leaders = leaders();

        assertThat(leads(leaders, "false")).isFalse();
        assertThat(leads(leaders, "")).isTrue();
        assertThat(leads(leaders, "n2")).isTrue();
        assertThat(leads(leaders, "\n")).isFalse();
    }

    @Test
    void pointersFindTheLeaderTheTermAndTheOwnId() {
        Leaders leaders = leaders(new LeaderFormat("/raft/boss", "/epoch", "/header/member"));
        String answer =
                "{\"header\": {\"member\": \"c4f\"}, \"raft\": {\"boss\": \"%s\"}, \"epoch\": 9}";

        assertThat(leads(leaders, answer.replace("%s", "e07b"))).isFalse();
        assertThat(leaders.read(answer.replace("%s", "c4f"), TemplateTest.placement(), 0))
                .isEqualTo(new LeaderAnswer(LeaderAnswer.Meaning.LEADS, 9));
    }

    @Test
    void aValueThatNeverNamesANodeIsQuoted() {
        Leaders leaders = leaders();
        assertThat(leads(leaders, "{\"leader\": 77}")).isFalse();
        leaders.read("{\"leader\": 77}", otherNode(), 0);

        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() ->
                        leaders.read("{\"leader\": 77}", TemplateTest.placement(), WAIT.toNanos()))
                .withMessageContaining("{\"leader\": 77}");
    }

    private static Placement otherNode() {
        Placement n2 = TemplateTest.placement();
        return new Placement(
                N1, n2.members(), n2.addresses(), n2.listen(), n2.directory(), null, false, false);
    }

    @Test
    void anUnknownTextIsAYesIfNoOtherNodeAnswersSuccessfully() {
        Leaders leaders = leaders();
        assertThat(leads(leaders, "PONG")).isFalse();

        assertThat(leaders.read("PONG", TemplateTest.placement(), WAIT.toNanos()).meaning())
                .isEqualTo(LeaderAnswer.Meaning.LEADS);
        assertThat(leaders.read("PONG", otherNode(), WAIT.toNanos()).meaning())
                .as("the next leader")
                .isEqualTo(LeaderAnswer.Meaning.LEADS);
        assertThat(leads(leaders, "follower")).isFalse();
    }

    @Test
    void theLineOfLeadsGivesTheLeader() throws IOException {
        TestedSystem store = system("invariants: {one: {leads: 'won (.+)'}}\n");

        assertThat(((Leadership) store).leaderLines())
                .map(Pattern::pattern)
                .containsExactly("won (.+)");
    }

    @Test
    void anAnswerAboutSomethingElseIsAMistakeOfTheAuthor() {
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> leads(leaders(), "{\"status\": \"up\"}"))
                .withMessageStartingWith(
                        "n2 answered the leader query with {\"status\": \"up\"}: it must say who leads, such as {\"leader\": \"n2\"}");
    }

    private TestedSystem system(String more) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("ordeal.yaml"),
                        """
                        name: store
                        ports: {client: 8000, peer: 9000}
                        start: [sh]
                        client: [sh]
                        claims: {register: linearizable}
                        """
                                + more);
        return Systems.named(file.toString()).orElseThrow();
    }

    /// An isolated leader still says that it leads.
    @Test
    void theNodeThatLedLastCountsWithoutTerms() throws IOException {
        Leadership store = (Leadership) system("leader: [test, -e, \"{id}.leads\"]\n");
        Placement n2 = TemplateTest.placement();
        Placement n1 =
                new Placement(
                        N1,
                        n2.members(),
                        n2.addresses(),
                        Objects.requireNonNull(n2.addresses().get(N1)),
                        Path.of("/run/n1"),
                        null,
                        false,
                        false);
        assertThat(store.status(n1, WAIT).leads()).isFalse();
        Files.createFile(folder.resolve("n2.leads"));
        NodeStatus old = store.status(n2, WAIT);
        Files.createFile(folder.resolve("n1.leads"));
        NodeStatus now = store.status(n1, WAIT);
        assertThat(store.status(n2, WAIT)).isEqualTo(old);
        assertThat(NodeStatus.newestLeader(List.of(old, now))).contains(now);
    }

    @Test
    void membersAreListedAddedAndRemovedByCommands() throws Exception {
        Membership store =
                (Membership)
                        system(
                                """
                                leader: [test, "{id}", =, n2]
                                members:
                                  list: [cat, members]
                                  add: [sh, -c, "echo $0 >> members", "{id} at {address:peer} by {leader:client}"]
                                  remove: [sh, -c, "echo n2 > members"]
                                """);
        Placement leader = TemplateTest.placement();
        Files.writeString(folder.resolve("members"), "n2\n");
        assertThat(store.status(leader, WAIT).voters()).isEqualTo(Set.of(leader.id()));
        var added = new Change.Add(N1, new Address("10.0.0.1", 7001));
        assertThat(store.change(leader, added, WAIT)).isTrue();
        assertThat(folder.resolve("members"))
                .hasContent("n2\nn1 at 10.0.0.1:7001 by 10.0.0.2:8002");
        assertThat(store.status(leader, WAIT).voters()).isEqualTo(Set.of(N1, leader.id()));
        assertThat(store.change(leader, new Change.Remove(N1), WAIT)).isTrue();
        assertThat(store.status(leader, WAIT).voters()).isEqualTo(Set.of(leader.id()));
        assertThat(store.whyNoTransfer())
                .contains(
                        "the description of store has no command for it: add transfer under members");
    }

    @Test
    void aLearnerHasNoVoteAndIsPromotedWhenItIsToBeAdded() throws Exception {
        Membership store =
                (Membership)
                        system(
                                """
                                leader: [test, "{id}", =, n2]
                                members:
                                  list: [cat, members]
                                  learners: [grep, n, learners]
                                  add: [sh, -c, "echo $0 | tee -a members > learners", "{id}"]
                                  promote: [sh, -c, ": > learners"]
                                  demote: [sh, -c, "echo $0 > learners", "{id}"]
                                  remove: ["true"]
                                """);
        Placement leader = TemplateTest.placement();
        Files.writeString(folder.resolve("members"), "n2\n");
        Files.writeString(folder.resolve("learners"), "");
        Change addition = new Change.Add(N1, new Address("10.0.0.1", 7001));

        assertThat(store.change(leader, addition, WAIT)).isTrue();
        assertThat(store.status(leader, WAIT).voters()).containsExactly(leader.id());
        assertThat(store.status(leader, WAIT).learners()).containsExactly(N1);

        assertThat(store.change(leader, addition, WAIT)).isTrue();
        assertThat(store.status(leader, WAIT).voters()).containsExactly(N1, leader.id());

        assertThat(store.whyNoDemotion()).isEmpty();
        assertThat(store.demote(leader, N1, WAIT)).isTrue();
        assertThat(store.status(leader, WAIT).learners()).containsExactly(N1);
    }

    @Test
    void aStoreWithFixedMembersMayOnlyTransferItsLeadership() throws Exception {
        Membership store =
                (Membership)
                        system(
                                """
                                leader: [test, "{id}", =, n2]
                                members: {transfer: [sh, -c, "echo $0 > next", "{id}"]}
                                """);
        Placement leader = TemplateTest.placement();

        assertThat(store.change(leader, new Change.Transfer(N1), WAIT)).isTrue();

        assertThat(folder.resolve("next")).hasContent("n1");
        assertThat(store.status(leader, WAIT).voters()).isEqualTo(leader.members());
        assertThat(store.whyNoTransfer()).isEmpty();
        assertThat(store.whyNoRemoval()).get().asString().endsWith("remove under members");
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "'args: [--join]', false",
        "'rejoins_with_data: false', false",
        "'args: [--join], rejoins_with_data: true', true"
    })
    void aRemovedNodeKeepsItsDataUnlessItNeedsArgumentsToJoin(String keys, boolean keepsData)
            throws IOException {
        TestedSystem store =
                system(
                        "leader: [a]\nmembers: {list: [a], add: [b], remove: [c], %s}\n"
                                .formatted(keys));

        assertThat(((Membership) store).rejoinsWithData()).isEqualTo(keepsData);
    }

    /// As in containers and network namespaces.
    @Test
    void nodesMayKnowEachOtherByOtherAddressesThanThisMachine() throws Exception {
        TestedSystem system =
                system(
                        """
                        leader: [sh, -c, "cat leader"]
                        members:
                          list: [cat, members]
                          add: [sh, -c, "echo add $0 > members", "{address:client} {address:peer} {ip}:{client} by {leader:client}"]
                          remove: [sh, -c, "echo remove $0 > members", "{address:client}"]
                        """);
        Membership store = (Membership) system;
        Placement n2 = TemplateTest.placement();
        var told =
                new TreeMap<>(
                        Map.of(
                                "client",
                                new Address("n2.inside", 1),
                                "peer",
                                new Address("n2.inside", 2)));
        var _ =
                system.launch(
                        new Placement(
                                n2.id(),
                                n2.members(),
                                new TreeMap<>(Map.of(n2.id(), told)),
                                told,
                                n2.directory(),
                                null,
                                false,
                                true));
        Files.writeString(folder.resolve("leader"), "n2.inside:2");
        Files.writeString(folder.resolve("members"), "n2.inside:1");
        assertThat(store.status(n2, WAIT).voters()).isEqualTo(Set.of(n2.id()));
        assertThat(store.change(n2, new Change.Add(n2.id(), new Address("n2.inside", 2)), WAIT))
                .isTrue();
        assertThat(folder.resolve("members"))
                .hasContent("add n2.inside:1 n2.inside:2 10.0.0.2:8002 by 10.0.0.2:8002");
        assertThat(store.change(n2, new Change.Remove(n2.id()), WAIT)).isTrue();
        assertThat(folder.resolve("members")).hasContent("remove n2.inside:1");
    }

    /// Otherwise every member would seem to be removed.
    @Test
    void aListThatNamesNoNodeIsAMistakeOfTheAuthor() throws IOException {
        TestedSystem store =
                system(
                        """
                        leader: [test, "{id}", =, n2]
                        members: {list: [echo, "3 members"], add: ["true"], remove: ["true"]}
                        """);
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> store.ready(TemplateTest.placement(), WAIT))
                .withMessage(
                        "n2 listed the members as 3 members: the list must contain their names, such as n2, or their addresses");
    }

    @ParameterizedTest
    @CsvSource({"0 1 0, true", "1 0 0, true", "1 1 1, false", "1 1 0, false", "1 3 3, false"})
    void aBareOneMeansYesIfOnlyOneNodeKeepsSayingIt(String answers, boolean meansYes) {
        BareOnes ones = new BareOnes();
        for (long nanos : List.of(0L, WAIT.toNanos())) {
            for (int node = 0; node < 3; node++) {
                ones.note(NodeId.first(3).get(node), answers.split(" ", -1)[node], nanos);
            }
        }

        assertThat(ones.meanYes()).isEqualTo(meansYes);
    }
}
