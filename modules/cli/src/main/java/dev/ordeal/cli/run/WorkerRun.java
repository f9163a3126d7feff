package dev.ordeal.cli.run;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.results.site.Run;
import dev.ordeal.workloads.campaign.Campaign;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `ordeal run` in a process of its own, on the machine that carries out the unit. A machine does one run at a time.
///
/// @param folder the current folder of the run, which is created; relative paths begin there
record WorkerRun(Class<?> ordeal, String folder, List<String> arguments)
        implements Campaign.Unit<WorkerRun.Outcome> {
    private static final String USER = System.getProperty("user.name");
    private static final Path LOCK =
            Path.of(System.getProperty("java.io.tmpdir"), "ordeal-run-" + USER + ".lock");

    /// @param json the line for the run
    record Outcome(String host, String json) implements Serializable {
        Run run() {
            try {
                return JSON.readValue(json, Run.class);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    WorkerRun {
        arguments = new ArrayList<>(arguments); // This list is serializable.
    }

    /// @throws IllegalStateException if this machine cannot begin the run; the message names the machine and the reason
    @Override
    public Outcome carryOut() {
        String host = "";
        try {
            host = InetAddress.getLocalHost().getHostName();
            return new Outcome(host, inTurn());
        } catch (IOException e) {
            throw new IllegalStateException(host + ": " + e.getMessage(), e);
        }
    }

    /// Waits until no other run is active. The lock is for other processes on this machine, and the monitor for other threads.
    private String inTurn() throws IOException {
        synchronized (WorkerRun.class) {
            try (FileChannel file = FileChannel.open(LOCK, CREATE, WRITE)) {
                file.lock();
                return run();
            }
        }
    }

    private String run() throws IOException {
        Files.createDirectories(Path.of(folder));
        Path messages = Files.createTempFile("ordeal-run-", ".log");
        Process run =
                new ProcessBuilder(Launch.java(ordeal, arguments.toArray(String[]::new)).command())
                        .directory(new File(folder))
                        .redirectError(messages.toFile())
                        .start();
        // If this machine is no longer needed, the run ends within 10 s, and so do its nodes.
        Runtime.getRuntime().addShutdownHook(new Thread(run::destroy));
        try {
            // Without the launcher's options, a library may log to the standard output.
            List<String> lines =
                    run.inputReader().lines().filter(line -> line.startsWith("{")).toList();
            if (lines.isEmpty()) {
                throw new IOException(String.join(" ", Files.readAllLines(messages)));
            }
            JsonNode line = JSON.readTree(lines.getFirst());
            if (line.has(SeveralResults.WHY_NOT)) {
                throw new IOException(line.get(SeveralResults.WHY_NOT).asText());
            }
            return lines.getFirst();
        } finally {
            run.destroy();
            Files.delete(messages);
        }
    }
}
