package dev.ordeal.search.triage;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.cluster.ExitWords;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Names what a violated check has found, for a [BugId]: the site of a failure, or else the anomaly, or else the broken rule.
/// Users store ids, so a name that changes needs an alias in `BugIdMigration`.
public final class Symptoms {
    private static final Pattern NUMBER = Pattern.compile("\\b[a-fN]*N[a-fN]*\\b|\\w*\\d\\w*");

    /// The words in a timestamp such as `Fri N Jan N`, whose numbers are already replaced.
    private static final Pattern DAY_OR_MONTH =
            Pattern.compile(
                    "\\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
                            + "(?=[ ,/-]+([A-Z][a-z]{2} +)?N\\b)");

    /// The same crash has other remarks at another time, and none on real processes.
    private static final Pattern SIMULATION_REMARKS =
            Pattern.compile(Pattern.quote(ExitWords.BEFORE_REMARKS) + ".*");

    /// V8 has many messages for JSON that does not parse. Which one a damaged file gives depends on where it was torn.
    private static final Pattern INVALID_JSON =
            Pattern.compile(
                    "\\b(Unexpected|Unterminated|Bad|Expected|No number|Exponent)\\b.*"
                            + "(JSON at position|is not valid JSON|end of JSON input).*");

    /// Which of these a call gets depends on the moment at which its peer went away.
    private static final Pattern LOST_CONNECTION =
            Pattern.compile(
                    "BrokenPipeError|Connection(Reset|Refused|Aborted)Error|java\\.net\\.(Socket|Connect)Exception"
                            + "|(Error |Errno::)E(PIPE|CONNRESET|CONNREFUSED|CONNABORTED)");

    private Symptoms() {}

    /// At least one, and first that of the finding's sentence.
    static Stream<String> of(Finding finding) {
        List<String> ofEvidence =
                evidence(finding).stream().map(piece -> of(finding.check(), piece)).toList();
        if (!ofEvidence.isEmpty() && !ofEvidence.getFirst().isEmpty()) {
            return ofEvidence.stream().distinct();
        }
        List<String> rules = rules(finding);
        return (rules.isEmpty()
                        ? Stream.concat(Stream.of(""), ofEvidence.stream())
                        : rules.stream())
                .distinct();
    }

    static String of(String check, Evidence evidence) {
        FailureSite site = evidence.site();
        return site == null ? ofKind(check, evidence.kind()) : of(site);
    }

    public static String of(FailureSite site) {
        String error =
                LOST_CONNECTION.matcher(site.error()).matches() ? "connection error" : site.error();
        String message = INVALID_JSON.matcher(site.message()).replaceFirst("invalid JSON");
        return Printable.line(
                new FailureSite(site.service(), error, site.frame(), withoutNumbers(message))
                        .inWords());
    }

    /// A refused compare-and-set only reads, so a wrong refusal is the same anomaly as a stale read. The digits in the name of an anomaly
    /// stay: G1a is not G2.
    public static String ofKind(String check, String kind) {
        if (isOfNodes(check)) {
            return withoutNumbers(SIMULATION_REMARKS.matcher(kind).replaceFirst(""));
        }
        return check.equals("linearizable register") && kind.equals("wrong refusal")
                ? "stale read"
                : kind;
    }

    public static boolean isOfNodes(String check) {
        return CheckRole.ofBuiltIn(check) == CheckRole.NODES;
    }

    public static List<Evidence> evidence(Finding finding) {
        return finding.verdict() instanceof Verdict.Violated violated
                ? violated.evidence()
                : List.of();
    }

    public static List<String> rules(Finding finding) {
        return finding.rules().stream().map(Rule::name).toList();
    }

    /// Replaces numbers, dates, addresses and node names, which differ between two runs with the same cause.
    public static String withoutNumbers(String message) {
        return DAY_OR_MONTH.matcher(NUMBER.matcher(message).replaceAll("N")).replaceAll("N");
    }
}
