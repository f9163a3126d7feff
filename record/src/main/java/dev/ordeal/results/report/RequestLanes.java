package dev.ordeal.results.report;

import static dev.ordeal.results.report.Descriptions.plural;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedExchange.Effect;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.trace.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations that touched the evidence side by side, each with the calls that were made for it, and time from top to bottom.
final class RequestLanes {
    private static final int MAX_LANES = 3;
    private static final int MAX_CALLS_PER_LANE = 150;

    /// So many calls fit on the first screen.
    private static final int MAX_UNFOLDED = 11;

    private static final int MAX_FAULT_ROWS = 6;
    private static final int MAX_REQUEST = 110;
    private static final int MAX_RESPONSE = 50;
    private static final long SLOW_NANOS = 400_000_000;

    /// From the most important to the least.
    enum Weight {
        /// An end of the window, or a write of the damage.
        KEY,
        /// A call with the values of the damage, or one that failed, was repeated or lost its response.
        TOUCH,
        /// A client's request, or the end of a transaction.
        FRAME,
        WRITE,
        READ,
        /// The commands of a job queue, and requests that a proxy passes on.
        BOOKKEEPING
    }

    /// @param lane -1 for a fault, which has only a text
    /// @param whole the request and the response as they were recorded
    /// @param folded whether the page shows it only on demand
    /// @param label what the experiments say about this call; mostly empty
    record Row(
            long atNanos,
            int lane,
            String route,
            String text,
            String response,
            String whole,
            boolean guess,
            Weight weight,
            boolean folded,
            boolean inWindow,
            String label) {}

    record Page(List<String> lanes, List<Row> rows, List<String> notes) {
        Page withoutFolded() {
            return new Page(lanes, rows.stream().filter(row -> !row.folded).toList(), notes);
        }
    }

    /// @param name short, for a terminal
    private record Lane(String name, String heading, List<ServiceCall> calls) {}

    private final ReportedRun run;
    private final Damage damage;
    private final @Nullable ServiceCall opening;
    private final @Nullable ServiceCall closing;
    private final List<Lane> lanes;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /// Empty if no calls were traced for the evidence. A client's own HTTP request alone says no more than its operation.
    static Optional<RequestLanes> of(ReportedRun run, Damage damage) {
        List<Lane> lanes = lanes(run, damage);
        boolean hasCalls =
                lanes.stream()
                        .flatMap(lane -> lane.calls.stream())
                        .anyMatch(call ->
                                !run.isFromClient(call) || call.is(RecordedExchange::isSql));
        return hasCalls || (run.proof().isPresent() && !lanes.isEmpty())
                ? Optional.of(new RequestLanes(run, damage, lanes))
                : Optional.empty();
    }

    /// The statements of a transaction stay with its write, even if they were guessed to belong to another operation.
    private static List<Lane> lanes(ReportedRun run, Damage damage) {
        List<Operation> operations = run.suspects();
        Map<Object, List<ServiceCall>> byOwner = new LinkedHashMap<>();
        operations.forEach(operation -> byOwner.put(operation.index(), new ArrayList<>()));
        Set<ServiceCall> placed = new HashSet<>();
        for (ServiceCall write : damage.writes()) {
            Object owner = write.operation() < 0 ? write.connection() : write.operation();
            transaction(write, run.calls()).stream()
                    .filter(placed::add)
                    .forEach(byOwner.computeIfAbsent(owner, first -> new ArrayList<>())::add);
        }
        Set<ServiceCall> touches = new HashSet<>(damage.touches());
        for (ServiceCall call : run.calls()) {
            boolean isOfOnlyOperation =
                    call.operation() < 0 && operations.size() == 1 && touches.contains(call);
            List<ServiceCall> lane =
                    byOwner.get(
                            isOfOnlyOperation ? operations.getFirst().index() : call.operation());
            if (lane != null && placed.add(call)) {
                lane.add(call);
            }
        }
        return byOwner.entrySet().stream()
                .filter(owned -> !owned.getValue().isEmpty())
                .limit(MAX_LANES)
                .map(owned -> lane(run, owned.getKey(), owned.getValue()))
                .toList();
    }

    private static Lane lane(ReportedRun run, Object owner, List<ServiceCall> calls) {
        calls.sort(Comparator.comparingLong(ServiceCall::sentNanos));
        if (owner instanceof Integer index) {
            Operation operation = run.history().operation(index);
            String heading =
                    "#%s %s (%s)"
                            .formatted(
                                    index,
                                    Descriptions.what(operation),
                                    Descriptions.outcome(operation));
            return new Lane("#" + index, heading, calls);
        }
        ServiceCall.Connection connection = calls.getFirst().connection();
        String name = connection.from() + ":" + connection.fromPort();
        return new Lane(name, "the connection from " + name + " to " + connection.to(), calls);
    }

    /// Only the write itself if it is in no transaction.
    private static List<ServiceCall> transaction(ServiceCall write, List<ServiceCall> calls) {
        List<ServiceCall> open = null;
        for (ServiceCall call : calls) {
            if (!call.connection().equals(write.connection())) {
                continue;
            }
            if (open == null && call.is(exchange -> exchange.effect() == Effect.BEGIN)) {
                open = new ArrayList<>();
            }
            if (open == null) {
                if (call.equals(write)) {
                    break;
                }
                continue;
            }
            open.add(call);
            if (call.is(RecordedExchange::endsTransaction)) {
                if (open.contains(write)) {
                    break;
                }
                open = null;
            }
        }
        return open == null ? List.of(write) : open;
    }

    private RequestLanes(ReportedRun run, Damage damage, List<Lane> lanes) {
        this.run = run;
        this.damage = damage;
        this.lanes = lanes;
        opening = run.proof().flatMap(Proof::opening).orElse(null);
        closing = run.proof().flatMap(Proof::closing).orElse(null);
        Map<ServiceCall, Weight> weights = new LinkedHashMap<>();
        lanes.forEach(lane -> lane.calls.forEach(call -> weights.put(call, weight(call, lane))));
        List<ServiceCall> ranked = ranked(weights);
        Set<ServiceCall> unfolded =
                ranked.stream()
                        .filter(call -> weights.get(call) != Weight.BOOKKEEPING)
                        // Other calls would only distract from those with the values of a row.
                        .filter(call ->
                                damage.rows().isEmpty()
                                        || weights.size() <= 3 * MAX_UNFOLDED
                                        || weights.getOrDefault(call, Weight.READ)
                                                        .compareTo(Weight.FRAME)
                                                <= 0)
                        .limit(MAX_UNFOLDED)
                        .collect(Collectors.toSet());
        for (Lane lane : lanes) {
            Set<ServiceCall> own = new HashSet<>(lane.calls);
            List<ServiceCall> kept =
                    ranked.stream().filter(own::contains).limit(MAX_CALLS_PER_LANE).toList();
            kept.forEach(call ->
                    rows.add(
                            row(
                                    call,
                                    lane,
                                    weights.getOrDefault(call, Weight.READ),
                                    !unfolded.contains(call))));
            if (kept.size() < own.size()) {
                notes.add(
                        "Not shown: %s of %s."
                                .formatted(plural(own.size() - kept.size(), "call"), lane.name));
            }
        }
        addFaults();
        rows.sort(Comparator.comparingLong(Row::atNanos));
        if (run.traces().leftOut() > 0) {
            notes.add(
                    "The record lacks %s from the middle of this long run."
                            .formatted(plural(run.traces().leftOut(), "request")));
        }
    }

    /// Of calls with the same weight, those come first that are nearest to a key call, or else to the end.
    private static List<ServiceCall> ranked(Map<ServiceCall, Weight> weights) {
        NavigableSet<Long> moments = new TreeSet<>();
        weights.forEach((call, weight) -> {
            if (weight == Weight.KEY) {
                moments.add(call.sentNanos());
            }
        });
        if (moments.isEmpty()) {
            moments.add(
                    weights.keySet().stream()
                            .mapToLong(ServiceCall::sentNanos)
                            .max()
                            .orElseThrow());
        }
        return weights.entrySet().stream()
                .sorted(
                        Map.Entry.<ServiceCall, Weight>comparingByValue()
                                .thenComparingLong(entry ->
                                        RecordedLogs.distance(moments, entry.getKey().sentNanos())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Weight weight(ServiceCall call, Lane lane) {
        if (call.equals(opening) || call.equals(closing) || damage.writes().contains(call)) {
            return Weight.KEY;
        }
        if (run.isPassedOn(call)) {
            return run.isFromClient(call) ? Weight.FRAME : Weight.BOOKKEEPING;
        }
        // The second request of a race has the same statements as the first.
        boolean mirrorsWindow =
                Stream.of(opening, closing)
                        .anyMatch(end -> end != null && end.request().equals(call.request()));
        if (mirrorsWindow || isUnanswered(call)) {
            return Weight.TOUCH;
        }
        if (isBookkeeping(call, lane)) {
            return Weight.BOOKKEEPING;
        }
        if (damage.writes().isEmpty()
                ? call.is(RecordedExchange::failed) || isRepeated(call, lane)
                : damage.touches().contains(call)) {
            return Weight.TOUCH;
        }
        if (call.is(RecordedExchange::endsTransaction)) {
            return Weight.FRAME;
        }
        return call.is(exchange -> !exchange.isWrite()) ? Weight.READ : Weight.WRITE;
    }

    private static boolean isUnanswered(ServiceCall call) {
        return call.answeredNanos() == Operation.NEVER
                && !call.is(exchange -> !exchange.isDecoded());
    }

    /// A job queue sends many Redis commands around the calls of the job itself.
    private boolean isBookkeeping(ServiceCall call, Lane lane) {
        return isOfJob(call)
                && isRedis(call)
                && lane.calls.stream().anyMatch(other -> isOfJob(other) && !isRedis(other));
    }

    private boolean isOfJob(ServiceCall call) {
        Span span = call.span();
        return span != null && run.traces().isOfJob(span);
    }

    private static boolean isRedis(ServiceCall call) {
        return call.is(exchange -> exchange.protocol().equals("resp"));
    }

    /// Whether the operation sent this write more than once.
    private static boolean isRepeated(ServiceCall call, Lane lane) {
        return !call.is(exchange -> !exchange.isWrite())
                && lane.calls.stream()
                        .anyMatch(other -> other.repeats(call) || call.repeats(other));
    }

    private Row row(ServiceCall call, Lane lane, Weight weight, boolean isFolded) {
        String from = run.isFromClient(call) ? "client" : call.from();
        String label = "";
        if (call.equals(opening)) {
            label = "the window opens after this";
        } else if (call.equals(closing)) {
            label = "the window closes with this";
        }
        return new Row(
                call.equals(closing) ? closingNanos(call) : call.sentNanos(),
                lanes.indexOf(lane),
                from + " → " + call.to(),
                text(call),
                response(call),
                call.request() + (call.reply() == null ? "" : "\n\n" + call.response()),
                call.isGuess(),
                weight,
                isFolded,
                isInWindow(call.sentNanos()),
                label);
    }

    /// A call that was held back closes the window when it arrives, after the request that overtook it.
    private static long closingNanos(ServiceCall call) {
        return call.decoded()
                .map(exchange -> exchange.steps().read())
                .map(RecordedExchange.Step::nanos)
                .orElse(call.sentNanos());
    }

    private boolean isInWindow(long nanos) {
        return closing != null
                && nanos <= closingNanos(closing)
                && (opening == null || nanos >= opening.sentNanos());
    }

    /// A long statement is reduced to the values of the damage.
    private String text(ServiceCall call) {
        String brief = call.brief(MAX_REQUEST);
        if (!brief.contains("…") || !call.name().matches("(?i)(insert|update|replace) .*")) {
            return brief;
        }
        String values =
                damage.rows().stream()
                        .flatMap(row -> RowValues.of(row).assignedIn(call.request()).stream())
                        .distinct()
                        .map(cell -> cell.column() + " = " + cell.value())
                        .collect(Collectors.joining(", "));
        return values.isEmpty() || call.name().matches("(?i)update .*")
                ? brief
                : Descriptions.cut(call.name() + " … " + values, MAX_REQUEST);
    }

    private static String response(ServiceCall call) {
        if (call.reply() == null) {
            return call.decoded()
                    .map(exchange -> exchange.briefResponse(MAX_RESPONSE))
                    .orElse("no response");
        }
        long took = call.lastNanos() - call.sentNanos();
        return call.decoded()
                        .map(exchange -> exchange.briefResponse(MAX_RESPONSE))
                        .orElseGet(() -> Descriptions.cut(call.response(), MAX_RESPONSE))
                + (took >= SLOW_NANOS ? " (after " + Descriptions.span(took) + ")" : "")
                + (call.answeredNanos() == Operation.NEVER ? " (never received)" : "");
    }

    private void addFaults() {
        var times =
                rows.stream()
                        .filter(row -> !row.folded)
                        .mapToLong(Row::atNanos)
                        .summaryStatistics();
        long end = times.getMax() + (damage.isComplete() ? 0 : SLOW_NANOS);
        String closes =
                closing == null && opening != null
                        ? run.proof()
                                .flatMap(Proof::closingName)
                                .map(name ->
                                        "a healthy request goes on with " + name.replace("`", ""))
                                .orElse("")
                        : "";
        run.timeline.strikes().stream()
                .filter(strike -> strike.skipped() == null && strike.toNanos() >= times.getMin())
                .filter(strike -> strike.fromNanos() <= end + 1_000_000 || run.proof().isPresent())
                .flatMap(strike ->
                        Stream.of(
                                        fault(strike.fromNanos(), strike.inWords(), closes),
                                        fault(strike.toNanos(), strike.name() + " ends", ""))
                                .limit(strike.toNanos() <= times.getMax() ? 2 : 1))
                .limit(MAX_FAULT_ROWS)
                .forEach(rows::add);
    }

    private Row fault(long atNanos, String text, String label) {
        return new Row(
                atNanos,
                -1,
                "",
                text,
                "",
                "",
                false,
                Weight.TOUCH,
                false,
                isInWindow(atNanos),
                label);
    }

    Page page() {
        return new Page(lanes.stream().map(Lane::heading).toList(), rows, notes);
    }

    /// The most important rows for a terminal, each indented by its lane.
    List<String> lines(int max) {
        return rows.reversed().stream()
                .filter(row -> !row.folded)
                // The cause lists the faults too.
                .sorted(Comparator.comparing(row -> row.lane < 0 ? Weight.FRAME : row.weight))
                .limit(max)
                .sorted(Comparator.comparingInt(rows::indexOf))
                .map(row ->
                        Printable.line(
                                String.format(
                                        Locale.ROOT, "%9.4f s  %s", row.atNanos / 1e9, line(row))))
                .toList();
    }

    private String line(Row row) {
        String label = row.label.isEmpty() ? "" : "  ◀ " + row.label;
        return row.lane < 0
                ? "── " + row.text + label
                : "%s%s%s %s: %s ⇒ %s%s"
                        .formatted(
                                "    ".repeat(row.lane),
                                lanes.get(row.lane).name,
                                row.guess ? " (guess)" : "",
                                row.route,
                                row.text,
                                row.response,
                                label);
    }
}
