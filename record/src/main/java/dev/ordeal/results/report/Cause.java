package dev.ordeal.results.report;

import static dev.ordeal.results.report.Descriptions.at;
import static dev.ordeal.results.report.Descriptions.plural;
import static dev.ordeal.results.report.Descriptions.span;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.RunFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What it took to bring a violation about. Each sentence states something that the record shows; the conclusion is left to the reader.
///
/// @param lead how many faults it took
/// @param faults where they fell and what they destroyed, in the order of time
/// @param observations what the nodes did with the operations of the evidence, the most telling first
record Cause(String lead, List<String> faults, List<String> observations) {
    private static final int MAX_FAULTS = 3;
    private static final int MAX_OBSERVATIONS = 3;

    static Cause of(RunFacts facts, ReportedRun run, FirstViolation violation) {
        List<Timeline.Strike> strikes =
                run.timeline.strikes().stream()
                        .filter(strike ->
                                strike.skipped() == null && strike.fromNanos() <= violation.atNanos)
                        .toList();
        PowerFailures power = new PowerFailures(run);
        List<String> faults =
                strikes.reversed().stream()
                        .sorted(Comparator.comparing(strike -> !meets(strike, run, violation)))
                        .limit(MAX_FAULTS)
                        .sorted(Comparator.comparingLong(Timeline.Strike::fromNanos))
                        .map(strike -> Printable.line(sentence(strike) + power.losses(strike)))
                        .toList();
        CallPatterns calls = new CallPatterns(run, violation);
        List<String> observations =
                Stream.of(
                                power.unsyncedWrite(violation),
                                run.requestLanes()
                                        .flatMap(RequestLanes::race)
                                        .map(race -> race.endsWith(".") ? race : race + "."),
                                calls.interrupted(strikes),
                                calls.waitsForever(strikes),
                                calls.reusedConnection()
                                        .or(() -> new LocalAnswers(run).sentence(violation)),
                                calls.repeated(strikes).or(() -> calls.interruptedJob(strikes)),
                                calls.overtaken())
                        .flatMap(Optional::stream)
                        .limit(MAX_OBSERVATIONS)
                        .map(Printable::line)
                        .toList();
        return new Cause(lead(facts, run, strikes.size()), faults, observations);
    }

    private static boolean meets(
            Timeline.Strike strike, ReportedRun run, FirstViolation violation) {
        return violation.operations.stream()
                .anyMatch(operation ->
                        strike.fromNanos() <= run.history().lastNanos(operation.index())
                                && strike.toNanos() >= operation.invokedNanos());
    }

    /// Only the shrinker can tell that a fault is needed.
    private static String lead(RunFacts facts, ReportedRun run, int strikes) {
        if (strikes == 0) {
            return facts.cluster().equals("sim")
                    ? "No fault is needed beyond the conditions of the simulated network."
                    : "No fault is needed.";
        }
        String faults = plural(strikes, "fault");
        String lead =
                run.triage().minimal()
                        ? "The shrunk plan needs " + faults
                        : faults + " came before the violation";
        return lead + (strikes > MAX_FAULTS ? "; these are nearest to the evidence:" : ":");
    }

    private static String sentence(Timeline.Strike strike) {
        String lasted = span(strike.toNanos() - strike.fromNanos());
        String event =
                switch (strike.kind()) {
                    case "power", "kill", "stop" -> strike.where() + " " + strike.ending();
                    case "pause" ->
                            strike.where()
                                    + (strike.nodes().size() > 1 ? " were" : " was")
                                    + " paused for "
                                    + lasted;
                    case "partition" ->
                            "the network was partitioned for %s (%s)"
                                    .formatted(lasted, strike.where());
                    default ->
                            "the fault \"%s\" began, for %s%s"
                                    .formatted(
                                            strike.fault().replace(strike.trigger(), "").strip(),
                                            lasted,
                                            strike.where().isEmpty()
                                                    ? ""
                                                    : " (" + strike.where() + ")");
                };
        String trigger =
                strike.trigger().isEmpty()
                        ? ""
                        : ", " + strike.trigger().replaceFirst(" <\\d+\"$", "\"");
        return "At %s %s%s.".formatted(at(strike.fromNanos()), event, trigger);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(observations);
        lines.add(lead);
        faults.forEach(fault -> lines.add("  " + fault));
        return lines;
    }
}
