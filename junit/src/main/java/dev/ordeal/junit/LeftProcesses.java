package dev.ordeal.junit;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Kills the processes of nodes that still run when this JVM ends. A test often knows only the first process of a node, and not the one that
/// followed a kill. They are not killed earlier, because several tests may share a node.
final class LeftProcesses {
    private static final long PATIENCE_SECONDS = 5;
    private static final Set<Process> PROCESSES = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(LeftProcesses::kill, "ordeal-left-processes"));
    }

    private LeftProcesses() {}

    static void add(Process process) {
        PROCESSES.removeIf(earlier -> !earlier.isAlive());
        PROCESSES.add(process);
    }

    private static void kill() {
        List<Process> running = PROCESSES.stream().filter(Process::isAlive).toList();
        for (Process process : running) {
            // A script's program is its child, and nobody's once the script has ended.
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
        try {
            for (Process process : running) {
                process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
