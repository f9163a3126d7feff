package dev.ordeal.descriptions.compose;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.io.NotTextException;
import dev.ordeal.checker.io.TextFiles;
import dev.ordeal.nemesis.system.DescriptionFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads `.env` and the files of `env_file`.
final class EnvFile {
    private static final Pattern ENTRY =
            Pattern.compile(
"""
(?xs) \\s+ | \\#[^\\n]*
| (?:export\\h+)? (?<name>[\\w.-]+) \\h* (?: (?=\\n|$) | [=:]
(?: \\h* '(?<single>[^']*)' | \\h* "(?<double>(?:[^"\\\\]++|\\\\.)*+)" | (?<plain>[^\\n]*) ) )
""");

    private EnvFile() {}

    /// @param outer the variables that its values may use, beside its own earlier ones
    /// @throws IllegalArgumentException with a message for the user, which quotes no value
    static Map<String, String> read(Path file, Function<String, @Nullable String> outer) {
        String text = text(file);
        Map<String, String> variables = new LinkedHashMap<>();
        Interpolation interpolation =
                new Interpolation(
                        name -> Optional.ofNullable(outer.apply(name)).orElse(variables.get(name)));
        Matcher entry = ENTRY.matcher(text);
        for (int at = 0; at < text.length(); at = entry.end()) {
            if (!entry.region(at, text.length()).lookingAt()) {
                throw new IllegalArgumentException(
                        "line %s of %s is not NAME=value"
                                .formatted(text.substring(0, at + 1).lines().count(), file));
            }
            String name = entry.group("name");
            String value = name == null ? null : value(entry, interpolation);
            if (value != null) {
                variables.put(name, value);
            }
        }
        return variables;
    }

    /// For `format: raw`, where quotes and dollar signs are ordinary characters.
    static Map<String, String> readRaw(Path file) {
        Map<String, String> variables = new LinkedHashMap<>();
        text(file)
                .lines()
                .map(line -> line.stripLeading().split("=", 2))
                .filter(parts -> parts.length == 2 && !parts[0].startsWith("#"))
                .forEach(parts -> variables.put(parts[0], parts[1]));
        return variables;
    }

    private static @Nullable String value(Matcher entry, Interpolation interpolation) {
        if (entry.group("single") != null) {
            return entry.group("single");
        }
        if (entry.group("double") != null) {
            return interpolation.fill(unescaped(entry.group("double")));
        }
        String plain = entry.group("plain");
        return plain == null
                ? interpolation.variables().apply(entry.group("name"))
                : interpolation.fill(plain.replaceFirst("\\h#.*", "").strip());
    }

    private static String unescaped(String quoted) {
        return Pattern.compile("\\\\[nrt\"\\\\$]")
                .matcher(quoted)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(
                                escape.group().endsWith("$")
                                        ? "$$"
                                        : escape.group().translateEscapes()));
    }

    private static String text(Path file) {
        try {
            return TextFiles.decode(DescriptionFiles.read(file)).lines().collect(joining("\n"));
        } catch (NotTextException e) {
            throw new IllegalArgumentException(
                    "line %s of %s %s".formatted(e.line(), file, e.getMessage()), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    Files.exists(file) ? file + " cannot be read" : "there is no file " + file, e);
        }
    }
}
