package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.SerialValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the requests of serial episodes, on the common key. The same copy of an operation always has the same drawn values.
final class RequestSupply {
    /// The numbers of copies: each operation has a first and a second one, and repetitions share the rest.
    private static final int OPERATIONS = 40;

    static final int MAX_REPETITIONS = 12;

    /// Most rate limits count the requests of a minute.
    static final long PACED_NANOS = 61_000_000_000L;

    private static final long JOB_MARGIN_NANOS = 50_000_000L;

    /// A job that is not done at once has probably waited for a poll, and the next one may wait for a whole period.
    private static final long POLL_NANOS = 1_000_000_000L;

    final SerialCheck check;
    final RowReads rows;
    private final DescribedWorkload workload;
    private final long seed;
    private final List<String> operations;
    private boolean isPaced;
    private long gapNanos;

    /// One execution of an operation. Its steps share their values.
    ///
    /// @param number from 0 for the first and the second, and from 2 for repetitions
    /// @param client 0 or 1
    record Copy(int number, int client, boolean isOtherUser) {
        static final Copy FIRST = new Copy(0, 0, false);
        static final Copy SECOND = new Copy(1, 1, false);
        static final Copy OF_OTHER_USER = new Copy(1, 1, true);

        /// The same copies through the other client.
        static final Copy FIRST_BESIDE = new Copy(0, 1, false);

        static final Copy SECOND_BESIDE = new Copy(1, 0, false);

        /// For a request that changes the key before the requests that are traced or tested.
        static final Copy EARLIER = repetition(MAX_REPETITIONS);

        static Copy repetition(int index) {
            return new Copy(2 + index, index % 2, false);
        }
    }

    RequestSupply(RunSpec spec) {
        check = spec.finalChecks().serialCheck().orElseThrow();
        workload = (DescribedWorkload) spec.workload();
        rows = new RowReads(check);
        seed = spec.seed();
        operations =
                check.requests().stream().map(SerialCheck.Request::operation).distinct().toList();
    }

    Request of(SerialCheck.Request request, Copy copy) {
        int role =
                copy.number < 2
                        ? copy.number * OPERATIONS
                                + operations.indexOf(request.operation()) % OPERATIONS
                                + 1
                        : 2 * OPERATIONS + copy.number;
        Optional<Operation> read =
                workload.finalReads(SerialKeys.COMMON_KEY).stream()
                        .filter(each -> each.f().equals(request.operation()))
                        .findFirst();
        Operation drawn = read.orElseGet(() -> draw(request.operation(), role));
        Map<String, Object> marks = new LinkedHashMap<>();
        if (read.isPresent()) {
            marks.put(SerialCheck.AS_REQUEST, 1L);
        }
        if (copy.equals(Copy.EARLIER)) {
            marks.put(SerialCheck.AS_PAST, 1L);
        }
        if (request.step() > 0) {
            marks.put(SerialCheck.ONLY_STEP, (long) request.step());
            marks.put(SerialCheck.FLOW, (long) role);
        }
        if (check.hasSessions() && request.kind() != SerialCheck.Request.Kind.PROGRAM) {
            marks.put(SerialCheck.AS_USER, copy.isOtherUser ? 2L : 1L);
        }
        return new Request(copy.client, marked(drawn, marks));
    }

    private Operation draw(String operation, int role) {
        Operation drawn = workload.ofKind(operation, SerialKeys.COMMON_KEY, seed + " " + role);
        return SerialValues.of(
                FreshKeys.withValue(drawn, SerialKeys.value(SerialKeys.COMMON_KEY, role)),
                workload.own().orElseThrow().load(),
                role);
    }

    private static Operation marked(Operation operation, Map<String, Object> marks) {
        if (marks.isEmpty()) {
            return operation;
        }
        Map<Object, Object> fields = new LinkedHashMap<>();
        if (operation.argument() instanceof Map<?, ?> drawn) {
            fields.putAll(drawn);
        } else if (operation.argument() != null) {
            fields.put(OwnLoad.VALUE, operation.argument());
        }
        fields.putAll(marks);
        return new Operation(operation.f(), operation.key(), fields);
    }

    /// The steps of its flow before a request.
    List<Request> preparing(SerialCheck.Request request, Copy copy) {
        return check.requests().stream()
                .filter(earlier ->
                        earlier.operation().equals(request.operation())
                                && earlier.step() < request.step())
                .map(earlier -> of(earlier, copy))
                .toList();
    }

    /// A request after the steps that prepare it.
    List<Request> upTo(SerialCheck.Request request, Copy copy) {
        return Stream.concat(preparing(request, copy).stream(), Stream.of(of(request, copy)))
                .toList();
    }

    List<Request> repeated(SerialCheck.Request request, int times) {
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            requests.addAll(upTo(request, Copy.repetition(i)));
        }
        return requests;
    }

    /// The operations with `at: end`. They go through one client, so they are always those of the same user.
    List<Request> reads() {
        return Stream.concat(Stream.of(SerialKeys.COMMON_KEY), secondKey())
                .flatMap(key -> workload.finalReads(key).stream())
                .map(read -> new Request(0, read))
                .toList();
    }

    /// The runner only opens the first key of an episode.
    List<Request> openingsOfSecondKey() {
        return secondKey()
                .flatMap(key -> workload.openings(key).stream())
                .map(opening -> new Request(0, opening))
                .toList();
    }

    private Stream<String> secondKey() {
        boolean isDrawn =
                workload.own().orElseThrow().load().stream()
                        .filter(kind -> operations.contains(kind.name()))
                        .flatMap(kind -> kind.values().values().stream())
                        .anyMatch(OwnLoad.Drawn.OtherKey.class::isInstance);
        return Stream.of(SerialKeys.secondKey(SerialKeys.COMMON_KEY)).filter(key -> isDrawn);
    }

    List<Request> stubReads() {
        return check.stubs().stream()
                .map(route ->
                        new Request(
                                0,
                                new Operation(
                                        SerialCheck.readOfStub(route),
                                        SerialKeys.COMMON_KEY,
                                        null)))
                .toList();
    }

    /// Lets searches with different seeds, such as those of several nights, begin at different places of a list that none can finish.
    void rotate(List<?> work) {
        Collections.rotate(work, new SplittableRandom(seed).nextInt());
    }

    /// The pause between the requests of an episode and its reads.
    long settleNanos() {
        return Math.max(isPaced ? PACED_NANOS : 0, workload.own().orElseThrow().settle().toNanos());
    }

    /// The pause before each request that must not overlap the job of the one before.
    long gapNanos() {
        return gapNanos;
    }

    /// Lets all further episodes wait for jobs that end so long after their requests. Nothing changes for 0.
    void awaitJobs(long jobNanos) {
        if (jobNanos > 0) {
            long longestNanos =
                    Math.max(2 * jobNanos, jobNanos > JOB_MARGIN_NANOS ? POLL_NANOS : 0);
            gapNanos = Math.max(gapNanos, Math.min(settleNanos(), longestNanos + JOB_MARGIN_NANOS));
        }
    }

    /// Whether a fault may delay a job beyond its episode, whose effects at stubs or rows could then count for another one.
    boolean mayMisplaceLateWork(Interference interference) {
        return interference.mayDelayJob()
                && check.waits()
                && (!check.stubs().isEmpty() || check.rows() != null);
    }

    /// Lets all further episodes wait for a rate limit.
    ///
    /// @return false if they already do
    boolean slowDown() {
        boolean wasPaced = isPaced;
        isPaced = true;
        return !wasPaced;
    }

    /// The same request for the key of another episode, without its delay.
    static Request moved(Request request, String key) {
        Operation operation = request.operation();
        String from = operation.requiredKey();
        return new Request(
                request.client(),
                new Operation(
                        operation.f(),
                        SerialKeys.renamed(from, from, key),
                        renamed(operation.argument(), from, key)));
    }

    private static @Nullable Object renamed(@Nullable Object value, String from, String to) {
        return switch (value) {
            case String text -> SerialKeys.renamed(text, from, to);
            case Long number -> Long.valueOf(SerialKeys.renamed(number.toString(), from, to));
            case Map<?, ?> fields -> {
                Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
                fields.forEach((name, field) -> copy.put(name, renamed(field, from, to)));
                yield copy;
            }
            case null, default -> value;
        };
    }
}
