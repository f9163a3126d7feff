package dev.ordeal.nemesis.docker;

import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.docker.ContainerEngine.Event;
import dev.ordeal.nemesis.docker.ContainerEngine.EventLog;
import dev.ordeal.nemesis.docker.ContainerEngine.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tells from the engine's events who has ended a container. The engine logs `kill` for each signal that it sends, and `die` for each
/// end. It keeps only its latest events, and forgets all of them when it restarts.
final class EndOfContainer {
    /// The engine keeps 256 events. With fewer than this, none was dropped.
    private static final int NEARLY_FULL = 200;

    /// SIGINT, SIGQUIT, SIGKILL and SIGTERM. Other signals ask a program to do something, such as reloading its settings.
    private static final Set<String> ENDING_SIGNALS = Set.of("2", "3", "9", "15");

    /// A container that ends within this time of a signal was ended by it.
    private static final Duration AT_ONCE = Duration.ofSeconds(2);

    /// A restart that took longer has ended the run already, because the engine was unreachable.
    private static final Duration RESTART_AGE = Deadline.LIMIT.dividedBy(4);

    /// An end that the container's program did not cause.
    ///
    /// @param age how long ago it began
    record Outside(Kind kind, Duration age, String sentence) {}

    private EndOfContainer() {}

    /// Returns why the container has ended; empty if its program has ended by itself, or has exceeded its own memory limit.
    ///
    /// @param id of the container
    /// @param log the engine's events since the container was started
    /// @param state of the container now; null if it no longer exists
    static Optional<Outside> explain(NodeId node, String id, EventLog log, @Nullable State state) {
        List<Event> own =
                log.events().stream().filter(event -> event.container().equals(id)).toList();
        List<Event> beforeEnd =
                own.stream().takeWhile(event -> !event.action().equals("die")).toList();
        // After a restart of the engine, a restart policy may have started the container again.
        boolean isStartOfNextLife = state != null && state.isRunning() && !has(own, "die");
        boolean hasRestarted =
                (!has(beforeEnd, "start") || isStartOfNextLife)
                        && log.events().size() < NEARLY_FULL;
        if (hasRestarted) {
            return outside(
                    Kind.ENGINE_LOST,
                    RESTART_AGE,
                    "the Docker engine has restarted, which ended " + node);
        }
        boolean wasStopped = has(own, "stop");
        Optional<Event> signal =
                beforeEnd.stream()
                        .filter(event ->
                                event.action().equals("kill")
                                        && (wasStopped || ENDING_SIGNALS.contains(event.signal())))
                        .findFirst()
                        .or(() -> findKillWithoutSignal(own));
        if (signal.isPresent()) {
            // `docker rm -f` first kills the container, and may not have removed it yet.
            String ending =
                    List.of("9", "").contains(signal.get().signal()) && !wasStopped
                            ? "killed or removed"
                            : "stopped";
            String how = state == null || has(own, "destroy") ? "removed" : ending;
            return outside(
                    Kind.NODE_DISTURBED,
                    Duration.between(signal.get().time(), log.now()),
                    "the container of %s was %s from outside, through the Docker engine"
                            .formatted(node, how));
        }
        if (!has(own, "die")) {
            return Optional.of(ofUnknownCause(node, "its events do not show the end"));
        }
        if (state != null && state.wasOutOfMemory() && !state.hasMemoryLimit()) {
            return outside(
                    Kind.NODE_DISTURBED,
                    Duration.between(own.get(beforeEnd.size()).time(), log.now()),
                    "the machine ran out of memory and killed %s, which has no memory limit of its own"
                            .formatted(node));
        }
        return Optional.empty();
    }

    /// Finds a `kill` of Podman that has ended the container. Podman names no signal, so only the time tells a kill from a request to
    /// reload. It logs the event after it has sent the signal, which may be after the end.
    private static Optional<Event> findKillWithoutSignal(List<Event> own) {
        Optional<Event> end =
                own.stream().filter(event -> event.action().equals("die")).findFirst();
        return end.flatMap(die ->
                own.stream()
                        .filter(event -> event.action().equals("kill") && event.signal().isEmpty())
                        .filter(kill ->
                                Duration.between(kill.time(), die.time()).abs().compareTo(AT_ONCE)
                                        <= 0)
                        .findFirst());
    }

    /// Describes an end that may or may not be the program's own. It counts as an incident, since a false alarm would store a bug.
    static Outside ofUnknownCause(NodeId node, String reason) {
        return new Outside(
                Kind.NODE_DISTURBED,
                RESTART_AGE,
                "%s has ended, and the Docker engine does not tell who ended it (%s)"
                        .formatted(node, reason));
    }

    private static boolean has(List<Event> events, String action) {
        return events.stream().anyMatch(event -> event.action().equals(action));
    }

    private static Optional<Outside> outside(Kind kind, Duration age, String sentence) {
        return Optional.of(new Outside(kind, age, sentence));
    }
}
