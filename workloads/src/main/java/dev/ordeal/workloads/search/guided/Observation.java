package dev.ordeal.workloads.search.guided;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.night.Signature;
import dev.ordeal.workloads.search.coverage.Feature;
import dev.ordeal.workloads.search.coverage.Features;
import dev.ordeal.workloads.session.Attempt;
import dev.ordeal.workloads.session.ExitCode;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// What a try has shown.
///
/// @param cause the same for tries that are not valid for the same reason; empty if it is valid
/// @param outageNanos the time from a fault to the next change that was answered while it lasted: the median for faults of the leader, and
///     else the longest. 0: there is none
/// @param behaviours with their times, see [Features]
record Observation(
        ExitCode result,
        String cause,
        String sentence,
        long virtualNanos,
        long outageNanos,
        Map<Feature, Long> behaviours)
        implements Serializable {
    /// The cause of a try whose faults let too few operations through. That is no doubt about the system.
    static final String TOO_HARSH = "too few operations succeeded";

    /// Nor is it one that its own timeouts are shorter than the drawn latencies.
    static final String TOO_SLOW = "it answered nothing with the drawn latencies and settings";

    /// The beginning of the cause of a try that may hide a violation: a node did not serve again, or the judge gave up.
    static final String OPEN = "undecided: ";

    private static final Pattern NUMBER = Pattern.compile("\\b[a-fN]*N[a-fN]*\\b|\\w*\\d\\w*");
    private static final int LONGEST_CAUSE = 200;

    static Observation of(Attempt attempt) {
        Judgement judgement = attempt.outcome().judgement();
        ExitCode result = ExitCode.of(judgement.verdict());
        String sentence = result == ExitCode.VALID ? "" : judgement.verdict().sentence();
        return new Observation(
                result,
                cause(judgement),
                sentence,
                attempt.history().endNanos(),
                outage(attempt.history()),
                Features.of(attempt));
    }

    static Observation failed(String why) {
        return new Observation(ExitCode.FAILED, withoutNumbers(why), why, 0, 0, Map.of());
    }

    Observation as(ExitCode other, String otherCause) {
        return new Observation(other, otherCause, sentence, virtualNanos, outageNanos, behaviours);
    }

    Observation with(Map<Feature, Long> others) {
        return new Observation(result, cause, sentence, virtualNanos, outageNanos, others);
    }

    boolean hasPowerFailure() {
        return behaviours.containsKey(Feature.ofFault("power"));
    }

    static String cause(Judgement judgement) {
        for (Finding finding : judgement.findings()) {
            if (finding.verdict() instanceof Verdict.Violated violated) {
                return withoutNumbers(
                        Signature.violation(
                                finding.check(),
                                violated.evidence().stream()
                                        .map(Evidence::kind)
                                        .findFirst()
                                        .orElse("")));
            }
        }
        List<Finding> open =
                judgement.findings().stream()
                        .filter(finding -> finding.verdict() instanceof Verdict.Undecided)
                        .toList();
        return open.stream()
                .filter(finding ->
                        !List.of("assumptions", "test commands").contains(finding.check()))
                .map(finding -> OPEN + withoutNumbers(finding.verdict().sentence()))
                .findFirst()
                .orElse(open.isEmpty() ? "" : TOO_HARSH);
    }

    private static String withoutNumbers(String text) {
        String plain = NUMBER.matcher(text).replaceAll("N");
        return plain.substring(0, Math.min(plain.length(), LONGEST_CAUSE));
    }

    private static long outage(History history) {
        Map<Integer, Long> struckNanos = new HashMap<>();
        List<Long> outages = new ArrayList<>();
        boolean hitsLeader = false;
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected struck) {
                struckNanos.put(struck.fault().id(), struck.timeNanos());
            } else if (event instanceof NemesisEvent.FaultLifted lifted) {
                long from = struckNanos.getOrDefault(lifted.fault().id(), lifted.timeNanos());
                long answered = firstChange(history, from);
                // The last tenth may lie between the end of the fault and its line in the history.
                if (answered - from < (lifted.timeNanos() - from) / 10 * 9) {
                    outages.add(answered - from);
                    hitsLeader = lifted.fault().fault().endsWith(" leader");
                }
            }
        }
        Collections.sort(outages);
        return outages.isEmpty()
                ? 0
                : hitsLeader ? outages.get(outages.size() / 2) : outages.getLast();
    }

    private static long firstChange(History history, long afterNanos) {
        long first = Long.MAX_VALUE;
        for (int i = 0; i < history.size() && history.invokedNanos(i) < first; i++) {
            if (history.invokedNanos(i) > afterNanos
                    && history.outcome(i) == Outcome.OK
                    && !Operation.reads(history.f(i), history.argument(i))) {
                first = Math.min(first, history.returnedNanos(i));
            }
        }
        return first;
    }
}
