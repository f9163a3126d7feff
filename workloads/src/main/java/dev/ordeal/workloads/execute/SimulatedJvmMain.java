package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.ChildLogging;
import dev.ordeal.virtual.agent.ChildJvm;
import dev.ordeal.virtual.agent.Debugger;
import dev.ordeal.virtual.agent.KeptClasses;
import dev.ordeal.virtual.agent.Simulation;
import dev.ordeal.virtual.agent.Uncontrolled;
import dev.ordeal.virtual.agent.VirtualNode;
import dev.ordeal.virtual.kernel.LinuxProgram;
import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.virtual.world.World;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/// The main program of a [SimulatedJvm]. It reads requests, a line for each run, until its standard input ends.
final class SimulatedJvmMain {
    /// Longer than any run takes, unless something in it waits for ever.
    private static final Duration LONGEST = Duration.ofDays(2);

    /// To load and compile these anew would take a seventh of a short run.
    private static final List<String> JSON =
            List.of(
                    "com.fasterxml.jackson.annotation",
                    "com.fasterxml.jackson.core",
                    "com.fasterxml.jackson.databind");

    /// What these keep in static fields is constant, a cache, or a [ProcessLocal][dev.ordeal.nemesis.virtual.ProcessLocal]. Nobody knows that of
    /// plugins and of the libraries of clients.
    private static final List<String> STATELESS =
            List.of(
                    "dev.ordeal.applicationchecks",
                    "dev.ordeal.benchmarks",
                    "dev.ordeal.checker",
                    "dev.ordeal.cli",
                    "dev.ordeal.descriptions",
                    "dev.ordeal.lab",
                    "dev.ordeal.nemesis",
                    "dev.ordeal.node",
                    "dev.ordeal.results",
                    "dev.ordeal.search",
                    "dev.ordeal.systems",
                    "dev.ordeal.workloads",
                    "ch.qos.logback",
                    "inet.ipaddr",
                    "org.apache.commons.io",
                    "org.apache.hc.core5",
                    "org.bouncycastle.asn1",
                    "org.bouncycastle.util",
                    "org.jgrapht",
                    "org.jspecify",
                    "org.slf4j",
                    "org.snakeyaml");

    /// Serves the requests of its parent.
    ///
    /// @param arguments the plugins, if they need [a class loader of their own][dev.ordeal.workloads.session.PluginLoader]
    public static void main(String[] arguments) throws InterruptedException, IOException {
        PrintStream answers = System.out;
        PrintStream log = System.err;
        if (Requirements.whyNotOnThisKernel().isEmpty()) {
            LinuxProgram.begins();
        }
        LinkedBlockingQueue<String> requests = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().name("requests").start(() -> read(requests));
        List<Path> classPath = new ArrayList<>(ChildJvm.classPath());
        classPath.removeAll(Stream.of(arguments).map(Path::of).toList());
        // As after any run with plugins, the classes are loaded again.
        KeptClasses classes = new KeptClasses(arguments.length == 0 ? STATELESS : List.of());
        while (true) {
            // The seed, the date, the kind of run, when a debugger is let in (-1: never), and the
            // file for the steps, if there is one.
            String[] request = requests.take().split(" ", 5);
            Simulation simulation =
                    new Simulation(
                            new World(Long.parseLong(request[0]), LocalDate.parse(request[1])));
            boolean isTry = request[2].equals(SimulatedJvm.TRY);
            boolean isTraced = !request[2].equals(SimulatedJvm.RECORDED);
            if (!request[4].isEmpty()) {
                simulation.world.recordSteps(Path.of(request[4]));
            }
            if (isTry) {
                simulation.world.net.traffic.neverRecord();
            }
            if (isTraced) {
                simulation.world.events.record();
            }
            long debuggedAt = Long.parseLong(request[3]);
            if (debuggedAt >= 0) {
                var _ =
                        simulation.world.after(
                                debuggedAt,
                                () -> {
                                    answers.println(SimulatedJvm.WAITS);
                                    answers.flush();
                                    Debugger.await();
                                });
            }
            VirtualNode ordeal = simulation.node("ordeal");
            ordeal.surroundings.output(
                    line -> (line.startsWith(InsideRun.PROGRESS) ? answers : log).println(line),
                    log::println);
            ordeal.surroundings.properties(ChildLogging.listProperties(SimulatedJvmMain.class));
            ordeal.shares(JSON);
            ordeal.reuse(classes);
            ordeal.makeObserver();
            ordeal.main(classPath, InsideRun.class.getName(), arguments);
            try {
                simulation.run(LONGEST.toNanos());
            } catch (Uncontrolled e) {
                // Its threads cannot be ended.
                log.println(e.getMessage());
                Runtime.getRuntime().halt(1);
            }
            if (isTraced) {
                EventFile.write(
                        simulation.world.events.recorded(),
                        InsideRun.FOLDER.resolve(EventFile.NAME));
                EventFile.write(
                        simulation.world.events.reachedPlaces(),
                        InsideRun.FOLDER.resolve(EventFile.PLACES));
                TimerFile.write(simulation.world.events.timers.counts(), InsideRun.FOLDER);
                LateMessageFile.write(
                        simulation.world.net.messageFaults.drawnDelays(), InsideRun.FOLDER);
                SyscallFile.write(simulation.world.events.syscalls.counts(), InsideRun.FOLDER);
                ThreadProfileFile.write(
                        simulation.world.events.threads.toResult(), InsideRun.FOLDER);
            }
            answers.printf(
                    Locale.ROOT,
                    "over %016x %s %s%n",
                    simulation.world.trace(),
                    simulation.world.nanos(),
                    classes.areKept());
            answers.flush();
            if (!classes.areKept()) {
                System.gc(); // The JVM would take more memory before it unloads classes.
            }
        }
    }

    /// Ends the process with its parent, even in the middle of a run.
    private static void read(LinkedBlockingQueue<String> requests) {
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                requests.add(line);
            }
        } catch (IOException e) {
            // The parent is gone.
        }
        Runtime.getRuntime().halt(0);
    }
}
