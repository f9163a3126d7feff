package dev.ordeal.search.regression;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.workloads.plan.Scenario;

/// Keeps passwords and tokens out of a regression file. They can only get there through what programs print: a crash message, or a log line
/// for which a strike waits.
final class MaskedRegression {
    private MaskedRegression() {}

    static BugId masked(BugId bug) {
        return bug.withSymptom(Secrets.KNOWN.masked(bug.symptom()));
    }

    /// These parts of a plan do not work if they are masked.
    static void requireNoneIn(Scenario plan) {
        for (Strike strike : plan.strikes()) {
            if (strike.trigger() != null
                    && strike.trigger().event().startsWith("log ")
                    && hasSecret(strike.trigger().event())) {
                throw new IllegalArgumentException(
                        "strike "
                                + strike.id()
                                + " waits for a log line that contains a password or token: stop logging it, and find the bug again");
            }
        }
        if (plan.rules().judging().allowedFailures().stream()
                .anyMatch(MaskedRegression::hasSecret)) {
            throw new IllegalArgumentException(
                    "an --allow pattern contains a password or token: shorten it under allowedFailures in the run's plan.json, and replay that plan");
        }
    }

    private static boolean hasSecret(String text) {
        return !Secrets.KNOWN.masked(text).equals(text);
    }
}
