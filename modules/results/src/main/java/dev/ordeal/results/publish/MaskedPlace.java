package dev.ordeal.results.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// A place where a page has masked a secret. For a record that does not list its secrets, these places are all that is known of them.
///
/// @param before the last characters before the mask, on its line
/// @param after the first characters after it
public record MaskedPlace(String before, String after) {
    private static final int CONTEXT = 12;

    /// Three stars. A longer row is a program's own decoration.
    static final Pattern MASK =
            Pattern.compile("(?<!\\*)" + Pattern.quote(Secrets.MASK) + "(?!\\*)");

    /// Finds the places in the stored report of a run, or else in its JUnit XML. Empty if it has neither in a readable form.
    public static Optional<Set<MaskedPlace>> readFrom(RunDirectory run) {
        for (Path page : List.of(run.report(), run.junit())) {
            try {
                return Optional.of(findIn(new String(Files.readAllBytes(page), UTF_8)));
            } catch (IOException
                    | UncheckedIOException
                    | IllegalArgumentException missingOrDamaged) {
                // Try the next file.
            }
        }
        return Optional.empty();
    }

    /// Adds to [Secrets#KNOWN] the values that these unmasked texts have where the stored page of a run has a mask.
    public static void registerValuesIn(List<String> texts, RunDirectory run) {
        for (MaskedPlace place : readFrom(run).orElse(Set.of())) {
            texts.forEach(text -> place.findValuesIn(text).forEach(Secrets.KNOWN::add));
        }
    }

    /// Finds the places in a page.
    public static Set<MaskedPlace> findIn(String markup) {
        Set<MaskedPlace> places = new LinkedHashSet<>();
        MaskedFiles.forEachText(
                markup,
                text -> {
                    if (text.contains(Secrets.MASK)) {
                        text.lines().forEach(line -> addPlaces(line, places));
                    }
                });
        return places;
    }

    private static void addPlaces(String line, Set<MaskedPlace> places) {
        String[] parts = MASK.split(line, -1);
        for (int i = 1; i < parts.length; i++) {
            String before = parts[i - 1];
            places.add(
                    new MaskedPlace(
                            before.substring(Math.max(0, before.length() - CONTEXT)),
                            parts[i].substring(0, Math.min(CONTEXT, parts[i].length()))));
        }
    }

    /// Whether a page has this place, masked or not. The text that precedes the mask identifies it.
    public boolean occursIn(String markup) {
        List<String> texts = new ArrayList<>();
        MaskedFiles.forEachText(markup, texts::add);
        return texts.stream().anyMatch(text -> text.contains(before));
    }

    /// Recovers the masked values from an unmasked text: what stands there between [#before] and [#after]. Returns none if `before` is
    /// so short that it would match by chance.
    public List<String> findValuesIn(String text) {
        if (before.strip().length() < CONTEXT / 3) {
            return List.of();
        }
        String value = after.isEmpty() ? "([^\\s\"]+)" : "(.{1,200}?)" + Pattern.quote(after);
        return Pattern.compile(Pattern.quote(before) + value)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
