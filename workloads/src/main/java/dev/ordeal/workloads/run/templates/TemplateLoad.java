package dev.ordeal.workloads.run.templates;

import dev.ordeal.checker.nodes.TestCommands;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.TestTemplates;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestCommand;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs the commands of a [Timeline] as operations of the clients. Unlike other operations, none is ever repeated for lack of an answer.
/// Each `advance` method is called until it returns true.
///
/// The commands are chosen at run time, because plans are made before images are unpacked, and an entry point may add
/// more. So a plan has only their arrival times.
public final class TemplateLoad {
    private final TestTemplates templates;
    private final Clients clients;
    private final Recorder recorder;
    private final Timeline timeline;
    private final List<ClientSlot> driving = new ArrayList<>();
    private final Set<TestCommand> begunOnce = new HashSet<>();
    private boolean isKilling;
    private boolean isHealed;

    public TemplateLoad(RunSpec spec, TestTemplates templates, Clients clients, Recorder recorder) {
        this.templates = templates;
        this.clients = clients;
        this.recorder = recorder;
        int parallel = spec.workload().own().map(OwnLoad::pace).orElseThrow().parallel();
        timeline = new Timeline(templates.commands(), spec.seed(), parallel);
    }

    /// Starts the `first` command if it is due, and returns whether it is done.
    ///
    /// @throws RunException if the `first` command came to no result, because the others rely on it
    public boolean advanceFirst() {
        if (clients.unknown > 0) {
            throw new RunException(
                    timeline.first.orElseThrow().name()
                            + " came to no result: "
                            + clients.failures());
        }
        return timeline.first.map(this::advanceOnce).orElse(true);
    }

    public void arrive(Operation planned) {
        String value = String.valueOf(planned.argument());
        timeline.next(
                        value,
                        command ->
                                templates
                                        .runningContainerOf(command)
                                        .flatMap(clients.pool::freeAt)
                                        .isPresent())
                .ifPresent(command -> begin(command, value));
    }

    /// After healing: ends the drivers, or waits for them.
    public boolean advanceDrivers() {
        isHealed = true;
        if (driving.isEmpty()) {
            return true;
        }
        if (timeline.mayKillDrivers()) {
            isKilling = true;
            List.copyOf(driving)
                    .forEach(slot -> clients.giveUp(slot, "killed before the eventually command"));
            isKilling = false;
        }
        return false;
    }

    public boolean advanceLast() {
        boolean isOver = timeline.last().map(this::advanceOnce).orElse(true);
        if (isOver) {
            timeline.missedLast()
                    .ifPresent(command ->
                            leaveOpen(
                                    command.name()
                                            + " did not run, because not all drivers completed"));
            templates.noteLeftOut();
        }
        return isOver;
    }

    private boolean advanceOnce(TestCommand command) {
        if (freeSlot(command).isPresent() && begunOnce.add(command)) {
            begin(command, null);
        }
        return begunOnce.contains(command) && clients.idle();
    }

    /// If no container runs, the history shall show the attempt.
    private Optional<ClientSlot> freeSlot(TestCommand command) {
        return clients.pool.freeAt(templates.runningContainerOf(command).orElse(command.node()));
    }

    private void begin(TestCommand command, @Nullable String value) {
        ClientSlot slot = freeSlot(command).orElseThrow();

        timeline.started(command);
        if (command.role().isDriver()) {
            driving.add(slot);
        }
        clients.begin(
                slot,
                new Operation(command.name(), null, value),
                completion -> {
                    driving.remove(slot);
                    ended(command, completion);
                });
    }

    private void ended(TestCommand command, Completion completion) {
        timeline.ended(command, !(completion instanceof Completion.Unknown));
        if (!(completion instanceof Completion.Unknown(String why))) {
            templates.completed(command);
        } else if ((isHealed && !isKilling)
                || command.role() == TestCommand.Role.SINGLETON_DRIVER) {
            leaveOpen(command.name() + " came to no result: " + why);
        }
    }

    private void leaveOpen(String sentence) {
        recorder.add(now -> TestCommands.unfinished(now, sentence));
    }
}
