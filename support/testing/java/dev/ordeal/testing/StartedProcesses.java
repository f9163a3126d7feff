package dev.ordeal.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// The processes that this JVM has started, directly or not.
final class StartedProcesses {
    /// The build gives each JVM with tests another value. A daemon is no descendant any more, but has inherited it.
    private static final String MARK = "ORDEAL_TEST_JVM";

    private static final int GRACE_SECONDS = 5;

    private StartedProcesses() {}

    static Set<ProcessHandle> find() {
        ProcessHandle jvm = ProcessHandle.current();
        Set<ProcessHandle> started = jvm.descendants().collect(toCollection(HashSet::new));
        String value = System.getenv(MARK);
        if (value != null) {
            String variable = "\0" + MARK + "=" + value + "\0";
            ProcessHandle.allProcesses()
                    .filter(process -> environment(process).contains(variable))
                    .forEach(started::add);
            // The shell that started this JVM has the mark, too.
            Stream.iterate(jvm, Objects::nonNull, process -> process.parent().orElse(null))
                    .forEach(started::remove);
        }
        return started;
    }

    /// Sends SIGTERM first, so that a run can remove its containers and mounts, and then SIGKILL.
    static void end(Set<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroy);
        awaitExit(processes);
        processes.forEach(ProcessHandle::destroyForcibly);
        awaitExit(processes);
    }

    private static void awaitExit(Set<ProcessHandle> processes) {
        CompletableFuture.allOf(
                        processes.stream()
                                .map(ProcessHandle::onExit)
                                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, GRACE_SECONDS, SECONDS)
                .join();
    }

    private static String environment(ProcessHandle process) {
        try {
            return "\0"
                    + Files.readString(Path.of("/proc/" + process.pid(), "environ"), ISO_8859_1);
        } catch (IOException goneOrNotOursOrNotLinux) {
            return "";
        }
    }
}
