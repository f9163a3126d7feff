package dev.ordeal.nemesis.process;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ProcessMark;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.helper.ShiftedClocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Runs a helper for the clock of each node on this machine. It touches only the processes with the node's marks.
public final class ProcessClocks implements AutoCloseable {
    /// The results of the trials, by the command before the helper's.
    private static final Map<List<String>, Optional<String>> TRIALS = new ConcurrentHashMap<>();

    final ShiftedClocks shifted = new ShiftedClocks();
    private final Map<NodeId, HelperProcess> helpers = new HashMap<>();
    private boolean closed;

    ProcessClocks() {}

    /// Why this machine does not let the helper shift the clock of a process; empty if it does.
    public static Optional<String> whyNot() {
        return whyNot(List.of());
    }

    /// The same for processes in the namespaces that this command makes.
    public static Optional<String> whyNot(List<String> wrapper) {
        return TRIALS.computeIfAbsent(List.copyOf(wrapper), ProcessClocks::trial);
    }

    private static Optional<String> trial(List<String> wrapper) {
        try {
            List<String> command = new ArrayList<>(wrapper);
            command.addAll(List.of(HelperProgram.installed().toString(), "trial"));
            try (HelperProcess trial = HelperProcess.start(command)) {
                trial.requireSuccessfulTrial();
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "this machine does not let Ordeal shift the clock of a process (%s%s)"
                            .formatted(e.getMessage(), ptraceScope()));
        }
    }

    /// The usual cause on Ubuntu, for all users but root.
    private static String ptraceScope() {
        try {
            String scope = Files.readString(Path.of("/proc/sys/kernel/yama/ptrace_scope")).strip();
            return scope.equals("0") ? "" : "; kernel.yama.ptrace_scope is " + scope + ", not 0";
        } catch (IOException e) {
            return "";
        }
    }

    void started(NodeId node, List<ProcessMark> marks) {
        try {
            shifted.started(node, helper(node), marks);
        } catch (IOException e) {
            shifted.refuse(node, String.valueOf(e.getMessage()));
        }
    }

    private synchronized HelperProcess helper(NodeId node) throws IOException {
        if (closed) {
            throw new IOException("the cluster is closed");
        }
        HelperProcess helper = helpers.get(node);
        if (helper == null || helper.hasEnded()) {
            helper =
                    HelperProcess.start(List.of(HelperProgram.installed().toString(), "processes"));
            helpers.put(node, helper);
        }
        return helper;
    }

    @Override
    public synchronized void close() {
        closed = true;
        helpers.values().forEach(HelperProcess::close);
    }
}
