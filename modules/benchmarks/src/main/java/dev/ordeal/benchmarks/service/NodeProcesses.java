package dev.ordeal.benchmarks.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Starts local processes, and kills them when it is closed or when the program ends. The output of each process goes to its
/// `node.log`.
final class NodeProcesses implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final Thread onExit = new Thread(this::kill, "end nodes");

    /// @param directory gets a folder for each process
    NodeProcesses(Path directory) {
        this.directory = directory.toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /// Creates the folder of a process, if necessary.
    Path folder(String name) throws IOException {
        return Files.createDirectories(directory.resolve(name));
    }

    /// Starts a process in its folder. It is connected without proxies.
    Process start(String name, List<String> command) throws IOException {
        Process process =
                new ProcessBuilder(command)
                        .directory(folder(name).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder(name).resolve("node.log").toFile())
                        .start();
        process.getOutputStream().close();
        synchronized (processes) {
            processes.add(process);
        }
        return process;
    }

    private void kill() {
        synchronized (processes) {
            processes.forEach(Process::destroyForcibly);
        }
    }

    @Override
    public void close() {
        kill();
        for (Process process : processes) {
            process.onExit().join();
        }
        Runtime.getRuntime().removeShutdownHook(onExit);
    }
}
