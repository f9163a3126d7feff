package dev.ordeal.nemesis.system;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// An option of `ordeal run` that a system brings. It is also a key of suites.
///
/// @param name without dashes in front: `snapshot-entries`
/// @param usual the value if none is chosen
/// @param words the values that it takes; empty: whole numbers from 1 on
/// @param description a sentence for the help, which names the system
public record SystemOption(String name, String usual, List<String> words, String description) {
    public SystemOption {
        words = List.copyOf(words);
    }

    public static SystemOption number(String name, int usual, String description) {
        return new SystemOption(name, Integer.toString(usual), List.of(), description);
    }

    /// An option that takes one of these words. The first is the usual one.
    public static SystemOption oneOf(String name, List<String> words, String description) {
        return new SystemOption(name, words.getFirst(), words, description);
    }

    /// The values of these options by their names: the chosen ones, or else the usual ones.
    public static Map<String, String> values(
            Collection<SystemOption> options, Map<String, String> chosen) {
        Map<String, String> values = new TreeMap<>();
        for (SystemOption option : options) {
            values.put(option.name, chosen.getOrDefault(option.name, option.usual));
        }
        return values;
    }
}
