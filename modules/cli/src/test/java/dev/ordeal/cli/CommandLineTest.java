package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.terminal.Clusters;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Tests the help texts and the error messages of the command line. The expected help texts are resources beside this class;
/// `-Drewrite` writes them again. Review the difference.
final class CommandLineTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path folder;

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    /// All commands with their subcommands. An alias has the same help. The list of all commands depends on other jars.
    static Stream<String> commands() {
        return commands(VerboseOption.showingLists(Main.commandLine()), "")
                .filter(name -> !name.isEmpty());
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

    @Test
    void helpOfRunExplainsEveryWorkload() {
        assertThat(ordeal("run", "--help")).isZero();
        String workloads = out.toString().substring(0, out.toString().indexOf("  --system=NAME"));
        for (Workload workload : Workload.all()) {
            assertThat(workloads)
                    .as("a line for it in the description of WORKLOAD, in RunCommand")
                    .containsPattern(" " + workload.name() + "(, [a-z-]+)*: ");
        }
    }

    @Test
    void completeHelpOfRunExplainsEveryKindOfFault() {
        assertThat(ordeal("help", "--all", "run")).isZero();
        List<String> firstWords =
                out.toString().lines().map(line -> line.strip().split("[: ]", 2)[0]).toList();
        assertThat(firstWords)
                .as("a line for each kind in the description of --faults, in RunCommand")
                .containsAll(Faults.kinds());
    }

    @Test
    void onlyTheCompleteHelpOfRunHasTheRareChoices() {
        String[] rare = {"majority-ring", "--master", "one-jvm", "jvms", "--value-size"};
        assertThat(ordeal("run", "--help")).isZero();
        assertThat(out.toString()).doesNotContain(rare);
        assertThat(ordeal("help", "--all", "run")).isZero();
        assertThat(out.toString()).contains(rare);
    }

    @Test
    void simulationIsAnotherNameOfTheVirtualCluster() {
        assertThat(Clusters.kind("simulation", ClusterKind.values()))
                .isEqualTo(ClusterKind.VIRTUAL);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = CommandLineTest.class.getResourceAsStream(name)) {
            assertThat(in).as(name).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static Stream<Arguments> wrong() {
        return Stream.of(
                arguments(
                        "rnu",
                        "there is no command \"rnu\". Did you mean \"run\"? (see 'ordeal --help')"),
                arguments("help rnu", "there is no command \"rnu\". Did you mean \"run\"?"),
                arguments("rnu --help", "there is no command \"rnu\". Did you mean \"run\"?"),
                arguments("--help rnu", "there is no command \"rnu\". Did you mean \"run\"?"),
                arguments(
                        "run --fualts kill",
                        "there is no option --fualts. Did you mean \"--faults\"?"),
                arguments(
                        "run register --rtae=9",
                        "there is no option --rtae. Did you mean \"--rate\"?"),
                arguments("run register now", "\"now\" is one argument too many"),
                arguments("run \u001b[2J\nVALID:", "there is no workload \"\\u001b[2J\\nVALID:\""),
                arguments("try store.yaml", "pass the file with --system"),
                arguments("run store.yml", "pass the file with --system"),
                arguments("run", "Missing required parameter: 'WORKLOAD'"),
                arguments(
                        "run regsiter",
                        "there is no workload \"regsiter\"; choose from register, append, kv, sus, set, queue, lock, ids, counter, bank, watch, list-append, rw-register. Did you mean \"register\"?"),
                arguments(
                        "run register --fautls kill",
                        "there is no option --fautls. Did you mean \"--faults\"?"),
                arguments(
                        "run register --system primary-backup --faults explode",
                        "there is no fault \"explode\"; choose from partition (one"),
                arguments(
                        "run register --system primary-backup --faults kill:half",
                        "there is no fault \"kill:half\""),
                arguments(
                        "run register --time 30",
                        "'30' is not a duration like 30s, 500ms, 2m or 1h"),
                arguments(
                        "run register --system primary-backup --time 1ms",
                        "--time must be 1s to 24h"),
                arguments("run register --seeds 9..1", "seeds are a number or a range"),
                arguments(
                        "run register --seeds 1..9 --seed 3",
                        "--seed is for one run, and --seeds for several"),
                arguments("run register --shard 1/2", "are for several runs: add --seeds"),
                arguments("run register --keep-going", "are for several runs: add --seeds"),
                arguments(
                        "run register --system primary-backup --seeds 1..2 --shard 1/3",
                        "3 shards are too many for 2 seeds"),
                arguments(
                        "run register --system primary-backup --nodes 12",
                        "--nodes must be 1 to 9, not 12"),
                arguments(
                        "run register --nodes many",
                        "'many' is not a whole number up to 2147483647"),
                arguments(
                        "run register --system primary-backup --rate 0", "--rate must be above 0"),
                arguments(
                        "run register --system primary-backup --cluster kubernetes",
                        "there is no cluster \"kubernetes\"; choose from sim, process, netns, docker"),
                arguments("check", "Missing required parameter: 'PATH'"),
                arguments("timing", "Missing required parameter: 'RUN'"),
                arguments("replay", "Missing required parameter: 'PLAN|RUN'"),
                arguments("replay nowhere", "there is no plan nowhere: name a run directory"),
                arguments("replay .", ". is not a run directory: it has no spec.json"),
                arguments("replay pom.xml", "pom.xml: this is not a plan: line 1: "),
                arguments("shrink", "name either a run (or its plan.json), or --seed N"),
                arguments("shrink . --seed 1", "name either a run (or its plan.json), or --seed N"),
                arguments("shrink --seed 1 --tries 0", "--tries must be 1 or more, not 0"),
                arguments("timing nowhere", "there is no run directory nowhere"),
                arguments("timing . --width 39", "--width must be 40 or more, not 39"),
                arguments("timing . --from soon", "'soon' is not a duration"),
                arguments(
                        "check nowhere --model registre",
                        "there is no model \"registre\"; choose from register, cas-register"),
                arguments(
                        "check nowhere --model register --engine serch",
                        "Did you mean \"search\"?"),
                arguments(
                        "check nowhere --model register --format jsnol",
                        "there is no format \"jsnol\"; choose from etcd, jepsen-edn, jepsen-json"),
                arguments(
                        "check nowhere --model register --nil nothing",
                        "there is no meaning of nil \"nothing\"; choose from absent, unknown."),
                arguments(
                        "check nowhere --model register --consistency serializable",
                        "--consistency serializable is for transactions"),
                arguments(
                        "check nowhere --model list-append --consistency serialisable",
                        "Did you mean \"serializable\"?"),
                arguments(
                        "check nowhere --model list-append --linearizable-keys",
                        "--sequential-keys are for --model rw-register"),
                arguments(
                        "check nowhere --model list-append --engine search",
                        "--engine is only for histories that must be linearizable"),
                arguments("verify nowhere", "add --verdict FILE and --model MODEL"),
                arguments("verify . --model register", "a run has its own verdict"),
                arguments("verify .", ". is not a run directory: it has no spec.json"),
                arguments(
                        "run register --system primary-backup --bug backup_reads",
                        "there is no bug \"backup_reads\"; choose from early-ack, backup-reads, briefly-empty. Did you mean \"backup-reads\"?"));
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
    void kindOfFaultMeansTheVariantsThatTheClusterSupports() {
        String results = folder.resolve("results").toString();
        String[] run =
                "run register --system primary-backup --cluster sim --time 2s --faults".split(" ");
        ordeal(
                Stream.concat(Stream.of(run), Stream.of("network", "--results", results))
                        .toArray(String[]::new));
        assertThat(err.toString()).isEmpty();
        assertThat(out.toString()).contains("network: ").doesNotContain("throttled");
    }

    @Test
    void unsupportedFaultIsABadArgumentAndLeavesNoRun() throws IOException {
        Path results = folder.resolve("results");
        assertThat(
                        ordeal(
                                "run",
                                "register",
                                "--system=primary-backup",
                                "--faults",
                                "network:reorder",
                                "--results",
                                results.toString()))
                .isEqualTo(254);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("ordeal: the process cluster cannot inject network reorder: ")
                .contains("--cluster virtual");
        try (Stream<Path> runs = Files.list(results.resolve("runs"))) {
            assertThat(runs).isEmpty();
        }
    }

    @Test
    void systemWithoutAnImageIsRefusedBeforeDockerIsAsked() {
        String run = "run register --system primary-backup --cluster docker --results " + folder;
        assertThat(ordeal(run.split(" "))).isEqualTo(255);
        assertThat(err.toString()).contains("primary-backup has no container image");
        assertThat(out.toString()).doesNotContain("Docker engine");
    }

    @Test
    void reportsAnUnwritableResultsFolderInOneLine() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        assertThat(
                        ordeal(
                                "run",
                                "register",
                                "--system=primary-backup",
                                "--results",
                                file.toString()))
                .isEqualTo(255);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .contains("cannot write to the results directory", "--results");
    }

    private static RunCommand parsed(String... arguments) {
        CommandLine line = new CommandLine(new RunCommand());
        line.registerConverter(Duration.class, new Durations());
        line.parseArgs(arguments);
        return line.getCommand();
    }

    @Test
    void optionsSetTheSpecification() {
        RunSpec spec =
                parsed(
                                "register",
                                "--system",
                                "primary-backup",
                                "--faults",
                                "kill:all,pause",
                                "--time",
                                "2m",
                                "--seed",
                                "7",
                                "--nodes",
                                "3",
                                "--clients",
                                "6",
                                "--rate",
                                "50",
                                "--keys",
                                "4",
                                "--timeout",
                                "500ms",
                                "--cluster",
                                "docker",
                                "--bug",
                                "backup-reads")
                        .spec();
        assertThat(spec.workload().name()).isEqualTo("register");
        assertThat(spec.faults()).extracting(Fault::text).containsExactly("kill all", "pause one");
        assertThat(spec.time()).isEqualTo(Duration.ofMinutes(2));
        assertThat(spec.seed()).isEqualTo(7);
        assertThat(spec.nodes()).isEqualTo(3);
        assertThat(spec.clients()).isEqualTo(6);
        assertThat(spec.rate()).isEqualTo(50);
        assertThat(spec.keys()).isEqualTo(4);
        assertThat(spec.timeout()).isEqualTo(Duration.ofMillis(500));
        assertThat(spec.cluster()).isEqualTo(ClusterKind.DOCKER);
        assertThat(spec.bug()).isEqualTo("backup-reads");
    }

    @Test
    void optionsHaveDefaults() {
        RunSpec spec = parsed("register", "--system", "etcd").spec();
        assertThat(spec.faults()).isEmpty();
        assertThat(spec.time()).isEqualTo(Duration.ofSeconds(30));
        assertThat(spec.nodes()).isEqualTo(5);
        assertThat(spec.cluster()).isEqualTo(ClusterKind.PROCESS);
        assertThat(spec.bug()).isNull();
        assertThat(spec.fsync()).isTrue();
        assertThat(List.of(spec.clients(), spec.keys())).allMatch(n -> n >= spec.nodes());
    }

    @Test
    void commandThatRepeatsARunHasItsOptionsAndItsSeed() {
        RunCommand command =
                parsed(
                        "register",
                        "--system=etcd",
                        "--faults=kill,pause:leader",
                        "--json",
                        "--keep",
                        "--time",
                        "5s");
        RunSpec spec = command.spec();
        assertThat(command.repeat(spec))
                .isEqualTo(
                        "./ordeal run register --system etcd --faults kill,pause:leader --time 5s --keep --seed "
                                + spec.seed());
    }
}
