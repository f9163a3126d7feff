package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.checker.model.Model;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.run.ExploreCommand;
import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import dev.ordeal.junit.SystemOrdeal;
import dev.ordeal.junit.TestClient;
import dev.ordeal.junit.TestServer;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the campaigns and plans that a suite's Java tests get. No node is started. The tests are on the class path, as plugins would be.
final class JavaTestCampaignsTest {
    private static final String CLASS = Users.class.getName();
    private static final String NAME = "mine/JavaTestCampaignsTest$Users#";

    private final TestCampaigns tests =
            new TestCampaigns(VerboseOption.showingLists(Main.commandLine()));

    @TempDir private Path folder;

    static final class Users {
        private static final TestClient<String> CLIENT =
                TestClient.of(node -> "connection").operation("next", (tickets, op) -> 0);

        private static SystemOrdeal describe(Ordeal ordeal) {
            return ordeal.system(TestServer.of("tickets", node -> Launch.of("sleep", "1")))
                    .client(CLIENT)
                    .linearizable(
                            Model.of(
                                    "tickets",
                                    0L,
                                    (next, call) ->
                                            call.couldAnswer(next)
                                                    ? Optional.of(next + 1)
                                                    : Optional.empty()))
                    .faults("pause:one")
                    .fault("visit", CLIENT.step("visit", tickets -> {}));
        }

        @OrdealTest
        void runs(Ordeal ordeal) {
            describe(ordeal)
                    .time(Duration.ofSeconds(7))
                    .rate(40)
                    .nodes(2)
                    .allow("exit code 3")
                    .run();
        }

        @OrdealTest
        void searches(Ordeal ordeal) {
            describe(ordeal).rate(40).shrink(Duration.ofSeconds(9)).explore(Duration.ofMinutes(1));
        }

        @OrdealTest
        void usesItsSeed(Ordeal ordeal) {
            describe(ordeal).keys((int) ordeal.seed()).run();
        }

        @OrdealTest
        void withoutSystem(Ordeal ordeal) throws Exception {
            ordeal.run(client -> {});
        }
    }

    private List<Campaign> expand(String subject, String keys) throws IOException {
        String suite = "campaigns: {mine: {test: '%s'%s}}".formatted(subject, keys);
        return tests.expand(Suite.read(Files.writeString(folder.resolve("suite.yaml"), suite)))
                .campaigns();
    }

    private RunCommand parseRun(String method, String keys) throws IOException {
        return Campaign.run(
                expand(CLASS + "#" + method, keys).getFirst().combinations().getFirst());
    }

    @Test
    void eachTestOfAClassIsACampaignWithTheKeysOfItsCommand() throws IOException {
        assertThat(expand(CLASS, ", shrink: 1m, weight: 3"))
                .extracting(
                        Campaign::name,
                        Campaign::kind,
                        Campaign::weight,
                        each -> each.option("shrink"))
                .containsExactly(
                        tuple(NAME + "runs", Campaign.Kind.RUN, 3, null),
                        tuple(NAME + "searches", Campaign.Kind.EXPLORE, 3, "1m"),
                        tuple(NAME + "usesItsSeed", Campaign.Kind.RUN, 3, null));
        assertThat(tests.notes())
                .singleElement()
                .asString()
                .contains("#withoutSystem is left to its build");
    }

    @Test
    void aRunIsAsTheTestSays() throws IOException {
        RunCommand run = parseRun("runs", "");
        RunSpec spec = run.spec();
        Scenario plan = run.scenario(spec);

        assertThat(spec.workload().name()).isEqualTo("custom");
        assertThat(spec.cluster()).isEqualTo(ClusterKind.PROCESS);
        assertThat(spec.faults())
                .extracting(Fault::kind)
                .containsExactlyInAnyOrder("pause", "visit");
        assertThat(List.of(spec.time(), spec.rate(), spec.nodes(), spec.clients()))
                .isEqualTo(List.of(Duration.ofSeconds(7), 40.0, 2, 30));
        assertThat(plan.rules().judging().allowedFailures()).containsExactly("exit code 3");
        assertThat(run.leavesRateOpen()).isFalse();
    }

    @Test
    void theKeysOfTheCampaignOverrideTheTest() throws IOException {
        RunSpec spec = parseRun("runs", ", faults: 'kill:one', time: 3s, keys: 1").spec();

        assertThat(spec.faults()).extracting(Fault::kind).containsExactly("kill");
        assertThat(List.of(spec.time(), spec.rate()))
                .isEqualTo(List.of(Duration.ofSeconds(3), 40.0));
        assertThat(spec.clients()).as("as many as the model can check on one key").isEqualTo(5);
    }

    @Test
    void aSearchDrawsOnlyWhatTheTestLeavesOpen() throws IOException {
        ExploreCommand explore =
                Campaign.explore(
                        expand(CLASS + "#searches", "").getFirst().combinations().getFirst());
        Space space = explore.space(1);

        assertThat(space.fixed())
                .containsExactlyInAnyOrder(Space.Part.RATE, Space.Part.KEYS, Space.Part.CLIENTS);
        assertThat(space.base().faults()).extracting(Fault::kind).containsOnly("pause", "visit");
        assertThat(explore.shrinking(space, Duration.ofHours(1))).hasSeconds(9);
    }

    @Test
    void aTestThatAsksForItsSeedGetsThatOfTheRun() {
        String system = "test:" + CLASS + "#usesItsSeed";
        RunSpec spec = Campaign.run(List.of("custom", "--system", system, "--seed", "4")).spec();

        assertThat(spec.system()).isEqualTo(system + "/seed-4");
        assertThat(spec.keys()).isEqualTo(4);
    }

    @Test
    void whatCannotBeACampaignIsRefused() {
        assertThatThrownBy(() -> expand(CLASS + "#withoutSystem", ""))
                .hasMessageContaining("has no test that ends ordeal.system(…)");
        assertThatThrownBy(() -> expand(CLASS + "#misspelt", ""))
                .hasMessageContaining("names no method with @OrdealTest");
        assertThatThrownBy(() -> expand(CLASS + "#runs", ", shrink: 1m"))
                .hasMessageContaining(
                        "has the key shrink, which a suite can set for none of its tests");
        assertThatThrownBy(() -> expand(CLASS, ", system: etcd"))
                .hasMessageContaining("has the key system");
        assertThatThrownBy(() -> expand("com.example.*", ""))
                .hasMessageContaining("a test is named like");
    }
}
