package dev.ordeal.search.planning;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.report.summary.Summary;
import dev.ordeal.search.Try;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.triage.Symptoms;
import dev.ordeal.workloads.session.ExitCode;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// What a try has shown. A journal stores these components.
///
/// @param cause the same for tries that are not valid for the same reason; empty if it is valid
/// @param outageNanos the time from a fault to the next change that was answered while it lasted: the median for faults of the leader, and
///     else the longest. 0: there is none
/// @param behaviours its coverage features, with [their times][Features#of]
public record Observation(
        ExitCode result,
        String cause,
        String sentence,
        long virtualNanos,
        long outageNanos,
        Map<Feature, Long> behaviours,
        Measurements measurements)
        implements Serializable {
    private static final int LONGEST_CAUSE = 200;

    public static Observation of(Try done) {
        History history = done.outcome().history();
        Measurements measured = Measurements.of(done.plan(), done.outcome());
        ExitCode result = isCompleteSurvey(done, measured) ? ExitCode.VALID : done.result();
        Judgement judgement = done.outcome().judgement();
        String verdict = Summary.withoutRows(judgement.verdict().sentence(), judgement);
        String sentence =
                switch (result) {
                    case VALID -> "";
                    case VIOLATED -> verdict;
                    case UNDECIDED, FAILED, BAD_ARGUMENTS -> done.doubt().orElse(verdict);
                };
        String cause =
                result == ExitCode.UNDECIDED && done.doubt().isEmpty()
                        ? harmlessCause(done).stored
                        : causeOf(sentence);
        return new Observation(
                result,
                result == ExitCode.VALID ? "" : cause,
                sentence,
                history.endNanos(),
                outage(history),
                Features.of(done.plan(), done.outcome()),
                measured);
    }

    /// The serial check has nothing to compare in a survey. Like any other survey, it is valid if it ran to its end and its other checks hold.
    private static boolean isCompleteSurvey(Try done, Measurements measured) {
        SerialLesson lesson = measured.application().serial();
        return done.result() == ExitCode.UNDECIDED
                && done.doubt().isEmpty()
                && lesson != null
                && lesson.completesSurvey()
                && done.outcome().judgement().findings().stream()
                        .allMatch(finding ->
                                finding.check().equals(SerialCheck.NAME)
                                        || finding.verdict() instanceof Verdict.Valid);
    }

    private static HarmlessCause harmlessCause(Try done) {
        if (done.plan().hasSerialEpisodes()) {
            return HarmlessCause.SERIAL_STEP;
        }
        boolean lacksOnlyKind =
                done.outcome().cut() == null
                        && !done.plan().isApplicationTry()
                        && done.outcome().judgement().findings().stream()
                                .filter(finding -> !(finding.verdict() instanceof Verdict.Valid))
                                .allMatch(finding ->
                                        finding.isUndecidedBecause(
                                                UndecidedReason.KIND_NEVER_SUCCEEDED));
        return lacksOnlyKind ? HarmlessCause.KIND_NEVER_SUCCEEDED : HarmlessCause.TOO_HARSH;
    }

    private static String causeOf(String sentence) {
        String plain = Symptoms.withoutNumbers(sentence);
        return plain.isEmpty()
                ? "no reason was given"
                : plain.substring(0, Math.min(plain.length(), LONGEST_CAUSE));
    }

    /// The same try, undecided because it may hide a violation.
    public Observation doubted(String why) {
        return new Observation(
                ExitCode.UNDECIDED,
                causeOf(why),
                why + ": " + sentence,
                virtualNanos,
                outageNanos,
                behaviours,
                measurements);
    }

    /// The same try, for a rerun that ignored the checks that a known bug violates.
    public Observation behindKnownBug() {
        return new Observation(
                result,
                cause,
                "a bug that is already known may hide another: " + sentence,
                virtualNanos,
                outageNanos,
                behaviours,
                measurements);
    }

    public Observation asValid() {
        return new Observation(
                ExitCode.VALID, "", "", virtualNanos, outageNanos, behaviours, measurements);
    }

    public Observation excused(HarmlessCause harmless) {
        return new Observation(
                ExitCode.UNDECIDED,
                harmless.stored,
                sentence,
                virtualNanos,
                outageNanos,
                behaviours,
                measurements);
    }

    /// Whether this is a survey whose number of nodes the system does not start with.
    public boolean rulesOutItsSize() {
        return result == ExitCode.UNDECIDED && has(HarmlessCause.UNSUPPORTED_SIZE);
    }

    public boolean hasVerdict() {
        return result == ExitCode.VALID || result == ExitCode.VIOLATED;
    }

    /// Whether it is valid, or undecided for a harmless reason.
    public boolean hidesNoViolation() {
        return result == ExitCode.VALID
                || rulesOutItsSize()
                || (result == ExitCode.UNDECIDED && HarmlessCause.includes(cause));
    }

    public boolean has(HarmlessCause harmless) {
        return cause.equals(harmless.stored);
    }

    public Observation with(Map<Feature, Long> others) {
        return new Observation(
                result, cause, sentence, virtualNanos, outageNanos, others, measurements);
    }

    /// The same try with only those behaviours that are faults which took effect.
    public Observation withOnlyFaults() {
        Map<Feature, Long> faults = new LinkedHashMap<>(behaviours);
        faults.keySet().removeIf(feature -> feature.kind() != Feature.Kind.FAULT);
        return with(faults);
    }

    public Observation measuring(Measurements others) {
        return new Observation(
                result, cause, sentence, virtualNanos, outageNanos, behaviours, others);
    }

    public Optional<SurveyFacts> surveyFacts() {
        return Optional.ofNullable(measurements.store().survey());
    }

    public SerialLesson serialLesson() {
        return Objects.requireNonNullElse(measurements.application().serial(), SerialLesson.NONE);
    }

    public List<Anomaly> anomalies() {
        return serialLesson().anomalies();
    }

    /// Its virtual time without idle seconds.
    public long activeNanos() {
        return measurements.activeNanos();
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
                    hitsLeader =
                            lifted.fault().variant().equals("leader")
                                    && lifted.fault().trigger().isEmpty();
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
