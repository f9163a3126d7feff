package dev.ordeal.search.serial;

import dev.ordeal.search.serial.TinyMachine.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tries every interleaving of a [TinyService] with one preemption, and every crash point, and judges each by the manual's definition. It
/// shares no code with the planner or the check.
///
/// @param past the requests that the key has had before
record BruteForce(TinyService service, List<String> past) {
    /// The statuses of the requests in the order of the pair, and what the read shows in the end.
    private record Ending(List<Integer> statuses, Map<String, Long> data) {
        List<Boolean> successes() {
            return statuses.stream().map(status -> status == 200).toList();
        }
    }

    /// The names of all tests that are wrong on a key that one request has changed.
    static Set<String> wrongOnUsedKeys(TinyService service) {
        Set<String> wrong = new TreeSet<>();
        TinyService.CHANGES.forEach(
                change -> wrong.addAll(new BruteForce(service, List.of(change)).wrong()));
        return wrong;
    }

    private TinyMachine prepared() {
        TinyMachine machine = new TinyMachine(service);
        for (String request : past) {
            machine.start(request);
            finish(machine);
        }
        machine.tasks.clear();
        return machine;
    }

    /// The names of all tests that are wrong.
    Set<String> wrong() {
        Set<String> wrong = new TreeSet<>();
        List<String> requests =
                Stream.concat(TinyService.CHANGES.stream(), Stream.of(TinyService.READ)).toList();
        for (String a : requests) {
            for (String b : requests) {
                if (preemptions(a).anyMatch(point -> isWrong(a, b, race(a, point, b)))) {
                    wrong.add(a.compareTo(b) < 0 ? a + " + " + b : b + " + " + a);
                }
            }
        }
        for (String request : TinyService.CHANGES) {
            if (preemptions(request).anyMatch(point -> isWrongAfterCrash(request, point))) {
                wrong.add("interrupted " + request);
            }
            if (preemptions(request)
                    .map(point -> race(request, point, null))
                    .anyMatch(delayed -> isWrongAlone(request, delayed))) {
                wrong.add(request + " + background job");
            }
        }
        return wrong;
    }

    /// The requests whose result depends on whether the second worker runs.
    static Set<String> wrongWithTwoWorkers(TinyService sharing) {
        TinyService alone = new TinyService(sharing.programs(), false);
        return TinyService.CHANGES.stream()
                .filter(request ->
                        !new BruteForce(sharing, List.of())
                                .inTurn(request)
                                .equals(new BruteForce(alone, List.of()).inTurn(request)))
                .map(request -> request + " + background job")
                .collect(Collectors.toSet());
    }

    /// A refused request may count or not.
    private boolean isWrongAlone(String request, Ending delayed) {
        int status = delayed.statuses.getFirst();
        return status == 500
                || (!delayed.data.equals(inTurn(request).data)
                        && (status == 200 || !delayed.data.equals(inTurn().data)));
    }

    /// The request or its job, when it has made so many calls.
    private record Point(boolean isInJob, int calls) implements Predicate<Task> {
        @Override
        public boolean test(Task task) {
            return task.isJob() == isInJob && task.calls == calls;
        }
    }

    private Stream<Point> preemptions(String request) {
        TinyMachine machine = prepared();
        machine.start(request);
        finish(machine);
        return machine.tasks.stream()
                .flatMap(task ->
                        IntStream.rangeClosed(0, task.calls)
                                .mapToObj(calls -> new Point(task.isJob(), calls)));
    }

    private static void finish(TinyMachine machine) {
        var _ = machine.runUntil(task -> false, true);
    }

    private static Ending ending(TinyMachine machine, List<Task> requests) {
        finish(machine);
        Task read = machine.start(TinyService.READ);
        finish(machine);
        return new Ending(
                requests.stream().map(task -> task.status).toList(), machine.result(read));
    }

    private Ending inTurn(String... requests) {
        TinyMachine machine = prepared();
        List<Task> tasks = new ArrayList<>();
        for (String request : requests) {
            tasks.add(machine.start(request));
            finish(machine);
        }
        return ending(machine, tasks);
    }

    private Ending race(String held, Point point, @Nullable String rival) {
        TinyMachine machine = prepared();
        List<Task> tasks = new ArrayList<>(List.of(machine.start(held)));
        Optional<Task> stopped = machine.runUntil(point, true);
        stopped.ifPresent(task -> task.isHeld = true);
        if (rival != null) {
            tasks.add(machine.start(rival));
        }
        finish(machine);
        stopped.ifPresent(task -> task.isHeld = false);
        return ending(machine, tasks);
    }

    private boolean isWrong(String a, String b, Ending race) {
        boolean isDoneA = race.successes().getFirst();
        boolean isDoneB = race.successes().getLast();
        List<Ending> allowed = new ArrayList<>(List.of(inTurn(a, b), swapped(inTurn(b, a))));
        if (!isDoneA) {
            allowed.add(new Ending(List.of(0, 200), inTurn(b).data));
        }
        if (!isDoneB) {
            allowed.add(new Ending(List.of(200, 0), inTurn(a).data));
        }
        if (!isDoneA && !isDoneB) {
            allowed.add(new Ending(List.of(0, 0), inTurn().data));
        }
        boolean isSerial =
                allowed.stream()
                        .anyMatch(serial ->
                                serial.data.equals(race.data)
                                        && (!isDoneA || serial.successes().getFirst())
                                        && (!isDoneB || serial.successes().getLast()));
        boolean hasOnlyLateJob =
                Stream.concat(withLateJob(a, b), withLateJob(b, a).map(BruteForce::swapped))
                        .anyMatch(late ->
                                late.data.equals(race.data)
                                        && (late.successes().equals(race.successes())
                                                || (a.equals(b)
                                                        && swapped(late)
                                                                .successes()
                                                                .equals(race.successes()))));
        return race.statuses.contains(500) || !(isSerial || hasOnlyLateJob);
    }

    private static Ending swapped(Ending ending) {
        return new Ending(ending.statuses.reversed(), ending.data);
    }

    /// The job of the first request may come after the second one, unless it then puts back a value that this one has replaced.
    private Stream<Ending> withLateJob(String first, String second) {
        TinyMachine machine = prepared();
        List<Task> tasks = new ArrayList<>();
        for (String request : List.of(first, second)) {
            tasks.add(machine.start(request));
            var _ = machine.runUntil(task -> false, false);
        }
        Map<String, Long> serial = inTurn(first, second).data;
        Map<String, Long> alone = inTurn(first).data;
        return Stream.of(race(first, new Point(true, 0), second), ending(machine, tasks))
                .filter(late ->
                        first.equals(second)
                                || !late.successes().getLast()
                                || TinyService.CELLS.stream()
                                        .noneMatch(cell ->
                                                !Objects.equals(
                                                                late.data.get(cell),
                                                                serial.get(cell))
                                                        && Objects.equals(
                                                                late.data.get(cell),
                                                                alone.get(cell))));
    }

    /// A request is read and retried after its crash. One whose job crashes has been acknowledged.
    private boolean isWrongAfterCrash(String request, Point point) {
        TinyMachine machine = prepared();
        Task first = machine.start(request);
        Optional<Task> stopped = machine.runUntil(point, true);
        machine.crash(stopped.orElseGet(() -> point.isInJob ? machine.tasks.getLast() : first));
        Ending interrupted = ending(machine, List.of(first));
        if (point.isInJob) {
            return !interrupted.data.equals(inTurn(request).data);
        }
        Ending retried = ending(machine, List.of(machine.start(request)));
        return Stream.of(inTurn(request), inTurn(request, request))
                .noneMatch(serial -> serial.data.equals(retried.data));
    }
}
