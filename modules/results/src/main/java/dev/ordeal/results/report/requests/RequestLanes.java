package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.requests.CallWeights.Weight;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations that touched the evidence side by side, each with the calls that were made for it, and time from top to bottom.
public final class RequestLanes {
    private static final int MAX_CALLS_PER_LANE = 150;

    /// So many calls fit on the first screen.
    private static final int MAX_UNFOLDED = 12;

    /// So many rows leave room for log lines, even if they wrap.
    private static final int MAX_SHORT = 8;

    private static final int MAX_DISK_ROWS = 8;
    private static final int MAX_JOINED = 7;

    /// The lane of a row that spans all of them.
    private static final int ALL = -1;

    /// @param lane [#ALL] for a fault, which has no route, and for a disk call that may be that of any lane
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
            String label) {
        private boolean isPlainDiskCall() {
            return route.endsWith(DiskCalls.DISK) && response.isEmpty() && label.isEmpty();
        }

        private Row followedBy(Row next) {
            String both = whole + "\n" + next.whole;
            // The last calls are nearest to a fault or a response.
            List<String> calls = both.lines().toList();
            int earlier = Math.max(0, calls.size() - MAX_JOINED);
            return new Row(
                    atNanos,
                    lane,
                    route,
                    (earlier == 0 ? "" : Plural.of(earlier, "more call") + ", ")
                            + String.join(", ", calls.subList(earlier, calls.size())),
                    response,
                    both,
                    guess,
                    weight,
                    folded,
                    inWindow,
                    label);
        }
    }

    public record Page(List<String> lanes, List<Row> rows, List<String> notes) {
        public Page withoutFolded() {
            return new Page(lanes, rows.stream().filter(row -> !row.folded).toList(), notes);
        }
    }

    private final RequestTrail trail;
    private final Damage damage;
    private final @Nullable ServiceCall opening;
    private final @Nullable ServiceCall closing;
    private final List<RequestLane> lanes;
    private final List<Hold> holds;
    public final Conflicts conflicts;
    private final CallTexts texts;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /// Empty if no calls were traced for the evidence. For a replicated system, a client's own HTTP request says no more than its operation.
    public static Optional<RequestLanes> of(RequestTrail trail, ChosenViolation violation) {
        List<RequestLane> lanes = lanes(trail, violation);
        boolean hasCalls =
                lanes.stream()
                        .flatMap(lane -> lane.calls().stream())
                        .anyMatch(call ->
                                trail.run().isApplication()
                                        || !trail.traffic().isFromClient(call)
                                        || call.is(RecordedExchange::isSql));
        return hasCalls ? Optional.of(new RequestLanes(trail, lanes)) : Optional.empty();
    }

    /// Without a window, the requests of a tested episode say less than the last calls of a service that has stopped.
    private static List<RequestLane> lanes(RequestTrail trail, ChosenViolation violation) {
        Damage damage = trail.damage();
        List<RequestLane> traced = RequestLane.allOf(trail);
        boolean isTelling =
                !damage.operations().isEmpty()
                        || !damage.writes().isEmpty()
                        || trail.proof().filter(Proof::hasWindow).isPresent();
        if ((isTelling && !traced.isEmpty()) || !trail.run().isApplication()) {
            return traced;
        }
        LastCalls last = new LastCalls(trail);
        return last.ofStoppedService(violation)
                .or(() -> traced.isEmpty() ? last.beforeOnlyFault() : Optional.empty())
                .map(List::of)
                .orElse(traced);
    }

    private RequestLanes(RequestTrail trail, List<RequestLane> lanes) {
        this.trail = trail;
        this.damage = trail.damage();
        this.lanes = lanes;
        List<ServiceCall> allCalls = trail.listAllCalls();
        opening = trail.proof().flatMap(proof -> proof.findOpening(allCalls)).orElse(null);
        closing = trail.proof().flatMap(proof -> proof.findClosing(allCalls)).orElse(null);
        holds =
                Hold.among(
                        lanes.stream().flatMap(lane -> lane.calls().stream()).toList(),
                        trail.run().timeline.struck());
        List<ServiceCall> marked =
                Stream.concat(Stream.of(opening, closing), holds.stream().map(Hold::call))
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
        conflicts = new Conflicts(trail, lanes, marked);
        CallWeights weights = new CallWeights(trail, lanes, marked, conflicts);
        texts = new CallTexts(trail.traffic(), damage, weights.keyCalls(), conflicts.all);
        addCalls(weights, marked);
        addFaults();
        rows.sort(Comparator.comparingLong(Row::atNanos));
        if (rows.stream().filter(Row::isPlainDiskCall).count() > MAX_DISK_ROWS) {
            joinDiskCalls();
        }
        if (trail.run().traces().leftOut() > 0) {
            notes.add(
                    "The record lacks %s from the middle of this long run."
                            .formatted(Plural.of(trail.run().traces().leftOut(), "request")));
        }
    }

    private void addCalls(CallWeights weights, List<ServiceCall> marked) {
        List<ServiceCall> shared =
                trail.diskCalls().stream().filter(call -> call.operation() < 0).toList();
        Set<ServiceCall> repeats = repeatedDiskCalls();
        repeats.removeAll(marked);
        List<ServiceCall> ranked =
                Stream.concat(weights.ranked().stream(), shared.stream())
                        .filter(call -> !repeats.contains(call))
                        .toList();
        Set<ServiceCall> unfolded =
                Stream.concat(onlyRequests(), ranked.stream())
                        .distinct()
                        .filter(call -> weights.of(call) != Weight.BOOKKEEPING && !call.isToDisk())
                        // Other calls would only distract from those with the values of a row, or
                        // from a race.
                        .filter(call ->
                                (damage.rows().isEmpty() && !trail.isRace())
                                        || weights.size() <= 3 * MAX_UNFOLDED
                                        || weights.of(call).compareTo(Weight.FRAME) <= 0)
                        .limit(MAX_UNFOLDED)
                        .collect(Collectors.toCollection(HashSet::new));
        unfolded.removeAll(
                unfolded.stream()
                        .filter(call -> weights.of(call).compareTo(Weight.FRAME) > 0)
                        .filter(call -> hasFoldedTwin(call, unfolded))
                        .toList());
        for (int lane = ALL; lane < lanes.size(); lane++) {
            Set<ServiceCall> own = new HashSet<>(lane == ALL ? shared : lanes.get(lane).calls());
            own.removeAll(repeats);
            List<ServiceCall> kept =
                    ranked.stream()
                            .filter(own::contains)
                            .limit(MAX_CALLS_PER_LANE)
                            .sorted(RequestLane.AS_SENT)
                            .toList();
            for (ServiceCall call : kept) {
                rows.add(
                        row(
                                call,
                                lane,
                                weights.of(call),
                                !call.isToDisk() && !unfolded.contains(call)));
            }
            if (kept.size() < own.size()) {
                notes.add(
                        "Not shown: %s of %s."
                                .formatted(
                                        Plural.of(own.size() - kept.size(), "call"),
                                        lane == ALL ? "the disk" : lanes.get(lane).name()));
            }
        }
        if (!trail.diskCalls().isEmpty()) {
            notes.add(
                    "A disk call stands below the request that was running, or across several. Reads of files are not recorded.");
        }
    }

    /// Of each lane that has just one, the request of its client.
    private Stream<ServiceCall> onlyRequests() {
        return lanes.stream()
                .map(lane -> lane.calls().stream().filter(trail.traffic()::isFromClient).toList())
                .filter(requests -> requests.size() == 1)
                .map(List::getFirst);
    }

    /// A call that is shown for only one of two requests would suggest that the other one did not make it.
    private boolean hasFoldedTwin(ServiceCall call, Set<ServiceCall> unfolded) {
        return lanes.stream()
                .map(lane ->
                        lane.calls().stream()
                                .filter(other -> other.name().equals(call.name()))
                                .toList())
                .anyMatch(twins -> !twins.isEmpty() && Collections.disjoint(twins, unfolded));
    }

    /// A file is often written in many small pieces, for which one row is enough.
    private Set<ServiceCall> repeatedDiskCalls() {
        Set<ServiceCall> repeats = new HashSet<>();
        List<ServiceCall> calls = trail.diskCalls();
        for (int i = 1; i < calls.size(); i++) {
            if (calls.get(i).repeats(calls.get(i - 1))
                    && calls.get(i).operation() == calls.get(i - 1).operation()) {
                repeats.add(calls.get(i));
            }
        }
        return repeats;
    }

    /// Makes one row of the disk calls that follow each other in a lane.
    private void joinDiskCalls() {
        for (int i = rows.size() - 1; i > 0; i--) {
            Row earlier = rows.get(i - 1);
            Row later = rows.get(i);
            if (earlier.isPlainDiskCall()
                    && later.isPlainDiskCall()
                    && earlier.lane == later.lane
                    && earlier.route.equals(later.route)) {
                rows.set(i - 1, earlier.followedBy(rows.remove(i)));
            }
        }
    }

    private Row row(ServiceCall call, int lane, Weight weight, boolean isFolded) {
        Optional<Hold> hold = holds.stream().filter(held -> held.call().equals(call)).findFirst();
        List<String> labels = new ArrayList<>(hold.map(Hold::label).stream().toList());
        if (call.equals(opening)) {
            labels.add("the window opens after this");
        } else if (call.equals(closing)) {
            labels.add("the window closes with this");
        }
        // A call that was held back takes effect when it arrives, after the request that overtook
        // it.
        boolean isLate =
                call.equals(closing) || hold.filter(held -> !held.isOfResponse()).isPresent();
        long atNanos = isLate ? call.arrivedNanos() : call.sentNanos();
        if (lane != ALL && atNanos < lanes.get(lane).sinceNanos() && !call.isUnanswered()) {
            atNanos = call.lastNanos(); // A poll that got the job.
        }
        return new Row(
                atNanos,
                lane,
                (trail.traffic().isFromClient(call) ? "client" : call.from()) + " → " + call.to(),
                texts.request(call, lane == ALL ? List.of() : lanes.get(lane).calls()),
                texts.response(call),
                call.request() + (call.response().isEmpty() ? "" : "\n\n" + call.response()),
                call.isGuess() && !lanes.getFirst().name().isEmpty(),
                weight,
                isFolded,
                isInWindow(atNanos),
                String.join("; ", labels));
    }

    private boolean isInWindow(long nanos) {
        return closing != null
                && nanos <= closing.arrivedNanos()
                && (opening == null || nanos >= opening.sentNanos());
    }

    private void addFaults() {
        LongSummaryStatistics times =
                rows.stream()
                        .filter(row -> !row.folded)
                        .mapToLong(Row::atNanos)
                        .summaryStatistics();
        LaneFaults.Choice faults = new LaneFaults(trail, lanes, holds, times).choose();
        if (faults.omittedFaults() > 0) {
            notes.add("Not shown: %s.".formatted(Plural.of(faults.omittedFaults(), "later fault")));
        }
        for (LaneFaults.Event event : faults.events()) {
            rows.add(
                    new Row(
                            event.atNanos(),
                            ALL,
                            "",
                            event.text(),
                            "",
                            "",
                            false,
                            Weight.TOUCH,
                            false,
                            isInWindow(event.atNanos()),
                            event.label()));
        }
    }

    /// Whether the first screen has room for more.
    public boolean isShort() {
        return lanes.size() == 1 || rows.stream().filter(row -> !row.folded).count() < MAX_SHORT;
    }

    public Page page() {
        return new Page(lanes.stream().map(RequestLane::heading).toList(), rows, notes);
    }

    /// The most important rows for a terminal, each indented by its lane.
    public List<String> lines(int max) {
        return rows.reversed().stream()
                .filter(row -> !row.folded)
                // The cause lists the faults too.
                .sorted(
                        Comparator.comparing(
                                row -> row.route.isEmpty() ? Weight.FRAME : row.weight))
                .limit(max)
                .sorted(Comparator.comparingInt(rows::indexOf))
                .map(row ->
                        Printable.line(
                                String.format(
                                        Locale.ROOT, "%9.4f s  %s", row.atNanos / 1e9, line(row))))
                .toList();
    }

    /// The name of its lane, unless that is the node with which its route begins.
    private String prefixOf(Row row) {
        String name = lanes.get(row.lane).name();
        return name.isEmpty() || row.route.startsWith(name + " ") ? "" : name + " ";
    }

    private String line(Row row) {
        String label = row.label.isEmpty() ? "" : "  ◀ " + row.label;
        if (row.route.isEmpty()) {
            return "── " + row.text + label;
        }
        return "%s%s%s: %s%s%s"
                .formatted(
                        row.lane == ALL ? "" : "    ".repeat(row.lane) + prefixOf(row),
                        row.guess ? "(guess) " : "",
                        row.route,
                        row.text,
                        row.response.isEmpty() ? "" : " ⇒ " + row.response,
                        label);
    }
}
