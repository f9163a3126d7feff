package dev.ordeal.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.workloads.mutants.Flaw;
import dev.ordeal.workloads.mutants.Mutant;
import dev.ordeal.workloads.mutants.MutantProgram;
import dev.ordeal.workloads.mutants.MutantStore;
import dev.ordeal.workloads.mutants.Shortcut;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;

/// A way to start a test from the command line. Each must find every [generated mutant][Shortcut] that it can run, and pass the
/// correct store. The module `junit` has the same test for its APIs.
enum Way {
    RUN("run"),
    /// A series of seeds, which alone must find a mutant of one node.
    SEEDS("run"),
    NIGHT("nightly"),
    /// The finding of a run is kept and retested.
    RETEST("keep", "retest"),
    /// The finding of a run is shrunk and replayed.
    REPLAY("shrink", "replay"),
    SEARCH("explore"),
    OWN_FAULT("run"),
    OWN_OPERATIONS("run"),
    DOCKER("run");

    /// The ways that run the [MutantStore] in `sim`. The others need the [MutantProgram], which takes seconds.
    static final List<Way> IN_SIM = List.of(RUN, SEEDS, NIGHT, RETEST, REPLAY);

    private static final String SIM =
            "--system mutant-store-with-leader --cluster sim --nodes 3 --time 2s --rate 20";

    /// The load is so short and thin that only the probes can find a mutant.
    private static final String PROGRAM = "--system DIR/ordeal.yaml --time 2s --rate 5";

    private static final String WITH_OWN_FAULT =
            MutantProgram.REGISTERS
                    + """
                    faults:
                      isolate: {at: one, do: [cut], undo: [reconnect]}
                      crash: {at: all, do: [kill]}
                    """;

    private static final String WITH_OWN_OPERATIONS =
            MutantProgram.NODES
                    + """
                    operations:
                      store: {http: "PUT /{key}-{value}/{value}", fail: [503]}
                    checks:
                      nothing is lost: {each: store, http: "GET /{key}-{value}", wait: false}
                    """;

    /// The commands that it tests.
    @SuppressWarnings("ImmutableEnumChecker") // List.of makes an immutable list.
    final List<String> commands;

    Way(String... commands) {
        this.commands = List.of(commands);
    }

    /// What the last command has printed, and its exit code.
    record Result(int exitCode, String output) {}

    /// Whether this way has the operations, the faults and the checks that must find a mutant.
    boolean mustFind(Shortcut mutant) {
        boolean isOfAllNodes = mutant.node() == 0;
        return switch (this) {
            case SEEDS -> !isOfAllNodes;
            case RUN, NIGHT, RETEST, REPLAY -> isOfAllNodes;
            case SEARCH, OWN_FAULT, DOCKER -> isOfAllNodes && MutantProgram.has(mutant);
            case OWN_OPERATIONS ->
                    isOfAllNodes
                            && MutantProgram.has(mutant)
                            && mutant.request() == Shortcut.Request.WRITE;
        };
    }

    /// Tests a store in this way.
    ///
    /// @param directory an empty one
    Result test(Flaw flaw, String workload, String faults, long seed, Path directory)
            throws IOException {
        MutantStore.setUnplanted(
                new MutantStore.Variant(
                        flaw,
                        MutantStore.Variant.USUAL_ELECTION_NANOS,
                        false,
                        Duration.ofSeconds(1).toNanos()));
        try {
            return runCommands(flaw, workload, faults, seed, directory);
        } finally {
            MutantStore.setUnplanted(null);
        }
    }

    private Result runCommands(Flaw flaw, String workload, String faults, long seed, Path directory)
            throws IOException {
        String inSim = "run %s %s --faults %s".formatted(workload, SIM, faults);
        String ofProgram = "%s --seed %s --faults ".formatted(PROGRAM, seed);
        return switch (this) {
            case RUN -> execute(inSim + " --seed " + seed, directory);
            case SEEDS ->
                    execute(
                            inSim + " --seeds %s..%s".formatted(seed, seed + countSeeds(flaw) - 1),
                            directory);
            case NIGHT -> {
                Files.writeString(
                        directory.resolve("suite.yaml"),
                        """
                        name: mutants
                        budget: 5m
                        campaigns:
                          one: {run: %s, system: mutant-store-with-leader, cluster: sim, nodes: 3, faults: "%s", time: 2s, rate: 20, runs: 1}
                        """
                                .formatted(workload, faults));
                // A night takes its seeds from its date, which is today's by default.
                yield execute(
                        "nightly DIR/suite.yaml --date " + LocalDate.EPOCH.plusDays(seed),
                        directory);
            }
            case RETEST, REPLAY -> {
                Result found = execute(inSim + " --seed " + seed, directory);
                yield found.exitCode == 1 ? repeatFinding(directory) : found;
            }
            case SEARCH -> {
                MutantProgram.write(directory, MutantProgram.REGISTERS, flaw);
                yield execute(
                        "explore register --system DIR/ordeal.yaml --seed %s --tries 6 --budget 15m --shrink 0s --faults %s"
                                .formatted(seed, faults),
                        directory);
            }
            case OWN_FAULT -> {
                MutantProgram.write(directory, WITH_OWN_FAULT, flaw);
                String own = faults.replace("partition", "isolate").replace("kill", "crash");
                yield execute("run register --cluster virtual " + ofProgram + own, directory);
            }
            case OWN_OPERATIONS -> {
                MutantProgram.write(directory, WITH_OWN_OPERATIONS, flaw);
                yield execute("run operations --cluster virtual " + ofProgram + faults, directory);
            }
            case DOCKER -> {
                MutantProgram.write(directory, MutantProgram.REGISTERS, flaw);
                yield execute("run register --cluster docker " + ofProgram + faults, directory);
            }
        };
    }

    /// A series isolates each follower in turn, but cannot choose the leader.
    private static int countSeeds(Flaw flaw) {
        if (flaw == Mutant.NONE) {
            return 2;
        }
        Mistake mistake = flaw.mistake();
        return mistake == Mistake.ISOLATED_READ || mistake == Mistake.ISOLATED_WRITE
                ? Shortcut.NODES
                : 12;
    }

    private Result repeatFinding(Path directory) {
        Result saved =
                execute(
                        this == RETEST
                                ? "keep DIR/results/latest DIR/kept.json"
                                : "shrink DIR/results/latest --tries 10",
                        directory);
        assertThat(saved.exitCode).as(saved.output).isIn(0, 1);
        return execute(
                this == RETEST ? "retest DIR/kept.json --tries 3" : "replay DIR/results/latest",
                directory);
    }

    /// Runs a command, in which `DIR` stands for the directory.
    private static Result execute(String command, Path directory) {
        String results = command.startsWith("keep ") ? "" : " --results DIR/results";
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int exitCode =
                VerboseOption.showingLists(Main.commandLine())
                        .setOut(out)
                        .setErr(out)
                        .execute(
                                (command + results)
                                        .replace("DIR", directory.toString())
                                        .split(" "));
        return new Result(exitCode, printed.toString());
    }
}
