package dev.ordeal.search.triage.migration;

import dev.ordeal.nemesis.cluster.logs.RuntimeMessages;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.Scenario;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Lets a retest find a bug whose symptom is a logged line with the level FATAL, or with a built-in pattern inside its message.
/// Earlier releases took any such line for a failure, and today it alone is none.
public final class ExpectedLogLine {
    private static final String LOGGED = "a node reported a failure: ";

    /// Matches the placeholders in a bug's symptom: for a control character, a number, a date, a tab, truncated text or a secret.
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\\\u\\w*|N|…| {2,}|" + Pattern.quote(Secrets.MASK));

    private ExpectedLogLine() {}

    /// Returns a plan in which the log line that this symptom quotes counts as a failure. Any other symptom leaves the plan as it is.
    public static Scenario addTo(Scenario plan, String symptom) {
        if (!symptom.startsWith(LOGGED)
                || !LogRules.anyOf(LogRules.USUAL.failures()).matcher(symptom).find()
                || RuntimeMessages.beginsWithFailure(symptom.substring(LOGGED.length()))) {
            return plan;
        }
        String line =
                PLACEHOLDER
                        .splitAsStream(symptom.substring(LOGGED.length()))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*?", "/", "/"));
        RunRules rules = plan.rules();
        return plan.withRules(rules.with(rules.judging().keepingLogLine(line)));
    }
}
