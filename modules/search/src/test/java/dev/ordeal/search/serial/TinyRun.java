package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Pause;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.serial.TinyMachine.Task;
import dev.ordeal.search.serial.TinyService.Instruction;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Carries out the episodes of a plan on a [TinyService], and writes the history and the events that a simulation would.
final class TinyRun {
    private static final long CALL_NANOS = 1_000_000L;

    private final TinyService service;
    private final HistoryInMemory log = new HistoryInMemory();
    private final List<Event> events = new ArrayList<>();
    private final Map<String, TinyMachine> machines = new HashMap<>();
    private final Map<Task, Runnable> answers = new HashMap<>();
    private TinyMachine machine;
    private long nanos;
    private long processes;

    private @Nullable Trigger armed;
    private int occurrences;

    private TinyRun(TinyService service) {
        this.service = service;
        machine = new TinyMachine(service);
    }

    static SerialLesson of(TinyService service, RunSpec spec, List<Episode> episodes) {
        TinyRun run = new TinyRun(service);
        for (int number = 0; number < episodes.size(); number++) {
            run.run(number, episodes.get(number));
        }
        SerialCheck check = spec.finalChecks().serialCheck().orElseThrow();
        History history = run.log.exactHistory();
        return SerialLesson.of(
                check,
                episodes,
                EpisodeRecord.allIn(history),
                history,
                () -> RunTrace.ofApplication(run.events, spec.services()),
                new Judgement(List.of(check.judge(history))));
    }

    private void run(int number, Episode episode) {
        machine = machines.computeIfAbsent(episode.key(), key -> new TinyMachine(service));
        long begin = ++nanos;
        episode.before().forEach(this::send);
        long requests = ++nanos;
        Disruption disruption = episode.disruption();
        boolean reached = disruption != null && disrupt(episode, disruption);
        if (disruption == null && episode.first() != null) {
            send(episode.first());
        }
        long recovery = ++nanos;
        episode.after().forEach(this::send);
        pause(episode.pauseNanos());
        long reads = ++nanos;
        episode.reads().forEach(this::send);
        String fault =
                episode.strike()
                        .map(strike ->
                                strike.fault().text()
                                        + (strike.trigger() == null
                                                ? ""
                                                : " " + strike.trigger().text()))
                        .orElse("");
        log.nemesis(
                new EpisodeRecord(
                                number,
                                episode.purpose(),
                                episode.key(),
                                fault,
                                reached,
                                EpisodeRecord.Ending.COMPLETED,
                                "",
                                begin,
                                requests,
                                recovery,
                                recovery,
                                reads,
                                ++nanos,
                                false)
                        .event());
    }

    private boolean disrupt(Episode episode, Disruption disruption) {
        Strike strike = disruption.strike();
        if (strike.fault() instanceof Pause) {
            machine.isSecondWorkerPaused = true;
            Optional.ofNullable(episode.first()).ifPresent(this::send);
            pause(strike.durationNanos());
            machine.isSecondWorkerPaused = false;
            return true;
        }
        if (strike.trigger() == null) {
            // The service that has answered keeps nothing in its memory.
            return true;
        }
        Request first = Objects.requireNonNull(episode.first());
        pause(first.delayNanos());
        armed = strike.trigger();
        occurrences = 0;
        begin(first);
        Optional<Task> hit = work(disruption.waitNanos() > 0);
        armed = null;
        if (hit.isPresent() && strike.fault() != CallFault.HOLD) {
            machine.crash(hit.get());
            answerIfOver(hit.get());
        }
        hit.ifPresent(task -> task.isHeld = true);
        episode.during().forEach(this::begin);
        var unused = work(hit.isPresent() && !disruption.endsWithRequests());
        hit.ifPresent(task -> task.isHeld = false);
        unused = work(false);
        return hit.isPresent();
    }

    private void send(Request request) {
        pause(request.delayNanos());
        begin(request);
        var _ = work(false);
    }

    private void pause(long length) {
        long end = nanos + length;
        var _ = work(length > 0);
        nanos = Math.max(nanos, end);
    }

    private void begin(Request request) {
        var operation = request.operation();
        long process = processes++;
        Task task = machine.start(operation.f());
        log.invoke(
                ++nanos,
                process,
                operation.f(),
                operation.key(),
                operation.argument() == null
                        ? new Result.Unknown()
                        : new Result.Value(operation.argument()),
                null,
                null,
                0);
        answers.put(
                task,
                () -> {
                    int status = task.status;
                    events.add(new Event(++nanos, "api", "answer HTTP", ""));
                    log.responded(
                            ++nanos,
                            process,
                            new Responses(
                                    status,
                                    List.of(new Responses.Response(1, 1, status)),
                                    status == 200 ? null : ErrorKind.ofStatus(status),
                                    0,
                                    "",
                                    ""));
                    if (status == 200) {
                        log.ok(
                                nanos,
                                process,
                                operation.f(),
                                operation.key(),
                                new Result.Value(machine.result(task)),
                                History.NO_VERSION);
                    } else {
                        log.info(nanos, process, operation.f(), operation.key(), "HTTP " + status);
                    }
                });
    }

    /// @return the thread that has reached the trigger
    private Optional<Task> work(boolean withJobs) {
        for (Task task; (task = machine.runnable(withJobs).orElse(null)) != null; ) {
            Event call = call(task, machine.nextOf(task));
            Trigger trigger = armed;
            boolean fires =
                    trigger != null
                            && call.isNamed(trigger.event())
                            && call.machine().startsWith(String.valueOf(trigger.node()))
                            && ++occurrences == trigger.nth();
            if (fires && !Objects.requireNonNull(trigger).after()) {
                return Optional.of(task);
            }
            events.add(call);
            machine.step(task);
            if (fires) {
                return Optional.of(task);
            }
            answerIfOver(task);
        }
        return Optional.empty();
    }

    private void answerIfOver(Task task) {
        if (task.isOver && !task.isJob()) {
            Objects.requireNonNull(answers.remove(task)).run();
        }
    }

    private static String nodeOf(Task task) {
        return task.isJob() ? "worker-" + (task.isCopy ? 2 : 1) : "api";
    }

    private Event call(Task task, Instruction instruction) {
        CallEffect effect = instruction.action().effect;
        List<String> data = List.of(instruction.data());
        nanos += CALL_NANOS;
        return new Event(
                nanos,
                nodeOf(task),
                "send Q",
                "",
                "call " + instruction,
                "",
                "db",
                true,
                new Access(
                        effect,
                        effect == CallEffect.PUBLISH ? List.of() : data,
                        effect == CallEffect.READ ? List.of() : data,
                        0,
                        effect != CallEffect.READ));
    }
}
