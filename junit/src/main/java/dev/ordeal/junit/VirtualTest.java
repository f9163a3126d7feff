package dev.ordeal.junit;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.results.record.Folders;
import dev.ordeal.virtual.agent.Debugger;
import dev.ordeal.virtual.agent.Race;
import dev.ordeal.virtual.agent.Simulation;
import dev.ordeal.virtual.agent.Uncontrolled;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/// A test method in virtual time. This is in the other JVM, whose program reads tests, a line each, and answers with a line each.
final class VirtualTest {
    /// A test that still waits then would wait for ever.
    private static final long LONGEST = TimeUnit.DAYS.toNanos(1);

    private static final int MOST_SWITCHES = 3;

    /// A short test takes milliseconds, and some of its mistakes show in one schedule of thirty. So each of the usual seeds tries more.
    private static final int FURTHER_SCHEDULES = 20;

    private static final int ACCESSES_OF_SHORT_TEST = 200;
    private static final int STEPS_OF_SHORT_TEST = 200;

    /// Far from the seeds that users try.
    private static final long FIRST_FURTHER_SCHEDULE = 1_000_000_000;

    /// Why tests have a [BareLifeCycle], by their ids.
    private static final Map<String, Throwable> FAILED_EXTENSIONS = new HashMap<>();

    private final Request request;

    /// The seed of the turns that threads take.
    private final long schedule;

    private Shared shared;
    private final List<String> printed = Collections.synchronizedList(new ArrayList<>());
    private final Ordeal ordeal;
    private final VirtualInvocation invocation;
    private @Nullable Throwable failure;

    /// What the threads of the first run shared.
    ///
    /// @param lines that touched it
    /// @param accesses how often they did
    /// @param steps of all threads
    private record Shared(Set<String> lines, long accesses, long steps) {
        static final Shared UNKNOWN = new Shared(Set.of(), 0, 0);

        boolean isOfShortTest() {
            return accesses > 0
                    && accesses <= ACCESSES_OF_SHORT_TEST
                    && steps <= STEPS_OF_SHORT_TEST;
        }
    }

    private VirtualTest(Request request, long schedule, Shared shared) {
        this.request = request;
        this.schedule = schedule;
        this.shared = shared;
        this.ordeal = new Ordeal(request.seed(), Path.of(request.folder()), null, true);
        this.invocation = new VirtualInvocation(ordeal);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        PrintStream answers =
                new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
        // What anybody prints must not get between the answers.
        System.setOut(System.err);
        Map<String, Shared> warm = new HashMap<>();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line; (line = requests.readLine()) != null; ) {
            Request request = JSON.readValue(line, Request.class);
            String test = request.test().id();
            Shared shared = warm.get(test);
            if (shared == null) {
                // The JDK does some things once in a JVM. After this, no run is the first.
                shared = warmUp(request.with(0, request.folder() + "/warm", null));
                warm.put(test, shared);
            }
            VirtualTest chosen = new VirtualTest(request, schedule(request, shared), shared);
            Debugger.await();
            answers.println(JSON.writeValueAsString(chosen.run()));
        }
        // Threads of the tests may be left.
        Runtime.getRuntime().halt(0);
    }

    private static Shared warmUp(Request request) throws InterruptedException, IOException {
        VirtualTest first = new VirtualTest(request, 0, Shared.UNKNOWN);
        var _ = first.run();
        boolean again =
                first.failure != null
                        && first.invocation.isOfAnExtension(first.failure)
                        && FAILED_EXTENSIONS.putIfAbsent(request.test().id(), first.failure)
                                == null;
        return again ? warmUp(request) : first.shared;
    }

    /// The schedule of a seed: its own, unless the test passes with that and fails with a further one.
    private static long schedule(Request request, Shared shared)
            throws InterruptedException, IOException {
        long seed = request.seed();
        if (seed < 1 || seed > Seeds.USUAL_COUNT || !shared.isOfShortTest()) {
            return seed;
        }
        Request unseen = request.with(seed, request.folder() + "/warm", null);
        long further = FIRST_FURTHER_SCHEDULE + seed * FURTHER_SCHEDULES;
        LongStream others = LongStream.range(further, further + FURTHER_SCHEDULES);
        for (long schedule : LongStream.concat(LongStream.of(seed), others).toArray()) {
            VirtualTest trial = new VirtualTest(unseen, schedule, shared);
            if (trial.run().race() != null || trial.failure != null) {
                return schedule;
            }
        }
        return seed;
    }

    Reply run() throws InterruptedException, IOException {
        Files.createDirectories(ordeal.folder());
        Folders.delete(Path.of(request.test().temporary()));
        Simulation simulation = new Simulation(schedule);
        simulation.console((node, line) -> printed.add(line));
        if (request.steps() != null) {
            simulation.world.recordSteps(Path.of(request.steps()));
        }
        takeTurns(simulation);
        if (request.races()) {
            simulation.watchRaces(request.explain());
        }
        VirtualInvocation.due = invocation;
        Throwable ofExtension = FAILED_EXTENSIONS.get(request.test().id());
        if (ofExtension != null) {
            printed.add(
                    "ordeal: this test runs without its extensions, because one fails in simulation: "
                            + ofExtension);
        }
        try (TestClasses classes = new TestClasses(request.races())) {
            simulation.tester().loader = classes;
            Runnable main =
                    () -> {
                        Thread.currentThread().setContextClassLoader(classes);
                        try {
                            if (ofExtension == null) {
                                failure = LifeCycle.failureOf(request.test());
                            } else {
                                new BareLifeCycle(ordeal, request.test()).run(classes);
                            }
                        } catch (Throwable e) {
                            failure = e;
                        }
                        simulation.world.scheduler.stop();
                    };
            simulation.tester().start("main", main);
            try {
                simulation.run(LONGEST);
                if (!simulation.world.scheduler.isStopped()) {
                    failure = new AssertionFailedError(endless(simulation));
                }
            } catch (Uncontrolled e) {
                failure = e;
            }
            for (String name : classes.unwatched()) {
                printed.add(
                        "ordeal: data races are not detected in %s, which is older than Java 7 or has too large a method"
                                .formatted(name));
            }
        }
        if (!ordeal.recorder().isEmpty() || ordeal.chaos != null) {
            ordeal.recorder().writeTo(ordeal.folder().resolve("history.jsonl"));
        }
        shared =
                new Shared(
                        simulation.sharedLines(),
                        simulation.sharedAccesses(),
                        simulation.world.scheduler.steps());
        Race race = simulation.race();
        return Reply.of(
                ordeal,
                simulation.world.trace(),
                race == null ? null : race.toString(),
                simulation.interleaving(),
                failure,
                printed);
    }

    /// How often threads take turns, and when, decides which mistakes show. So one half of the seeds has a few switches, at lines that touched
    /// what several threads of the first run used. The other half has one in so many accesses to memory, at these lines or anywhere.
    private void takeTurns(Simulation simulation) {
        long half = Math.floorDiv(schedule, 2);
        simulation.preemption = 2 << (Math.floorMod(half, 5) * 2);
        if (shared.accesses == 0 || schedule % 4 == 0) {
            return;
        }
        simulation.lines = shared.lines;
        if (schedule % 2 != 0) {
            // The first one walks through the run, from one schedule to the next.
            long first = 1 + Math.floorMod(half * (shared.accesses * 5 / 8 | 1), shared.accesses);
            LongStream others =
                    new SplittableRandom(schedule)
                            .longs(Math.floorMod(half, MOST_SWITCHES), 1, shared.accesses + 1);
            simulation.switches =
                    LongStream.concat(LongStream.of(first), others).sorted().distinct().toArray();
            simulation.switchesEnd = 2 * shared.accesses;
        }
    }

    private static String endless(Simulation simulation) {
        String why =
                simulation.world.nanos() >= LONGEST
                        ? "the test did not end within a day of virtual time"
                        : "deadlock: every thread waits, and nothing will wake one";
        return why + "\n  " + String.join("\n  ", simulation.world.scheduler.waiting());
    }
}
