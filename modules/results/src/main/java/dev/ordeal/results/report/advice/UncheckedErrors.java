package dev.ordeal.results.report.advice;

import dev.ordeal.applicationchecks.declared.NoErrors;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.HttpOutcomes;
import dev.ordeal.checker.events.HttpOutcomes.HttpOutcome;
import dev.ordeal.checker.events.HttpOutcomes.Period;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.findings.CommonError;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds HTTP errors that no fault explains and no check forbids. They make operations unknown, so every check passes more easily, and they are often bugs.
public final class UncheckedErrors {
    /// The figure of the assumptions that has the sentences if the run is not valid.
    private static final String FIGURE = "errors";

    private static final int MAX_LENGTH = 120;
    private static final int MAX_LOG_LINES = 200;

    /// The logs are searched around so many operations with the same status.
    private static final int MAX_SEARCHED = 3;

    /// So many denied requests at the end of a run show that their clients are locked out. Fewer may be those of single clients.
    private static final int MIN_DENIED = 5;

    private final History history;
    private final RecordedLogs logs;
    private final boolean takesChecks;
    private final List<HttpOutcome> all;

    /// @param takesChecks whether the workload is one that checks without code apply to
    public UncheckedErrors(History history, RecordedLogs logs, boolean takesChecks) {
        this.history = history;
        this.logs = logs;
        this.takesChecks = takesChecks;
        this.all = HttpOutcomes.in(history);
    }

    /// The errors of a recorded run.
    public static UncheckedErrors of(RunDirectory directory, History history) {
        RunFacts facts = directory.facts();
        return new UncheckedErrors(
                history,
                new RecordedLogs(directory, facts.originNanos()),
                facts.workload().equals("operations"));
    }

    /// The bound for each status, such as `HTTP 500`, and [for each read][MissingCursors] that never found its cursor.
    public Map<String, Bound> byStatus() {
        Map<String, Bound> bounds = new TreeMap<>(MissingCursors.of(history));
        all.stream()
                .filter(each ->
                        each.isError()
                                && (each.period() == Period.WITHOUT_FAULT || isAboutSession(each)))
                .collect(Collectors.groupingBy(HttpOutcome::statusText))
                .forEach((status, errors) ->
                        bounds.put(
                                status,
                                new Bound(
                                        Bound.Kind.UNCHECKED_ERRORS,
                                        Secrets.KNOWN.masked(sentence(errors)))));
        return bounds;
    }

    /// Adds the errors to the finding on whether the run has tested enough. They are bounds of a valid run. In another run they may
    /// explain the verdict, so they are kept as a figure. An operation that has lost its session for good makes a valid run undecided.
    public Judgement addTo(Judgement ofChecks) {
        Judgement judgement =
                findLockOut()
                        .filter(doubt -> ofChecks.verdict() instanceof Verdict.Valid)
                        .map(doubt -> ofChecks.mapAssumptions(finding -> finding.withDoubt(doubt)))
                        .orElse(ofChecks);
        List<Bound> bounds = List.copyOf(byStatus().values());
        if (bounds.isEmpty() || judgement.verdict() instanceof Verdict.Valid) {
            return judgement.mapAssumptions(finding -> finding.withBounds(bounds));
        }
        List<String> sentences = bounds.stream().map(Bound::sentence).toList();
        return judgement.mapAssumptions(finding -> finding.withFigure(FIGURE, sentences));
    }

    /// Finds an operation that got nothing but HTTP 401, 403 and other errors after its last regular answer, and so has tested nothing from then on.
    private Optional<String> findLockOut() {
        Map<String, List<HttpOutcome>> deniedSinceSuccess = new TreeMap<>();
        for (HttpOutcome outcome : all) {
            String name = history.f(outcome.operation());
            if (!outcome.isError()) {
                deniedSinceSuccess.remove(name);
            } else if (isAboutSession(outcome)) {
                deniedSinceSuccess.computeIfAbsent(name, first -> new ArrayList<>()).add(outcome);
            }
        }
        return deniedSinceSuccess.values().stream()
                .filter(denied -> denied.size() >= MIN_DENIED)
                .findFirst()
                .map(denied -> describeLockOut(denied.getFirst(), denied.size()));
    }

    private String describeLockOut(HttpOutcome first, int count) {
        return String.format(
                Locale.ROOT,
                "%s was not tested from %.1f s on, because it got only errors, %s times %s. If its clients should log in again then, add  expired: [%s]  under http; if that is a regular answer, list it under refused",
                history.f(first.operation()),
                history.invokedNanos(first.operation()) / 1e9,
                count,
                first.statusText(),
                first.status());
    }

    /// The sentences that [#addTo] has added to a judgement that is not valid.
    public static List<String> in(Judgement judgement) {
        return judgement.findings().stream()
                .filter(finding -> !finding.isAboutAPromise())
                .flatMap(finding ->
                        finding.details().figures().get(FIGURE) instanceof List<?> sentences
                                ? sentences.stream()
                                : Stream.empty())
                .map(String::valueOf)
                .toList();
    }

    /// A client that has lost its session tests nothing from then on, whatever took it.
    private static boolean isAboutSession(HttpOutcome outcome) {
        return outcome.status() == 401 || outcome.status() == 403;
    }

    private String sentence(List<HttpOutcome> errors) {
        HttpOutcome first =
                errors.stream()
                        .filter(error -> !hasFailed(error))
                        .findFirst()
                        .orElse(errors.getFirst());
        long calm = errors.stream().filter(each -> each.period() == Period.WITHOUT_FAULT).count();
        String names =
                errors.stream()
                        .map(each -> history.f(each.operation()))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "));
        String howMany =
                isAboutSession(first)
                        ? "%s of %s operations got %s, %s of them without any fault"
                                .formatted(
                                        errors.size(),
                                        all.size(),
                                        first.statusText(),
                                        calm == 0 ? "none" : calm)
                        : "%s of %s operations without any fault got %s"
                                .formatted(
                                        calm,
                                        all.stream()
                                                .filter(each ->
                                                        each.period() == Period.WITHOUT_FAULT)
                                                .count(),
                                        first.statusText());
        String error =
                Optional.ofNullable(history.error(first.operation()))
                        .map(text ->
                                ": \""
                                        + Descriptions.cut(Descriptions.firstLine(text), MAX_LENGTH)
                                        + "\"")
                        .orElse(", in one copy of a request that was sent twice");
        return "%s (%s)%s%s%s"
                .formatted(howMany, names, error, logged(errors), advice(first, calm > 0));
    }

    private String logged(List<HttpOutcome> errors) {
        for (HttpOutcome error : errors.subList(0, Math.min(errors.size(), MAX_SEARCHED))) {
            long endedNanos = history.endedNanos(error.operation());
            List<RecordedLogs.Line> lines =
                    logs.nearest(new TreeSet<>(Set.of(endedNanos)), MAX_LOG_LINES).lines();
            Optional<String> logged =
                    CommonError.logged(lines, history.operation(error.operation()), endedNanos);
            if (logged.isPresent()) {
                return logged.get();
            }
        }
        return "";
    }

    /// Returns the sentences that say what to do. Each begins with the full stop of the one before.
    private String advice(HttpOutcome error, boolean wasWithoutFault) {
        String advice = adviseOnStatus(error).map(sentence -> ". " + sentence).orElse("");
        return takesChecks && wasWithoutFault
                ? advice
                        + ". To make this a violation, add  no errors: {no_errors: %s}  under checks"
                                .formatted(
                                        error.status() == 0 ? NoErrors.NO_RESPONSE : error.status())
                : advice;
    }

    private Optional<String> adviseOnStatus(HttpOutcome error) {
        int status = error.status();
        boolean isRead = history.f(error.operation()).equals("read");
        String text = String.valueOf(history.error(error.operation()));
        if (text.contains(HttpOutcomes.CONFLICT)) {
            return Optional.of(
                    "Give each of these entries a text that only its own responses contain");
        }
        if (isAboutSession(error)) {
            return Optional.of(
                    "A client may have lost its session: if it should log in again then, add  expired: [%s]  under http"
                            .formatted(status));
        }
        if (!takesChecks && !isRead && status == 303) {
            return Optional.of(
                    "Add  ok: [303]  to the operation if the request was done then, or  fail: [303]  if it was not");
        }
        if (!takesChecks && status / 100 == 3) {
            return Optional.of("To follow it to the leader, add  redirects: 2  to the operation");
        }
        if (status == 0 || status >= 500 || error.step() == Responses.LOGIN) {
            return Optional.empty();
        }
        if (hasFailed(error)) {
            if (takesChecks) {
                return Optional.of(
                        "If that is a regular answer, list it under ok or refused, and not under fail");
            }
            return status == 404 && isRead
                    ? Optional.of(
                            "If that means that the key has no value, list 404 under absent, and not under fail")
                    : Optional.empty();
        }
        if (text.startsWith("no /")) {
            return Optional.of(
                    "Correct the result of the operation. If such an answer means that there is no value, add  absent: [%s TEXT]  with a text that only such answers have"
                            .formatted(status));
        }
        if (takesChecks) {
            return Optional.of(
                    "If that is a regular answer, list it under ok or refused, or under fail if it is an error without effect");
        }
        return Optional.of(
                status == 404 && isRead
                        ? "If that means that the key has no value, add  absent: [404]  to the read"
                        : "If such a request never takes effect, as at a node that does not lead, list it under fail");
    }

    /// Whether the operation certainly had no effect, usually because its status is already listed under `fail`.
    private boolean hasFailed(HttpOutcome error) {
        return history.outcome(error.operation()) == Outcome.FAILED;
    }
}
