package dev.ordeal.results.report.cause;

import static dev.ordeal.results.report.words.Descriptions.at;

import dev.ordeal.checker.events.ExamBegan;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RelevantLogLines;
import dev.ordeal.results.record.VersionsAlone;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.findings.LocalAnswers;
import dev.ordeal.results.report.findings.LogDamage;
import dev.ordeal.results.report.findings.PowerFailures;
import dev.ordeal.results.report.nodes.DecidingVoters;
import dev.ordeal.results.report.nodes.SharedVoters;
import dev.ordeal.results.report.requests.Damage;
import dev.ordeal.results.report.requests.LastCalls;
import dev.ordeal.results.report.requests.Proof;
import dev.ordeal.results.report.requests.RequestReport;
import dev.ordeal.results.report.requests.RequestTrail;
import dev.ordeal.results.report.requests.SerialEpisode;
import dev.ordeal.results.report.requests.Silence;
import dev.ordeal.results.report.timeline.FaultWords;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/// What led up to the chosen violation. Only the claim is a conclusion, and it rests on experiments. Every other sentence states
/// something that the record shows.
///
/// @param claim empty unless a cause was tested
/// @param basis the experiments with their counts, or that there were none; empty for a replicated system without an upgrade
/// @param observations what the nodes did with the operations of the evidence, the most telling first
/// @param lead how many faults there were
/// @param faults where they fell and what they destroyed, in the order of time
/// @param logs lines that an application logged at the time of the damage
public record Cause(
        String claim,
        String basis,
        List<String> observations,
        String lead,
        List<String> faults,
        List<String> logs) {
    public static final String HEADING = "What led up to it";

    private static final int MAX_OBSERVATIONS = 3;
    private static final int MAX_LOG_LINES = 3;
    private static final int MAX_LOG_LINE = 160;

    static Cause of(RunData run, ChosenViolation violation, RequestReport requests) {
        RequestTrail trail = requests.trail();
        Damage damage = trail.damage();
        List<Timeline.Strike> strikes = strikesBefore(run, violation, trail);
        boolean isMinimal = violation.needsEachFault(run.triage());
        boolean isNarrowed = damage.isComplete() && !isMinimal;
        List<Timeline.Strike> candidates =
                isNarrowed
                        ? strikes.stream().filter(strike -> damage.distanceTo(strike) == 0).toList()
                        : strikes;
        PowerFailures power = new PowerFailures(run);
        LogDamage logDamage = new LogDamage(run, violation);
        ListedFaults chosen =
                !requests.hasReplicas() || isNarrowed
                        ? ListedFaults.nearDamage(run, violation, damage, candidates)
                        : ListedFaults.atNodes(run, violation, candidates);
        List<String> faults =
                chosen.shown().stream()
                        .map(strike ->
                                Printable.line(
                                        "At %s %s.%s%s%s%s"
                                                .formatted(
                                                        at(strike.fromNanos()),
                                                        strike.inWords(),
                                                        run.isApplication()
                                                                ? FaultWords.outage(strike)
                                                                : FaultWords.doubt(strike),
                                                        logDamage.describeRemoval(strike),
                                                        power.losses(strike),
                                                        describeExam(run, strike))))
                        .toList();
        return new Cause(
                trail.proof()
                        .flatMap(Proof::claim)
                        .or(() -> trail.serialEpisode().map(SerialEpisode::claim))
                        .map(Printable::line)
                        .orElse(""),
                basis(run, trail),
                observations(run, violation, requests),
                trail.serialEpisode().isPresent()
                        ? leadOfEpisode(strikes)
                        : candidates.size() < strikes.size()
                                ? leadOfDamage(candidates.size(), strikes.size())
                                : lead(run, violation, strikes.size(), chosen.remark()),
                faults,
                logs(run, damage));
    }

    /// A lack of progress began with its first failure. Later faults are left out, unless they may be needed.
    private static List<Timeline.Strike> strikesBefore(
            RunData run, ChosenViolation violation, RequestTrail trail) {
        if (trail.serialEpisode().isPresent()) {
            return trail.serialEpisode().get().strikes();
        }
        long damagedNanos = violation.damagedNanos(run);
        List<Timeline.Strike> strikes =
                run.timeline.struck().stream()
                        .filter(strike -> strike.fromNanos() <= damagedNanos)
                        .toList();
        return trail.failureStreak()
                .map(streak ->
                        strikes.stream()
                                .filter(strike -> streak.follows(trail.traffic(), strike))
                                .toList())
                .filter(earlier -> !earlier.isEmpty() && !run.triage().minimal())
                .orElse(strikes);
    }

    private static String basis(RunData run, RequestTrail trail) {
        return trail.proof()
                .map(Proof::basis)
                .or(() -> trail.serialEpisode().map(SerialEpisode::basis))
                .or(() -> run.versionsAlone().map(VersionsAlone::sentence))
                .orElse(
                        run.isApplication()
                                ? "No cause was tested. What follows is only what the record shows."
                                : "");
    }

    private static List<String> observations(
            RunData run, ChosenViolation violation, RequestReport requests) {
        RequestTrail trail = requests.trail();
        LastCalls last = new LastCalls(trail);
        Optional<Silence> silence = last.silence();
        // Who was last would only distract from a tested cause, or from a worker that has stopped.
        boolean isKnown =
                trail.isRace()
                        || trail.proof()
                                .filter(proof -> proof.hasWindow() || proof.operations.size() > 1)
                                .isPresent()
                        || silence.isPresent();
        Stream<Optional<String>> ofNodes =
                Stream.of(
                        SharedVoters.of(run, violation).flatMap(SharedVoters::describe),
                        DecidingVoters.of(run, violation).map(DecidingVoters::describe),
                        new PowerFailures(run).unsyncedWrite(violation),
                        run.isApplication()
                                ? Optional.empty()
                                : new LocalAnswers(run).sentence(violation),
                        silence.map(Silence::sentence),
                        isKnown || requests.lanes().isEmpty()
                                ? Optional.empty()
                                : last.lastTouch());
        return Stream.of(
                        requests.conflictsInWords().stream(),
                        trail.damage().remarks().stream(),
                        ofNodes.flatMap(Optional::stream))
                .flatMap(sentences -> sentences)
                .limit(MAX_OBSERVATIONS)
                .map(Printable::line)
                .toList();
    }

    private static List<String> logs(RunData run, Damage damage) {
        if (!run.isApplication() || damage.isEmpty()) {
            return List.of();
        }
        LongSummaryStatistics times = damage.times();
        // A service that went silent has often logged why a little later.
        long untilNanos =
                damage.operations().stream().mapToLong(run::endOf).reduce(times.getMax(), Math::max)
                        + (damage.operations().isEmpty() ? Silence.MIN_NANOS : 0);
        List<RecordedLogs.Line> meanwhile =
                run.logLines().lines().stream()
                        .filter(line ->
                                line.atNanos() >= times.getMin() && line.atNanos() <= untilNanos)
                        .toList();
        return RelevantLogLines.about(meanwhile, damage.operations()).stream()
                .limit(MAX_LOG_LINES)
                .map(line ->
                        Printable.line(
                                line.node() + ": " + Descriptions.cut(line.text(), MAX_LOG_LINE)))
                .toList();
    }

    /// Only the shrinker can tell that a fault is needed, or that none is.
    ///
    /// @param earlier the number of faults that began before the violation
    private static String lead(RunData run, ChosenViolation violation, int earlier, String end) {
        int injected = run.timeline.struck().size();
        boolean isTested = violation.needsEachFault(run.triage()) && earlier == injected;
        if (earlier == 0) {
            String network =
                    run.facts().orElseThrow().cluster().equals("sim")
                            ? " The simulated network delays messages even without one."
                            : "";
            if (injected > 0) {
                return "No fault came before the violation, which showed at %s.%s"
                        .formatted(at(violation.damagedNanos(run)), network);
            }
            return (isTested ? "No fault is needed." : "No fault was injected.") + network;
        }
        String faults = Plural.of(earlier, "fault");

        if (isTested) {
            return "The shrunk plan needs " + faults + end;
        }
        return violation.hasMoment
                ? faults + " came before the violation" + end
                : "The check names no time, and the run had " + faults + end;
    }

    private static String leadOfEpisode(List<Timeline.Strike> strikes) {
        return strikes.isEmpty()
                ? "No fault was injected during the failing request."
                : "1 fault was injected during the failing request:";
    }

    private static String leadOfDamage(int inForce, int all) {
        String faults = "Of the run's " + Plural.of(all, "fault") + ", ";
        if (inForce == 0) {
            return faults + "none was in force during these calls.";
        }
        return faults
                + inForce
                + (inForce == 1 ? " was" : " were")
                + " in force during these calls"
                + (inForce > ListedFaults.MAX_NEAR_DAMAGE ? ", such as:" : ":");
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        Stream.of(claim, basis).filter(line -> !line.isEmpty()).forEach(lines::add);
        lines.addAll(observations);
        lines.add(lead);
        faults.forEach(fault -> lines.add("  " + fault));
        return lines;
    }

    private static String describeExam(RunData run, Timeline.Strike strike) {
        return ExamBegan.in(run.history())
                .filter(exam -> exam.timeNanos() <= strike.fromNanos())
                .map(exam ->
                        " That was for the exam, in which %s should lead.".formatted(exam.node()))
                .orElse("");
    }
}
