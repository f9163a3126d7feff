package dev.ordeal.results.record;

import static dev.ordeal.results.record.KnownValues.MIN_DISTINCTIVE;
import static dev.ordeal.results.record.KnownValues.MIN_UNMISTAKABLE;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What is left of a secret in a log line after Ordeal has taken the numbers out of that line, to recognize it in other runs. Of
/// `open-s3same-now`, an event has `open now`, the kind of a failure has `open-sNsame-now`, and the symptom of a bug has `open-N-now`.
///
/// A short remnant, such as `admin` of `admin-42`, does not count: it gives little away, and would be masked in unrelated texts.
final class SecretRemnants {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{Nd}]+");

    /// As in `Shapes.ofLine`.
    private static final Pattern DROPPED_FROM_EVENT = Pattern.compile(".|.*\\d.*|\\p{XDigit}{4,}");

    /// As in `NodeFailures`.
    private static final Pattern REPLACED_IN_KIND = Pattern.compile("0x\\p{XDigit}+|\\d+");

    /// As in `Symptoms.withoutNumbers`, which gets a message or a kind.
    private static final Pattern REPLACED_IN_SYMPTOM =
            Pattern.compile("\\b[a-fN]*N[a-fN]*\\b|\\b\\w*\\d\\w*");

    private SecretRemnants() {}

    static Stream<String> of(String secret) {
        String inKind = REPLACED_IN_KIND.matcher(secret).replaceAll("N");
        Stream<String> inSymptoms =
                Stream.of(secret, inKind)
                        .map(text -> REPLACED_IN_SYMPTOM.matcher(text).replaceAll("N"));
        return Stream.concat(
                Stream.concat(Stream.of(inKind), inSymptoms)
                        .filter(SecretRemnants::hasEnoughLetters),
                inEvent(secret));
    }

    private static boolean hasEnoughLetters(String remnant) {
        return remnant.chars().filter(next -> next != 'N' && Character.isLetter(next)).count()
                >= MIN_DISTINCTIVE;
    }

    private static Stream<String> inEvent(String secret) {
        List<String> words = WORD.matcher(secret).results().map(MatchResult::group).toList();
        List<String> kept =
                words.stream().filter(DROPPED_FROM_EVENT.asMatchPredicate().negate()).toList();
        String remnant = String.join(" ", kept);
        boolean hasAllWords = words.size() > 1 && kept.equals(words);
        return hasAllWords || remnant.length() >= MIN_UNMISTAKABLE
                ? Stream.of(remnant)
                : Stream.empty();
    }
}
