package dev.ordeal.search.serial;

import dev.ordeal.search.serial.TinyService.Instruction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Runs the threads of a [TinyService] on the data of one key. A thread runs until it ends, waits for the lock, or is held. Requests come
/// before jobs, and workers that share a job take turns call by call.
final class TinyMachine {
    static final int NO_ANSWER = 0;

    /// A request, or a job.
    static final class Task {
        final String name;
        int status = 200;
        long register;
        boolean isHeld;
        boolean isOver;

        /// Whether the second worker runs it.
        boolean isCopy;

        /// How many calls it has made.
        int calls;

        private int next;

        Task(String name) {
            this.name = name;
        }

        boolean isJob() {
            return name.equals(TinyService.JOB);
        }
    }

    final List<Task> tasks = new ArrayList<>();
    boolean isSecondWorkerPaused;
    private final TinyService service;
    private final Map<String, Long> cells = new HashMap<>();
    private @Nullable Long cached;
    private @Nullable Task lockOwner;

    TinyMachine(TinyService service) {
        this.service = service;
    }

    Task start(String name) {
        tasks.add(new Task(name));
        return tasks.getLast();
    }

    /// The thread whose turn it is.
    Optional<Task> runnable(boolean withJobs) {
        return tasks.stream()
                .filter(task -> !task.isOver && !task.isHeld && (withJobs || !task.isJob()))
                .filter(task ->
                        lockOwner == null || nextOf(task).action() != TinyService.Action.LOCK)
                .min(
                        Comparator.comparing(Task::isJob)
                                .thenComparingInt(task ->
                                        service.sharesJobs()
                                                ? task.calls
                                                : task.calls == 0 ? 1 : 0));
    }

    Instruction nextOf(Task task) {
        return programOf(task).get(task.next);
    }

    private List<Instruction> programOf(Task task) {
        return Objects.requireNonNull(service.programs().get(task.name));
    }

    void step(Task task) {
        Instruction instruction = nextOf(task);
        String cell = instruction.data();
        long value = cell(cell);
        task.next++;
        task.calls++;
        switch (instruction.action()) {
            case LOAD -> task.register = value;
            case REQUIRE_ZERO -> task.status = value == 0 ? 200 : 409;
            case IF_ZERO -> task.next += value == 0 ? 0 : 1;
            case STORE -> cells.put(cell, task.register + 1);
            case INCREMENT -> cells.put(cell, value + 1);
            case INSERT -> task.status = cells.putIfAbsent(cell, 1L) == null ? 200 : 500;
            case CREATE -> task.next += cells.putIfAbsent(cell, 1L) == null ? 2 : 0;
            case IF_SET -> task.next += value == 0 ? 2 : 0;
            case LOCK -> lockOwner = task;
            case LOOK_UP -> {
                task.register = Objects.requireNonNullElse(cached, 0L);
                task.next += cached == null ? 0 : 2;
            }
            case FILL -> cached = task.register;
            case EVICT -> cached = null;
            case ENQUEUE -> enqueue();
        }
        if (task.status != 200 || task.next >= programOf(task).size()) {
            end(task);
        }
    }

    private void enqueue() {
        start(TinyService.JOB);
        if (service.sharesJobs() && !isSecondWorkerPaused) {
            start(TinyService.JOB).isCopy = true;
        }
    }

    private void end(Task task) {
        task.isOver = true;
        lockOwner = task.equals(lockOwner) ? null : lockOwner;
    }

    /// The queue hands out a job again.
    void crash(Task task) {
        task.status = NO_ANSWER;
        end(task);
        if (task.isJob()) {
            start(TinyService.JOB);
        }
    }

    /// Runs until no thread can go on, or one is about to make a call at which it is to stop.
    Optional<Task> runUntil(Predicate<Task> stops, boolean withJobs) {
        Optional<Task> task = runnable(withJobs);
        while (task.isPresent() && !stops.test(task.get())) {
            step(task.get());
            task = runnable(withJobs);
        }
        return task;
    }

    long cell(String name) {
        return cells.getOrDefault(name, 0L);
    }

    /// What a read has shown.
    Map<String, Long> result(Task read) {
        return Map.of("x", cell("x"), "y", read.register);
    }
}
