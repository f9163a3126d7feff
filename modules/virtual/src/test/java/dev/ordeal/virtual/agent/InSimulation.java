package dev.ordeal.virtual.agent;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs a test's programs, each in a simulation of its own, and brings back what they said. All run in one JVM with the agent.
abstract class InSimulation {
    /// What the threads of a simulation do, and say.
    interface Body {
        void run() throws Exception;
    }

    private final List<String> said = new ArrayList<>();

    @SuppressWarnings("NullAway.Init") // set before the program runs
    private Simulation sim;

    final Simulation sim() {
        return sim;
    }

    /// Adds a line to what the test sees.
    final void say(Object what) {
        said.add(String.valueOf(what));
    }

    /// Says what an action throws, or "nothing".
    final void sayThrown(Body body) {
        try {
            body.run();
            say("nothing");
        } catch (Exception e) {
            say(e.getClass().getSimpleName() + ": " + e.getMessage());
        }
    }

    /// Says how many virtual milliseconds an action takes.
    final void sayMillis(Body body) throws Exception {
        long start = System.nanoTime();
        body.run();
        say((System.nanoTime() - start) / 1_000_000 + " ms");
    }

    /// Starts a thread of a node. What it throws ends the test.
    final void start(VirtualNode node, Body body) {
        node.start(
                "test",
                () -> {
                    try {
                        body.run();
                    } catch (Throwable e) {
                        say("failed: " + e);
                        e.printStackTrace();
                    }
                });
    }

    /// Each public method without arguments is a program; it starts the threads of its nodes.
    static void run(InSimulation programs, String seed) throws Exception {
        Method[] all = programs.getClass().getMethods();
        Arrays.sort(all, Comparator.comparing(Method::getName));
        for (Method method : all) {
            if (method.getDeclaringClass() == programs.getClass()
                    && method.getParameterCount() == 0) {
                programs.said.clear();
                programs.sim = new Simulation(Long.parseLong(seed));
                method.invoke(programs);
                programs.sim.run(3_600_000_000_000L);
                for (String line : programs.said) {
                    System.out.println(method.getName() + "|" + line.replace("\n", "\\n"));
                }
                System.out.printf("%s|trace %016x%n", method.getName(), programs.sim.world.trace());
            }
        }
    }

    /// What each program said, without its trace.
    static Map<String, List<String>> said(List<String> lines) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        for (String line : lines) {
            int bar = line.indexOf('|');
            if (bar > 0 && !line.startsWith("trace ", bar + 1)) {
                all.computeIfAbsent(line.substring(0, bar), each -> new ArrayList<>())
                        .add(line.substring(bar + 1));
            }
        }
        return all;
    }

    /// The output of a JVM that runs the programs of a class.
    static List<String> output(Class<? extends InSimulation> programs, long seed, String... options)
            throws IOException, InterruptedException {
        SimulatingJvm.assumeInstalled();
        List<String> command =
                new ArrayList<>(
                        ChildJvm.command(
                                List.of(options), ChildJvm.classPath(), programs.getName()));
        command.add(Long.toString(seed));
        Path out = Files.createTempFile("simulated", ".txt");
        try {
            Process process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(out.toFile())
                            .start();
            if (!process.waitFor(300, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
                throw new IllegalStateException(
                        "the simulation does not end: " + Files.readString(out));
            }
            List<String> lines = Files.readAllLines(out);
            if (process.exitValue() != 0) {
                throw new IllegalStateException(
                        "exit code " + process.exitValue() + ":\n" + String.join("\n", lines));
            }
            return lines;
        } finally {
            Files.delete(out);
        }
    }
}
