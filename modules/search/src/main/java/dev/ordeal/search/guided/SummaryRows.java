package dev.ordeal.search.guided;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.results.report.text.BriefLines;
import dev.ordeal.search.coverage.Activity;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.Account.Topic;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.serial.SerialSummary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a search has tested and what is left, in the words that the terminal, a night and the page share. Scripts read the lines that begin
/// with `Serial check`, `Combinations` and `Faults:`.
///
/// @param maxPerTopic how many anomalies, gaps or notes get a line
record SummaryRows(SearchSummary summary, int maxPerTopic) {
    static final int MAX_ON_SCREEN = 3;
    private static final int MAX_NAMES = 8;
    private static final List<Kind> KINDS =
            List.of(Kind.UPGRADE, Kind.RACE, Kind.RETRY, Kind.COMPARED_FAULT, Kind.FAULT);

    private static final Map<String, String> FAULT_MEANINGS =
            Map.of(
                    "swizzle", " (links cut one by one)",
                    "hold", " (a delayed message)",
                    "starve", " (a stalled thread)",
                    "preempt", " (a thread held in native code)",
                    "fail", " (a disk error)");

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        SearchBounds bounds = summary.bounds();
        Account account = summary.account();
        SerialSummary serial = bounds.serial();
        if (serial != null) {
            lines.add(serial.headline());
        }
        KINDS.forEach(kind -> row(account, kind).ifPresent(lines::add));
        if (bounds.grid().isEmpty()) {
            describePending(account).ifPresent(lines::add);
        } else {
            if (!account.equals(Account.EMPTY)) {
                lines.add("Tries with many concurrent requests: " + account.crowds());
            }
            lines.add(
                    "Combinations of service, event and fault: %s of %s tried"
                                    .formatted(
                                            bounds.grid().size() - bounds.untried(),
                                            bounds.grid().size())
                            + (account.unlisted().contains(Kind.FAULT)
                                    ? "; the search is still listing more"
                                    : ""));
        }
        lines.add(describeFaults());
        notTried().ifPresent(lines::add);
        names("Faults that were off: ", explain(bounds.faultsOff())).ifPresent(lines::add);
        lines.addAll(bounds.state().lines());
        if (!bounds.busiestThread().isEmpty()) {
            lines.add(bounds.busiestThread());
        }
        timeLeft(bounds)
                .ifPresent(time ->
                        lines.add(
                                "To finish what is planned: %s  --budget %s  more"
                                        .formatted(
                                                account.unlisted().isEmpty() ? "about" : "at least",
                                                time)));
        lines.addAll(first("", listUnconfirmed()));
        if (summary.discoveries().isEmpty()) {
            account.findBound().ifPresent(bound -> lines.add(bound.toLine()));
        }
        lines.addAll(listHidden());
        if (serial != null) {
            lines.addAll(first("", serial.gapsInWords()));
            names("Ignored, because they differ between equal serial runs: ", serial.noise())
                    .ifPresent(lines::add);
            lines.addAll(first("Note: ", serial.notes()));
        }
        if (summary.discoveries().isEmpty()) {
            summary.boundsOfTries().forEach(bound -> lines.add(bound.toLine()));
        }
        return lines;
    }

    /// Adds the few rows that the short output has, and counts what the others would say.
    void addBriefly(BriefLines lines) {
        SearchBounds bounds = summary.bounds();
        SerialSummary serial = bounds.serial();
        if (serial != null) {
            lines.add(serial.headline());
        }
        String progress = progress(bounds);
        if (!progress.isEmpty()) {
            lines.add("Tested: " + progress);
        }
        listHidden().forEach(lines::add);
        lines.addSome(listUnconfirmed(), 2, "unconfirmed finding%s");
        if (!summary.discoveries().isEmpty()) {
            return;
        }
        List<String> limits =
                Stream.concat(
                                summary.account().findBound().stream(),
                                summary.boundsOfTries().stream())
                        .map(Bound::toLine)
                        .toList();
        int linesPerList = limits.isEmpty() ? 2 : 1;
        lines.addSome(List.of(describeFaults()), linesPerList, "list%s of the injected faults");
        lines.addSome(notTried().stream().toList(), linesPerList, "list%s of what was not tried");
        lines.addSome(limits, 2, BriefLines.BOUNDS);
        lines.count(bounds.faultsOff().size(), "kind%s of fault left off");
        lines.count(
                Collections.frequency(summary.milestones().values(), false),
                "situation%s never reached");
        if (serial != null) {
            lines.count(serial.noise().size(), "field%s left out of the comparison");
            lines.count(serial.notes().size(), BriefLines.NOTES);
        }
    }

    private String describeFaults() {
        return "Faults: "
                + (faults(true).isEmpty() ? "none" : String.join(", ", explain(faults(true))));
    }

    private List<String> listUnconfirmed() {
        return summary.account().anomalies(Sighting.Status.UNCONFIRMED).stream()
                .map(sighting -> "Unconfirmed: " + sighting.sentence())
                .toList();
    }

    /// Lists the anomalies that the user has accepted. A grave bug may be among them, so none is left to the page.
    private List<String> listHidden() {
        return summary.account().remarksOn(Topic.HIDDEN).stream()
                .map("Hidden, because it is "::concat)
                .toList();
    }

    /// `12 of 40 races, 31 of 164 planned fault scenarios; about 5m to go`; empty if the search has no experiments.
    static String progress(SearchBounds bounds) {
        List<String> parts = new ArrayList<>();
        for (Kind kind : KINDS) {
            List<ListedExperiment> experiments = bounds.account().of(kind);
            if (!experiments.isEmpty()) {
                parts.add(
                        "%s of %s %s"
                                .formatted(
                                        count(experiments, ListedExperiment::hasResult),
                                        experiments.size(),
                                        heading(kind).toLowerCase(Locale.ROOT)));
            }
        }
        return parts.isEmpty()
                ? ""
                : String.join(", ", parts)
                        + timeLeft(bounds).map("; about %s to go"::formatted).orElse("");
    }

    static String heading(Kind kind) {
        return switch (kind) {
            case UPGRADE -> "Compared upgrades";
            case RACE -> "Races";
            case RETRY -> "Retries";
            case COMPARED_FAULT -> "Faults within requests";
            case FAULT -> "Planned fault scenarios";
            case FURTHER_FAULT -> "Further faults";
        };
    }

    private static Optional<String> row(Account account, Kind kind) {
        List<ListedExperiment> experiments = account.of(kind);
        boolean isUnlisted = account.unlisted().contains(kind);
        if (experiments.isEmpty()) {
            return Optional.of(
                            heading(kind) + ": none yet, because the search is still listing them")
                    .filter(row -> isUnlisted);
        }
        List<String> parts = new ArrayList<>();
        for (State state :
                List.of(
                        State.PASSED,
                        State.VIOLATED,
                        State.SUSPECTED,
                        State.NOT_COMPARABLE,
                        State.PENDING)) {
            long count = count(experiments, experiment -> experiment.state() == state);
            if (count > 0) {
                parts.add(count + " " + words(kind, state));
            }
        }
        long inherited =
                count(
                        experiments,
                        experiment -> experiment.state() == State.PASSED && experiment.runs() == 0);
        return Optional.of(
                "%s: %s of %s done (%s)%s%s"
                        .formatted(
                                heading(kind),
                                count(experiments, ListedExperiment::hasResult),
                                experiments.size(),
                                String.join(", ", parts),
                                inherited > 0
                                        ? "; %s passed in earlier searches of this build"
                                                .formatted(inherited)
                                        : "",
                                isUnlisted ? "; the search is still listing more" : ""));
    }

    /// `Fault scenarios that are left: 6 at any time, 12 during an election`; empty if none of its experiments is pending.
    private static Optional<String> describePending(Account account) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        account.of(Kind.FAULT).stream()
                .filter(experiment -> experiment.state() == State.PENDING)
                .forEach(experiment -> counts.merge(experiment.subject(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + describeMoment(count.getKey()))
                .reduce((earlier, later) -> earlier + ", " + later)
                .map("Fault scenarios that are left: "::concat);
    }

    /// Says when the faults of an experiment with this subject strike.
    private static String describeMoment(String subject) {
        return Stream.of(Activity.values())
                .filter(activity -> activity.words().equals(subject))
                .findFirst()
                .map(activity -> "during " + activity.describe())
                .orElse("at any time");
    }

    /// Explains the names of faults that Jepsen does not have, or says why `preempt` is impossible.
    private List<String> explain(List<String> faults) {
        List<String> whyNoPlaces = summary.account().remarksOn(Topic.NO_PLACES);
        return faults.stream()
                .map(fault ->
                        fault.equals(CallFault.PREEMPT.kind()) && !whyNoPlaces.isEmpty()
                                ? "%s (%s)".formatted(fault, whyNoPlaces.getFirst())
                                : fault + FAULT_MEANINGS.getOrDefault(fault, ""))
                .toList();
    }

    static String words(Kind kind, State state) {
        boolean isFault = kind == Kind.FAULT || kind == Kind.FURTHER_FAULT;
        return isFault && state == State.VIOLATED ? "in violated tries" : state.words();
    }

    private static long count(
            List<ListedExperiment> experiments, Predicate<ListedExperiment> filter) {
        return experiments.stream().filter(filter).count();
    }

    private static Optional<String> timeLeft(SearchBounds bounds) {
        long seconds = bounds.secondsLeft();
        return Optional.of(
                        seconds <= 90
                                ? Math.ceilDiv(seconds, 10) * 10 + "s"
                                : Math.ceilDiv(seconds, 60) + "m")
                .filter(time -> seconds > 0);
    }

    private List<String> faults(boolean tookEffect) {
        return summary.reach().faults().entrySet().stream()
                .filter(fault -> fault.getValue() == tookEffect)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Optional<String> notTried() {
        Account account = summary.account();
        List<String> parts =
                Stream.of(
                                names("the checks ", account.unevaluatedChecks()),
                                names("the faults ", explain(faults(false))),
                                names("races of ", untriedOperations(Kind.RACE)),
                                names("retries of ", untriedOperations(Kind.RETRY)),
                                names(
                                        "a retry after a crash within ",
                                        account.remarksOn(Topic.NOT_INTERRUPTED)),
                                Optional.of(String.join("; ", account.remarksOn(Topic.LEFT_OUT)))
                                        .filter(text -> !text.isEmpty()))
                        .flatMap(Optional::stream)
                        .toList();
        return Optional.of("Not tried at all: " + String.join("; ", parts))
                .filter(line -> !parts.isEmpty());
    }

    private List<String> untriedOperations(Kind kind) {
        Map<String, Boolean> isUntried = new TreeMap<>();
        for (ListedExperiment experiment : summary.account().of(kind)) {
            experiment
                    .operations()
                    .forEach(operation ->
                            isUntried.merge(
                                    operation,
                                    experiment.state() == State.PENDING,
                                    Boolean::logicalAnd));
        }
        return isUntried.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Optional<String> names(String prefix, List<String> names) {
        return Optional.of(
                        prefix
                                + Descriptions.firstOf(
                                        names, Math.max(MAX_NAMES, maxPerTopic), ", "))
                .filter(line -> !names.isEmpty());
    }

    private List<String> first(String prefix, List<String> sentences) {
        int more = sentences.size() - maxPerTopic;
        return Stream.concat(
                        sentences.stream().limit(maxPerTopic).map(prefix::concat),
                        Stream.of("  and %s more on the page of the search".formatted(more))
                                .filter(line -> more > 0))
                .toList();
    }
}
