package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.docker.ContainerEngine.Event;
import dev.ordeal.nemesis.docker.ContainerEngine.EventLog;
import dev.ordeal.nemesis.docker.ContainerEngine.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EndOfContainerTest {
    private static final String ID = "c1";

    /// @param actions those of the container, one a second; `kill:9` has a signal
    /// @param otherEvents the number of events of other containers
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a crash,                         start die,                     0,   ended,     ",
        "a crash after a reload,          start kill:1 die,              0,   ended,     ",
        "a crash and a later removal,     start die destroy,             0,   removed,   ",
        "a crash and a restart by policy, start die start,               0,   running,   ",
        "a crash on a busy engine,        die,                           255, ended,     ",
        "its own memory limit,            start oom die,                 0,   limited,   ",
        "the memory of the machine,       start oom die,                 0,   unlimited, NODE_DISTURBED",
        "docker kill,                     start kill:9 die,              0,   ended,     NODE_DISTURBED",
        "podman kill,                     start kill die,                0,   ended,     NODE_DISTURBED",
        "podman kill that is logged late, start die kill,                0,   ended,     NODE_DISTURBED",
        "a crash after podman's reload,   start kill exec exec die,      0,   ended,     ",
        "docker stop with its own signal, start kill:28 die stop,        0,   ended,     NODE_DISTURBED",
        "docker restart,                  start kill:15 die stop start,  0,   ended,     NODE_DISTURBED",
        "docker rm -f,                    start kill:9 die destroy,      0,   removed,   NODE_DISTURBED",
        "a restart of the engine,         '',                            3,   ended,     ENGINE_LOST",
        "an end at the engine's start,    die,                           3,   ended,     ENGINE_LOST",
        "a start by policy after that,    start,                         3,   running,   ENGINE_LOST",
        "an end and a start by policy,    die start,                     3,   running,   ENGINE_LOST",
        "forgotten events,                '',                            256, ended,     NODE_DISTURBED"
    })
    void theEventsTellWhoEndedAContainer(
            String story, String actions, int otherEvents, String state, @Nullable Kind expected) {
        List<Event> events =
                new ArrayList<>(
                        Collections.nCopies(
                                otherEvents, new Event(Instant.EPOCH, "c2", "kill", "9")));
        Instant time = Instant.EPOCH;
        for (String action : actions.split(" ", -1)) {
            time = time.plusSeconds(1);
            events.add(
                    new Event(
                            time,
                            ID,
                            action.replaceFirst(":.*", ""),
                            action.replaceFirst("[a-z]*:?", "")));
        }
        State now =
                state.equals("removed")
                        ? null
                        : new State(
                                ID,
                                state.equals("running"),
                                false,
                                Instant.EPOCH,
                                state.endsWith("limited"),
                                state.equals("limited"));

        assertThat(
                        EndOfContainer.explain(
                                        new NodeId("n1"), ID, new EventLog(events, time), now)
                                .map(EndOfContainer.Outside::kind))
                .isEqualTo(Optional.ofNullable(expected));
    }
}
