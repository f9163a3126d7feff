package dev.ordeal.results.report;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.trace.Race;
import dev.ordeal.results.trace.Span;
import dev.ordeal.results.trace.Traces;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations of the evidence side by side, each with the calls that were made for it, and time from top to bottom.
final class RequestLanes {
    private static final int MAX_LANES = 3;
    private static final int MAX_CALLS_PER_LANE = 60;
    private static final int MAX_UNFOLDED = 8;
    private static final int MAX_FAULT_ROWS = 8;
    private static final int MAX_FAULT_LINES = 2;
    private static final int MAX_REQUEST = 110;
    private static final int MAX_RESPONSE = 70;
    private static final long SLOW_NANOS = 500_000_000;

    /// The page shows minor rows only on demand.
    enum Weight {
        KEY,
        NORMAL,
        MINOR
    }

    /// @param lane -1 for a fault, which has only a text
    /// @param whole the request and the response as they were recorded
    record Row(
            long atNanos,
            int lane,
            String route,
            String text,
            String response,
            String whole,
            boolean guess,
            Weight weight) {}

    record Page(List<String> lanes, List<Row> rows, List<String> notes) {}

    private final Traces traces;
    private final @Nullable Race race;
    private final List<Operation> operations;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /// Empty if no calls were traced for the evidence. A client's own HTTP request alone says no more than its operation.
    static Optional<RequestLanes> of(ReportedRun run, FirstViolation violation) {
        Traces traces = run.traces();
        List<Operation> evidence =
                violation.withWriters().stream()
                        .filter(operation -> !traces.of(operation).isEmpty())
                        .toList();
        List<Operation> quoted =
                run.history().operations().stream()
                        .filter(operation ->
                                !traces.of(operation).isEmpty() && violation.quotes(operation))
                        .limit(MAX_LANES - 1)
                        .toList();
        boolean hasCalls =
                Stream.concat(quoted.stream(), evidence.stream())
                        .flatMap(operation -> traces.of(operation).stream())
                        .anyMatch(span -> span.depth() > 0 || span.exchange().isSql());
        return hasCalls ? Optional.of(new RequestLanes(run, evidence, quoted)) : Optional.empty();
    }

    private RequestLanes(ReportedRun run, List<Operation> evidence, List<Operation> quoted) {
        traces = run.traces();
        race = Race.among(evidence, traces).or(() -> raceBehindReads(run, evidence)).orElse(null);
        Stream<Operation> chosen =
                race != null
                        ? Stream.of(race.first().operation(), race.second().operation())
                        : Stream.concat(
                                Stream.concat(quoted.stream(), evidence.stream()),
                                cacheWriters(evidence).mapToObj(run.history()::operation));
        operations =
                chosen.distinct()
                        .limit(MAX_LANES)
                        .sorted(Comparator.comparingInt(Operation::index))
                        .toList();
        operations.forEach(this::addLane);
        addFaults(run);
        rows.sort(Comparator.comparingLong(Row::atNanos));
        long others =
                evidence.stream().filter(operation -> !operations.contains(operation)).count();
        if (others > 0) {
            notes.add(
                    "Not shown: "
                            + Descriptions.plural(others, "other operation")
                            + " of the evidence.");
        }
        if (traces.leftOut() > 0) {
            notes.add(
                    "The record lacks "
                            + Descriptions.plural(traces.leftOut(), "request")
                            + " from the middle of this long run.");
        }
    }

    /// The evidence of a wrong total or row may be only the read that saw it, and the operation that created its key. So this looks
    /// among the earlier operations of other kinds on that key, if they wrote to what the read asked for.
    private Optional<Race> raceBehindReads(ReportedRun run, List<Operation> evidence) {
        List<Operation> reads =
                evidence.stream()
                        .filter(operation -> writes(operation).findAny().isEmpty())
                        .toList();
        if (reads.isEmpty()) {
            return Optional.empty();
        }
        Set<String> targets =
                calls(reads).map(RecordedExchange::target).collect(Collectors.toSet());
        Set<String> kinds = evidence.stream().map(Operation::f).collect(Collectors.toSet());
        Set<Object> keys =
                evidence.stream()
                        .map(Operation::key)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
        List<Operation> earlier =
                IntStream.range(0, reads.getLast().index())
                        .mapToObj(run.history()::operation)
                        .filter(operation -> !kinds.contains(operation.f()))
                        .filter(operation -> keys.isEmpty() || keys.contains(operation.key()))
                        .filter(operation ->
                                writes(operation).anyMatch(call -> targets.contains(call.target())))
                        .toList();
        return Race.among(earlier, traces);
    }

    private Stream<RecordedExchange> writes(Operation operation) {
        return calls(List.of(operation)).filter(RecordedExchange::isWrite);
    }

    private Stream<RecordedExchange> calls(List<Operation> of) {
        return of.stream().flatMap(operation -> traces.of(operation).stream()).map(Span::exchange);
    }

    /// The operations that last set the Redis keys which the evidence got. One that filled a cache is a read in the history.
    private IntStream cacheWriters(List<Operation> evidence) {
        return calls(evidence)
                .filter(call -> !call.isHttp() && call.name().startsWith("GET "))
                .limit(MAX_LANES)
                .flatMap(get -> {
                    Pattern set =
                            Pattern.compile(
                                    "P?SET[A-Z]*"
                                            + Pattern.quote(get.request().substring(3))
                                            + " ");
                    return traces.all().subList(0, get.id()).reversed().stream()
                            .filter(span -> set.matcher(span.exchange().request()).lookingAt())
                            .limit(1);
                })
                .mapToInt(Span::operation)
                .filter(index -> index >= 0);
    }

    private void addLane(Operation operation) {
        List<Span> spans = PageData.first(traces.of(operation), MAX_CALLS_PER_LANE);
        for (Span span : spans) {
            RecordedExchange call = span.exchange();
            String route = (span.depth() == 0 ? "client" : call.from()) + " → " + call.to();
            String whole =
                    call.request() + (call.response() == null ? "" : "\n\n" + call.response());
            rows.add(
                    new Row(
                            call.atNanos(),
                            operations.indexOf(operation),
                            route,
                            call.brief(MAX_REQUEST),
                            response(call),
                            whole,
                            span.isGuess(),
                            weight(span, spans)));
        }
        int more = traces.of(operation).size() - spans.size();
        if (more > 0) {
            notes.add(
                    "Not shown: "
                            + Descriptions.plural(more, "later call")
                            + " of #"
                            + operation.index()
                            + ".");
        }
    }

    private static String response(RecordedExchange call) {
        String text = call.briefResponse(MAX_RESPONSE);
        Long answered = call.answeredNanos();
        if (answered == null) {
            return text;
        }
        long took = answered - call.atNanos();
        return text
                + (took >= SLOW_NANOS ? " (after " + Descriptions.span(took) + ")" : "")
                + (call.receivedNanos() == null ? " (never received)" : "");
    }

    private Weight weight(Span span, List<Span> lane) {
        RecordedExchange call = span.exchange();
        if (race != null) {
            if (race.spans().contains(span)) {
                return Weight.KEY;
            }
            boolean isSibling =
                    race.spans().stream().anyMatch(key -> key.parent() == span.parent());
            return isSibling && !call.isRead() ? Weight.NORMAL : Weight.MINOR;
        }
        if (call.isDecoded() && call.receivedNanos() == null) {
            return Weight.KEY;
        }
        if (isBookkeeping(span, lane) || (traces.isForwarded(span) && !span.isGuess())) {
            return Weight.MINOR;
        }
        if (span.depth() == 0) {
            return Weight.NORMAL;
        }
        if (call.failed() || isRetried(span, lane)) {
            return Weight.KEY;
        }
        return lane.size() <= MAX_UNFOLDED
                        || call.isWrite()
                        || call.effect() == RecordedExchange.Effect.COMMIT
                ? Weight.NORMAL
                : Weight.MINOR;
    }

    /// A job queue sends many Redis commands around the calls of the job itself.
    private boolean isBookkeeping(Span span, List<Span> lane) {
        return traces.isOfJob(span)
                && span.exchange().protocol().equals("resp")
                && lane.stream()
                        .anyMatch(other ->
                                traces.isOfJob(other)
                                        && !other.exchange().protocol().equals("resp"));
    }

    /// Whether one request, or the jobs of one operation, sent this write more than once.
    private boolean isRetried(Span span, List<Span> lane) {
        return span.exchange().isWrite()
                && lane.stream()
                                .filter(other ->
                                        other.parent() == span.parent() || traces.isOfJob(other))
                                .map(Span::exchange)
                                .filter(other ->
                                        other.to().equals(span.exchange().to())
                                                && other.request()
                                                        .equals(span.exchange().request()))
                                .count()
                        > 1;
    }

    private void addFaults(ReportedRun run) {
        var times = rows.stream().mapToLong(Row::atNanos).summaryStatistics();
        long end = times.getMax() + SLOW_NANOS;
        run.timeline.strikes().stream()
                .filter(strike ->
                        strike.skipped() == null
                                && strike.fromNanos() <= end
                                && strike.toNanos() >= times.getMin())
                .flatMap(strike ->
                        Stream.of(
                                fault(strike.fromNanos(), strike.begins()),
                                fault(strike.toNanos(), strike.ends())))
                .filter(row -> row.atNanos <= end)
                .limit(MAX_FAULT_ROWS)
                .forEach(rows::add);
    }

    private static Row fault(long atNanos, String text) {
        return new Row(atNanos, -1, "", text, "", "", false, Weight.KEY);
    }

    Optional<String> race() {
        return Optional.ofNullable(race).map(Race::sentence);
    }

    Page page() {
        return new Page(
                operations.stream()
                        .map(operation ->
                                "#%s %s, process %s"
                                        .formatted(
                                                operation.index(),
                                                Descriptions.what(operation),
                                                operation.process()))
                        .toList(),
                rows,
                notes);
    }

    /// The most important rows for a terminal, each indented by its lane.
    List<String> lines(int max) {
        // The cause lists the faults too. Of a lane, the last calls tell more than the login with
        // which it may begin.
        List<Row> laterFaults =
                rows.stream().filter(row -> row.lane < 0).skip(MAX_FAULT_LINES).toList();
        return rows.reversed().stream()
                .filter(row -> row.weight != Weight.MINOR && !laterFaults.contains(row))
                .sorted(Comparator.comparing(Row::weight).thenComparingInt(Row::lane))
                .limit(max)
                .sorted(Comparator.comparingInt(rows::indexOf))
                .map(row ->
                        Printable.line(
                                String.format(
                                        Locale.ROOT, "%9.4f s  %s", row.atNanos / 1e9, line(row))))
                .toList();
    }

    private String line(Row row) {
        return row.lane < 0
                ? "── " + row.text
                : "%s#%s%s %s: %s ⇒ %s"
                        .formatted(
                                "    ".repeat(row.lane),
                                operations.get(row.lane).index(),
                                row.guess ? " (guess)" : "",
                                row.route,
                                row.text,
                                row.response);
    }
}
