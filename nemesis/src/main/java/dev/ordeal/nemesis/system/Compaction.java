package dev.ordeal.nemesis.system;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Recognizes what has to do with the compaction of a system's log: the settings and chores that cause it, and the log lines of a node
/// that needs a snapshot because of it.
public final class Compaction {
    /// The names of options, settings and chores that may decide when a log is compacted.
    public static final Pattern NAMES =
            Pattern.compile("(?i)snap|compact|trailing|truncat|retain|retention|checkpoint");

    /// What common libraries log. A restarted node also "loads" or "restores" its own snapshot, so those words are missing.
    private static final Pattern USUAL_LINES =
            Pattern.compile(
                    "(?i)\\b(install(s|ed|ing)?|receiv(es|ed|ing)|sen(ds|t|ding)) ((an?|the|remote|incoming|database|merged) )*snapshot|\\bfull (re)?sync");

    private Compaction() {}

    /// Returns the pattern of the log lines that show the transfer of a snapshot.
    ///
    /// @param transferLines the system's own [rules][Explorable#transferLines]; empty: the usual words count
    public static Pattern compileTransferPattern(List<String> transferLines) {
        return transferLines.isEmpty() ? USUAL_LINES : LogRules.anyOf(transferLines);
    }

    /// Tells the user which option, chore or setting would make the system compact its log within so many writes of a run.
    public static String adviseForRun(TestedSystem system, int writes) {
        Explorable explorable = Explorable.of(system);
        String addSetting =
                "if it has snapshots, add a setting or chore that compacts its log within %s writes"
                        .formatted(writes);
        return findName(system.options().stream().map(SystemOption::name).toList())
                .map(option -> "add --%s %s".formatted(option, writes / 5))
                .or(() ->
                        findName(List.copyOf(explorable.settings().keySet()))
                                .map(setting ->
                                        "use a small %s: a run takes the first value of that setting, and ordeal explore all"
                                                .formatted(setting)))
                .or(() ->
                        findName(explorable.chores())
                                .map(
                                        "the chore %s must be among --faults, and drop the entries that it covers"
                                                ::formatted))
                .orElse(
                        explorable.transferLines().isEmpty()
                                ? addSetting + ", and " + nameTransferLines(system)
                                : addSetting);
    }

    /// Tells the user what would make the system transfer a snapshot in a search, which has already tried all settings and chores.
    public static String adviseForSearch(TestedSystem system) {
        Explorable explorable = Explorable.of(system);
        boolean isInJava = system instanceof DescribedInJava;
        String addSetting =
                isInJava
                        ? "give the TestServer a setting that compacts the log early, as in  setting(\"SNAPSHOT_ENTRIES\", 10000, 20),  or a chore(…) that takes a snapshot"
                        : "add a setting that compacts the log early, as in  settings: {SNAPSHOT_ENTRIES: [10000, 20]},  or a chore that takes a snapshot";
        String advice =
                findName(List.copyOf(explorable.settings().keySet()))
                        .map(
                                "give the setting %s a smaller value, and add one for the entries that a log keeps after a snapshot"
                                        ::formatted)
                        .or(() ->
                                findName(explorable.chores())
                                        .map(
                                                "let the chore %s drop the entries that a snapshot covers, or add a setting for that"
                                                        ::formatted))
                        .orElse(addSetting);
        return "%s. If there were some, name their line %s %s"
                .formatted(advice, isInJava ? "with" : "under", nameTransferLines(system));
    }

    /// Returns the key or method with which the user names the log line of a snapshot's transfer.
    private static String nameTransferLines(TestedSystem system) {
        return system instanceof DescribedInJava ? "snapshotLines(…)" : "log.transfers";
    }

    /// Prefers a name with `snap`, because a store may also compact its old revisions, which sends no snapshot.
    private static Optional<String> findName(List<String> names) {
        return names.stream()
                .filter(NAMES.asPredicate())
                .min(Comparator.comparing(name -> !name.toLowerCase(Locale.ROOT).contains("snap")));
    }
}
