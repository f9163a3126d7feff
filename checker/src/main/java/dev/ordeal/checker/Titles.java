package dev.ordeal.checker;

import dev.ordeal.checker.nodes.RepeatedAnswers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// Says what went wrong when a rule is broken. The name of a rule says what should hold, and never changes, because bug ids contain it.
public final class Titles {
    private static final Map<String, String> BY_RULE = new HashMap<>();

    static {
        read("titles/records.txt");
        // This file comes with the observers of our Raft service, in their jar.
        read("titles/observers.txt");
    }

    private Titles() {}

    /// The title of a violation, such as `an acknowledged write was lost`.
    ///
    /// @param symptom the broken rule, or an anomaly such as `stale read`, which is its own title
    public static String of(String check, String symptom) {
        boolean namesRules =
                CheckRole.ofBuiltIn(check) == CheckRole.INTERNAL
                        || check.equals(RepeatedAnswers.NAME);
        return namesRules && !symptom.isEmpty()
                ? BY_RULE.getOrDefault(symptom, "the rule \"" + symptom + "\" was broken")
                : symptom;
    }

    private static void read(String resource) {
        try (InputStream file = Titles.class.getResourceAsStream(resource)) {
            if (file != null) {
                new String(file.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.split(" = ", 2))
                        .filter(parts -> parts.length == 2)
                        .forEach(parts -> BY_RULE.put(parts[0], parts[1]));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
