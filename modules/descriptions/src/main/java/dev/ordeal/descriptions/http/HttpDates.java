package dev.ordeal.descriptions.http;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the dates in headers and cookies with the tolerant algorithm of RFC 6265 §5.1.1, which covers the three formats of HTTP too.
final class HttpDates {
    private static final List<String> MONTHS =
            List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" ", -1));

    private static final Pattern DELIMITERS = Pattern.compile("[^0-9a-z:]+");
    private static final Pattern TIME = Pattern.compile("(\\d\\d?):(\\d\\d?):(\\d\\d?)(?!\\d)");
    private static final Pattern DAY = Pattern.compile("(\\d\\d?)(?!\\d)");
    private static final Pattern MONTH = Pattern.compile("(" + String.join("|", MONTHS) + ")");
    private static final Pattern YEAR = Pattern.compile("(\\d{2,4})(?!\\d)");

    private HttpDates() {}

    /// Empty if the text is no date. Every date is in UTC, whatever zone it names.
    static Optional<Instant> parse(String text) {
        List<String> tokens =
                new ArrayList<>(List.of(DELIMITERS.split(text.toLowerCase(Locale.ROOT), -1)));
        try {
            Matcher time = take(TIME, tokens);
            int day = Integer.parseInt(take(DAY, tokens).group(1));
            int month = MONTHS.indexOf(take(MONTH, tokens).group(1)) + 1;
            int year = addCentury(Integer.parseInt(take(YEAR, tokens).group(1)));
            return Optional.of(
                    LocalDateTime.of(
                                    year,
                                    month,
                                    day,
                                    Integer.parseInt(time.group(1)),
                                    Integer.parseInt(time.group(2)),
                                    Integer.parseInt(time.group(3)))
                            .toInstant(ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /// Removes the first token that begins with this field, and returns its match.
    private static Matcher take(Pattern field, List<String> tokens) {
        for (int i = 0; i < tokens.size(); i++) {
            Matcher match = field.matcher(tokens.get(i));
            if (match.lookingAt()) {
                tokens.remove(i);
                return match;
            }
        }
        throw new DateTimeException("no token matches " + field);
    }

    private static int addCentury(int year) {
        if (year >= 100) {
            return year;
        }
        return year + (year < 70 ? 2000 : 1900);
    }
}
