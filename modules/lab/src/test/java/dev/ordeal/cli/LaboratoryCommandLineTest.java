package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.terminal.CommandSource;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.bug.Bugs;
import dev.ordeal.lab.raft.sim.RaftTuning;
import dev.ordeal.lab.scoreboard.Recipe;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Tests the command line with the laboratory: its commands, and our service as the tested system. The expected help texts are
/// resources beside this class; `-Drewrite` writes them again. Review the difference.
@Tag("landing")
final class LaboratoryCommandLineTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path folder;

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    /// The list of all commands, and those that the laboratory brings, with their subcommands. An alias has the same help. `node` prints its own and ends the process.
    static Stream<String> commands() {
        Set<String> brought =
                new HashSet<>(CommandSource.commandsOf(CommandSource.sources()).keySet());
        brought.add("");
        brought.remove("node");
        return commands(VerboseOption.showingLists(Main.commandLine()), "")
                .filter(name -> brought.contains(name.split(" ", 2)[0]));
    }

    private static Stream<String> commands(CommandLine command, String name) {
        return Stream.concat(
                Stream.of(name.strip()),
                command.getSubcommands().values().stream()
                        .distinct()
                        .flatMap(it -> commands(it, name + " " + it.getCommandName())));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void printsTheExpectedHelp(String command) throws IOException {
        String[] arguments = (command + " --help").strip().split(" ");
        assertThat(ordeal(arguments)).isZero();
        assertThat(err.toString()).isEmpty();
        String name = "help" + (command.isEmpty() ? "" : "-" + command.replace(' ', '-')) + ".txt";
        if (System.getProperty("rewrite") != null) {
            Files.writeString(
                    Path.of("src/test/resources/dev/ordeal/cli").resolve(name), out.toString());
            return;
        }
        assertThat(out.toString()).isEqualTo(resource(name));
    }

    @ParameterizedTest
    @CsvSource({
        "'', planted-bugs",
        "'', '  bench '",
        "run, --fsync",
        "run, --load",
        "explore, --bug",
        "shrink, --workload"
    })
    void onlyTheCompleteHelpListsWhatConcernsOurOwnService(String command, String entry) {
        String complete = ("help --all " + command).strip();
        assertThat(ordeal((command + " --help").strip().split(" "))).isZero();
        assertThat(out.toString())
                .contains("ordeal " + complete)
                .doesNotContain(entry, "Other options");
        assertThat(ordeal(complete.split(" "))).isZero();
        assertThat(out.toString()).contains(entry);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = LaboratoryCommandLineTest.class.getResourceAsStream(name)) {
            assertThat(in).as(name).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static Stream<Arguments> wrong() {
        return Stream.of(
                arguments("client gte k", "there is no command \"gte\". Did you mean \"get\"?"),
                arguments(
                        "client get k --server n1=127.0.0.1:8081",
                        "'n1=127.0.0.1:8081' is not HOST:PORT"),
                arguments("client get k --server http://127.0.0.1:8081", "is not HOST:PORT"),
                arguments("shell --cluster sim", "choose from process, netns, docker"),
                arguments(
                        "sim register --seeds 9..1",
                        "seeds are a number or a range such as 1..1000, not '9..1'"),
                arguments("sim register --seeds one", "seeds are a number or a range"),
                arguments("sim registers", "Did you mean \"register\"?"),
                arguments("sim register --time 10ms", "--time must be 1s to 24h"),
                arguments(
                        "run register --bug local_read",
                        "there is no bug \"local_read\"; choose from vote-in-memory"),
                arguments("run register --bug local_read", "Did you mean \"local-read\"?"),
                arguments(
                        "run register --fsync maybe",
                        "--fsync is not \"maybe\"; choose from on, off"),
                arguments(
                        "client get k --tls-authority nowhere.pem",
                        "--tls-authority nowhere.pem: there is no such file"),
                arguments("client get k --token-file .", "--token-file .: this is not a file"),
                arguments("shrink --seed 1 --bug local_read", "Did you mean \"local-read\"?"),
                arguments("shell --cluster kubernetes", "there is no cluster \"kubernetes\""),
                arguments("shell --file nowhere", "cannot read the file nowhere"),
                arguments("client put k", "Missing required parameter: 'VALUE'"),
                arguments("client get k --server nowhere", "'nowhere' is not HOST:PORT"),
                arguments("client get k --server a:1,b:65536", "'b:65536' is not HOST:PORT"),
                arguments("client cas k v", "use cas KEY EXPECTED VALUE"),
                arguments("client cas k v w --absent", "or cas --absent KEY VALUE"),
                arguments(
                        "client increment k --by much",
                        "'much' is not a whole number up to 9223372036854775807"),
                arguments("client get k --server ,", "--server names no server: write HOST:PORT"),
                arguments("client add n4", "'n4' is not NAME=HOST:PORT"));
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void reportsErrorsInOneLine(String arguments, String said) {
        assertThat(ordeal(arguments.isEmpty() ? new String[0] : arguments.split(" ")))
                .isEqualTo(254);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("ordeal: ")
                .contains(said)
                .contains("--help");
    }

    @Test
    void violationCountsEvenIfItCannotBeRecorded() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        String line = "sim register --seeds 1..9 --bug local-read --results " + file;
        assertThat(ordeal(line.split(" "))).as(out + "\n" + err).isEqualTo(1);
        assertThat(out.toString())
                .contains(" is violated: ", "not recorded in " + file)
                .contains("VIOLATED: 1 of ");
    }

    /// Without faults, no leader is deposed.
    @Test
    void namesTheSearchForAPlantedBugThatDidNotShow() {
        String line = "run register --cluster sim --bug figure-8 --time 2s --seed 1 --results ";
        assertThat(ordeal((line + folder).split(" "))).as(out + "\n" + err).isEqualTo(2);
        assertThat(out.toString())
                .contains("the planted bug figure-8 did not show in this run")
                .contains("ordeal sim register --bug figure-8 --seeds 1..1000");
    }

    @Test
    void listsTheBugs() {
        assertThat(ordeal("bugs")).isZero();
        assertThat(out.toString().lines())
                .anyMatch(line -> line.startsWith("vote-in-memory "))
                .anyMatch(line -> line.startsWith("local-read "))
                .anyMatch(line -> line.startsWith("ack-on-append "));
    }

    @Test
    void listsTheCommandsIfNoneIsGiven() {
        for (String[] group : new String[][] {{"client"}, {"bench"}}) {
            assertThat(ordeal(group)).isEqualTo(254);
            assertThat(err.toString())
                    .contains(
                            "Usage: " + ("ordeal " + String.join(" ", group)).strip(), "Commands:");
        }
    }

    @Test
    void scoreboardFailsEarlyIfItCannotBeSaved() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        assertThat(ordeal("planted-bugs", "--results", file.toString())).isEqualTo(255);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("ordeal: cannot write to the results directory " + file)
                .endsWith("choose another with --results DIR");
    }

    @Test
    void scoreboardTestsTheCorrectServiceAndSlowVariantsByName() {
        String named = "none,slow-back-up";
        assertThat(
                        ordeal(
                                "planted-bugs",
                                "--bugs",
                                named,
                                "--budget",
                                "1s",
                                "--results",
                                folder.toString()))
                .isZero();
        assertThat(out.toString().lines().filter(line -> line.contains("no alarm in ")))
                .extracting(line -> line.substring(0, line.indexOf(' ')))
                .containsExactly("slow-back-up", "(none)");
        assertThat(out.toString()).endsWith("no alarm\n").doesNotContain("bugs found");
    }

    @Test
    void replaysThePlanOfASlowVariant() throws IOException {
        Bug slow = Bugs.SLOW.getFirst();
        Scenario scenario = Recipe.of("local-read").scenario(ClusterKind.SIM, slow, 1);
        Path plan = Files.writeString(folder.resolve("plan.json"), PlanJson.write(scenario));
        assertThat(ordeal("replay", plan.toString(), "--results", folder.toString()))
                .as("%s", err)
                .isZero();
    }

    private static RunCommand parsed(String... arguments) {
        CommandLine line = new CommandLine(new RunCommand());
        line.registerConverter(Duration.class, new Durations());
        line.parseArgs(arguments);
        return line.getCommand();
    }

    @Test
    void runsOurServiceByDefault() {
        RunSpec spec = parsed("register").spec();
        assertThat(spec.system()).isEqualTo("ordeal-raft");
        assertThat(spec.nodes()).isEqualTo(5);
        assertThat(spec.fsync()).isTrue();
    }

    @Test
    void optionsOfOurServiceSetTheSpecification() {
        RunSpec spec =
                parsed("append", "--faults", "pause", "--bug", "local-read", "--fsync", "off")
                        .spec();
        assertThat(spec.faults())
                .extracting(Fault::text)
                .containsExactly("pause one", "pause leader");
        assertThat(spec.bug()).isEqualTo("local-read");
        assertThat(spec.fsync()).isFalse();
    }

    private static Scenario scenario(String options) {
        RunCommand command = parsed(("register --cluster sim --time 1s " + options).split(" "));
        return PlanJson.read(PlanJson.write(command.scenario(command.spec())));
    }

    private static List<Integer> limits(Scenario scenario) {
        RaftTuning tuning = (RaftTuning) scenario.conditions().tuning();
        return List.of(
                tuning.settings().snapshotEntries(), tuning.maxSessions(), tuning.segmentBytes());
    }

    @Test
    void optionsOfOurServiceAreInThePlan() {
        Scenario chosen =
                scenario("--fsync off --snapshot-entries 20 --max-sessions 3 --segment-bytes 400");
        assertThat(chosen.spec().fsync()).isFalse();
        assertThat(limits(chosen)).containsExactly(20, 3, 400);
        assertThat(limits(scenario("--fsync on"))).containsExactly(10_000, 65_536, 16_777_216);
    }

    @Test
    void aRunWithoutASnapshotNamesTheOptionThatCausesOne() {
        String run =
                "run kv --cluster sim --faults kill:follower --time 1s --rate 20 --seed 1 --results "
                        + folder;

        assertThat(ordeal(run.split(" "))).isZero();
        assertThat(out.toString())
                .contains(
                        "✓ a node that was away misses writes or deletes",
                        "membership: 1 of 1 effective")
                .contains("no log shows that a snapshot was sent: add --snapshot-entries 20");

        assertThat(ordeal((run + " --snapshot-entries 20").split(" "))).isZero();
        assertThat(out.toString())
                .contains("the node had no old state in its memory: add --faults partition");

        String withCut = run.replace("kill:follower", "kill:follower,partition:follower");
        assertThat(ordeal((withCut + " --snapshot-entries 20").split(" "))).isZero();
        assertThat(out.toString()).contains("✓ a node installs a snapshot wrongly");
    }

    @Test
    void otherSystemsIgnoreTheLimitsOfOurServiceAndRefuseToStopSyncing() {
        assertThat(parsed("register", "--system=etcd", "--max-sessions=3").spec().system())
                .isEqualTo("etcd");
        assertThat(ordeal("run", "register", "--system=etcd", "--fsync=off")).isEqualTo(254);
        assertThat(err.toString()).contains("--fsync off is for ordeal-raft only");
    }
}
