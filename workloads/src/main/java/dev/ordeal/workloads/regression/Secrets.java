package dev.ordeal.workloads.regression;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.triage.BugId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps passwords and tokens out of a regression file. They can only get there through what programs print: a crash message, or a log line
/// for which a strike waits.
final class Secrets {
    private static final String MASK = "***";
    private static final String NAME =
            "(?i:pass(?:word|wd|phrase)?|_pwd|secret|token|credentials?|[_-]key|apikey|_auth)";
    private static final Pattern VARIABLE = Pattern.compile(NAME + "(?:_|$)");

    /// The password in a URL, or a value after a name such as `password=`. Group 1 is the text before it.
    private static final Pattern LABELLED =
            Pattern.compile(
                    "(://[^\\s:/@]*:(?=[^\\s@]+@)|"
                            + NAME
                            + "(?:=|\":\\s?)|(?i:password: |bearer ))\\S+");

    /// A shorter value would match ordinary words.
    private static final int MIN_LENGTH = 6;

    private final List<String> values;

    Secrets(Stream<Map.Entry<String, String>> variables) {
        values =
                variables
                        .filter(variable -> VARIABLE.matcher(variable.getKey()).find())
                        .map(Map.Entry::getValue)
                        // Crash messages and events have their numbers replaced.
                        .flatMap(value -> Stream.of(value, BugId.withoutNumbers(value)))
                        .filter(value -> value.length() >= MIN_LENGTH)
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
    }

    /// Those in the variables of this process, and of the system's compose file.
    static Secrets of(RunSpec spec) {
        Map<String, String> ofImages =
                Systems.named(spec.system()).map(spec.cluster()::running).orElse(null)
                                instanceof FromImages images
                        ? images.variables()
                        : Map.of();
        return new Secrets(
                Stream.concat(System.getenv().entrySet().stream(), ofImages.entrySet().stream()));
    }

    String masked(String text) {
        for (String value : values) {
            text = text.replace(value, MASK);
        }
        return LABELLED.matcher(text).replaceAll("$1" + MASK);
    }

    BugId masked(BugId bug) {
        return new BugId(bug.system(), bug.check(), masked(bug.symptom()), bug.needs());
    }

    /// Whether a text is the masked one, with any secrets.
    static boolean matches(String masked, String text) {
        return text.matches(
                Stream.of(masked.split(Pattern.quote(MASK), -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".+")));
    }

    /// These parts of a plan do not work if they are masked.
    void requireNoneIn(Scenario plan) {
        for (Strike strike : plan.plan().strikes()) {
            if (strike.trigger() != null
                    && strike.trigger().event().startsWith("log ")
                    && hasSecret(strike.trigger().event())) {
                throw new IllegalArgumentException(
                        "strike "
                                + strike.id()
                                + " waits for a log line that contains a password or token: stop logging it, and find the bug again");
            }
        }
        if (plan.rules().allowedFailures().stream().anyMatch(this::hasSecret)) {
            throw new IllegalArgumentException(
                    "a text of --allow contains a password or token: shorten it under allowedFailures in the run's plan.json, and replay that plan");
        }
    }

    private boolean hasSecret(String text) {
        return !masked(text).equals(text);
    }
}
