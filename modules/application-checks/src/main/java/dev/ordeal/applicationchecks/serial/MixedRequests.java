package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.applicationchecks.serial.VersionHistory.Slot;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Finds the requests that work on both versions, but keep failing in a mixed state. A few failures after a restart are downtime, so
/// batches are repeated until they work, and only the last ones count.
final class MixedRequests {
    private static final int MIN_BATCHES = 3;
    private static final int MAX_BATCHES = 24;
    private static final int LAST_BATCHES = 9;

    /// Behind a load balancer, only some of the last batches reach the instance that fails.
    private static final int MIN_FAILURES = 3;

    private static final int TOO_MANY_REQUESTS = 429;
    private static final int NOT_IMPLEMENTED = 501;

    private final VersionHistory run;
    private final VersionFindings findings;

    MixedRequests(VersionHistory run, VersionFindings findings) {
        this.run = run;
        this.findings = findings;
    }

    /// For the mixed state in which the history ends.
    boolean needsAnotherBatch() {
        List<VersionBatch> state = states().getLast();
        Set<Slot> working = run.workingOn(Stage.OLD);
        long clean =
                state.reversed().stream()
                        .takeWhile(batch -> failures(batch, working).isEmpty())
                        .count();
        return state.size() < MAX_BATCHES
                && clean < (clean == state.size() ? MIN_BATCHES : LAST_BATCHES - MIN_FAILURES + 1);
    }

    /// Returns the names of the requests that work on both versions.
    Set<String> judge() {
        Set<Slot> working = run.workingOn(Stage.OLD);
        working.retainAll(run.workingOn(Stage.NEW));
        states().forEach(state -> judge(state, working));
        Set<String> names =
                working.stream().map(Slot::request).collect(Collectors.toCollection(TreeSet::new));
        for (VersionBatch batch : run.of(Stage.WARM_UP, Stage.OLD, Stage.NEW)) {
            run.operationsOf(batch).stream()
                    .filter(request ->
                            request.outcome() != Outcome.OK && !names.contains(request.f()))
                    .forEach(request -> addFailing(request, batch.stage()));
        }
        return names;
    }

    /// Notes a request that fails on one version alone. A new version may drop a request, but then it does not crash on it.
    private void addFailing(Operation request, Stage stage) {
        String failing =
                "%s, which fails on a fresh key of the %s version (%s)"
                        .formatted(
                                request.f(),
                                stage == Stage.NEW ? "new" : "old",
                                run.answerTo(request));
        int status = run.statusOf(request);
        if (stage == Stage.NEW
                && status >= 500
                && status != NOT_IMPLEMENTED
                && run.workingOn(Stage.OLD).contains(run.slotOf(request))) {
            findings.doubts.add(
                    "%s did not compare %s, although it works on the old one: mend it, or answer a request that you have dropped with a 4xx"
                            .formatted(VersionCheck.NAME, failing));
        } else {
            findings.gaps.add(failing);
        }
    }

    private void judge(List<VersionBatch> state, Set<Slot> working) {
        List<VersionBatch> last =
                state.subList(Math.max(0, state.size() - LAST_BATCHES), state.size());
        judgeExcused(last, working);
        groupByRequest(last, batch -> failures(batch, working))
                .forEach((request, failed) -> {
                    if (failed.size() >= MIN_FAILURES) {
                        findings.addViolation(
                                VersionFindings.evidence(
                                        "request fails between versions",
                                        request,
                                        "%s works on both versions, but fails %s: %s, in %s of the last %s attempts"
                                                .formatted(
                                                        request,
                                                        state.getFirst().state(),
                                                        run.answerTo(failed.getLast()),
                                                        failed.size(),
                                                        last.size()),
                                        failed.subList(0, MIN_FAILURES)));
                    }
                });
    }

    /// The batches of each mixed state.
    List<List<VersionBatch>> states() {
        List<List<VersionBatch>> states = new ArrayList<>();
        for (VersionBatch batch : run.of(Stage.MIXED)) {
            if (states.isEmpty() || !states.getLast().getFirst().state().equals(batch.state())) {
                states.add(new ArrayList<>());
            }
            states.getLast().add(batch);
        }
        return states;
    }

    /// Quotes the excused failures that would have been a violation otherwise. A request that never worked is a doubt.
    private void judgeExcused(List<VersionBatch> last, Set<Slot> working) {
        Map<String, List<Operation>> excused =
                groupByRequest(last, batch -> findFailures(batch, working, /* areExcused= */ true));
        excused.forEach((request, failed) -> {
            if (failed.size() < MIN_FAILURES) {
                return;
            }
            String sentence =
                    "%s gets %s %s"
                            .formatted(
                                    request,
                                    run.answerTo(failed.getLast()),
                                    last.getFirst().state());
            boolean hasWorked =
                    last.stream()
                            .flatMap(batch -> run.operationsOf(batch).stream())
                            .anyMatch(sent ->
                                    sent.f().equals(request) && sent.outcome() == Outcome.OK);
            if (hasWorked || run.statusOf(failed.getLast()) != TOO_MANY_REQUESTS) {
                findings.excuses.add(Excuse.LIMITED_OR_EXPIRED.quote(sentence, failed.size() - 1));
            } else {
                findings.doubts.add(
                        sentence + ", and so was not tested there: raise the rate limit");
            }
        });
    }

    private static Map<String, List<Operation>> groupByRequest(
            List<VersionBatch> batches, Function<VersionBatch, Map<String, Operation>> select) {
        Map<String, List<Operation>> byRequest = new LinkedHashMap<>();
        batches.stream()
                .flatMap(batch -> select.apply(batch).values().stream())
                .forEach(failure ->
                        byRequest
                                .computeIfAbsent(failure.f(), first -> new ArrayList<>())
                                .add(failure));
        return byRequest;
    }

    /// The first failure of each request that has no excuse.
    private Map<String, Operation> failures(VersionBatch batch, Set<Slot> working) {
        return findFailures(batch, working, /* areExcused= */ false);
    }

    private Map<String, Operation> findFailures(
            VersionBatch batch, Set<Slot> working, boolean areExcused) {
        Map<String, Operation> failures = new LinkedHashMap<>();
        for (Operation request : run.operationsOf(batch)) {
            if (request.outcome() != Outcome.OK
                    && isExcused(request, batch) == areExcused
                    && working.contains(run.slotOf(request))) {
                failures.putIfAbsent(request.f(), request);
            }
        }
        return failures;
    }

    /// A rate limit is no failure, and the data of an earlier batch may have expired.
    private boolean isExcused(Operation request, VersionBatch batch) {
        int status = run.statusOf(request);
        return status == TOO_MANY_REQUESTS
                || ((status == 404 || status == 410)
                        && !batch.keys().contains(VersionHistory.keyOf(request)));
    }
}
