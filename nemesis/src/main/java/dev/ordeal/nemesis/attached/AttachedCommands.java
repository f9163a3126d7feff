package dev.ordeal.nemesis.attached;

import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.docker.EngineCalls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs the commands of an attached system, and tells a failure of the environment from a command that has never worked. Any thread
/// may call it.
final class AttachedCommands {
    /// How often a question about a container is asked, if it fails.
    private static final int QUESTION_ATTEMPTS = 2;

    interface Action {
        void run() throws IOException;
    }

    private final Incidents incidents;

    /// Null unless the nodes are containers.
    private final @Nullable EngineCalls engine;

    private final Set<String> succeededVerbs = ConcurrentHashMap.newKeySet();

    AttachedCommands(Incidents incidents, @Nullable EngineCalls engine) {
        this.incidents = incidents;
        this.engine = engine;
    }

    /// Runs a command that changes nothing.
    <T> T ask(String verb, EngineCalls.Request<T> question) {
        for (int attempt = 1; ; attempt++) {
            try {
                return send(verb, question);
            } catch (IOException e) {
                if (engine == null || attempt == QUESTION_ATTEMPTS) {
                    throw new ClusterException(String.valueOf(e.getMessage()), e);
                }
            }
        }
    }

    /// Runs a command that injects or lifts a fault. If it fails although it has worked before, that ends the run, whose later
    /// faults would test nothing.
    ///
    /// @param isNeedless is asked after a failure whether that does not matter
    void change(String verb, Action action, BooleanSupplier isNeedless) {
        try {
            var _ =
                    send(
                            verb,
                            () -> {
                                action.run();
                                return verb;
                            });
            succeededVerbs.add(verb);
        } catch (IOException e) {
            if (isNeedless.getAsBoolean()) {
                return;
            }
            String why = String.valueOf(e.getMessage());
            // A busy machine cannot always freeze a container, and the next strike may succeed.
            boolean hasStoppedWorking =
                    succeededVerbs.contains(verb)
                            && !why.contains("unable to freeze")
                            && !(e instanceof InterruptedIOException);
            throw hasStoppedWorking
                    ? incidents.fail(
                            Kind.CONTROL_LOST,
                            "a command that had worked before has failed: " + why)
                    : new ClusterException(why, e);
        }
    }

    private <T> T send(String verb, EngineCalls.Request<T> request) throws IOException {
        long beganNanos = System.nanoTime();
        try {
            return engine == null ? request.send() : engine.repeating(verb, request);
        } catch (Deadline.Exceeded e) {
            throw incidents.fail(Kind.CONTROL_LOST, beganNanos, String.valueOf(e.getMessage()));
        }
    }
}
