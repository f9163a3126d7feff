package dev.ordeal.systems.http;

import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cookie of a `Set-Cookie` header, as RFC 6265 reads it. The JDK's `HttpCookie` knows only some of the forms of dates.
///
/// @param expiry null for a cookie that lasts as long as its session
record Cookie(String name, String value, String path, @Nullable Instant expiry) {
    private static final BigInteger MAX_AGE_SECONDS = BigInteger.valueOf(Integer.MAX_VALUE);

    private static final Pattern DELIMITERS = Pattern.compile("[\\t -/;-@\\[-`{-~]+");
    private static final List<String> MONTHS =
            List.of(
                    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                    "dec");

    /// In the order in which section 5.1.1 tries them.
    private enum DateField {
        TIME("\\d\\d?:\\d\\d?:\\d\\d?(?!\\d)"),
        DAY("\\d\\d?(?!\\d)"),
        MONTH(String.join("|", MONTHS)),
        YEAR("\\d{2,4}(?!\\d)");

        private final Pattern form;

        DateField(String form) {
            this.form = Pattern.compile(form);
        }
    }

    /// Section 5.2. A malformed cookie gives none, and a malformed attribute is ignored.
    ///
    /// @param requested the path of the request
    static Optional<Cookie> parse(String header, String requested, InstantSource clock) {
        List<String> parts = List.of(header.split(";", -1));
        String[] pair = parts.getFirst().split("=", 2);
        if (pair.length < 2
                || pair[0].isBlank()
                || parts.getFirst().chars().anyMatch(Character::isISOControl)) {
            return Optional.empty();
        }
        String path = "";
        Instant byMaxAge = null;
        Instant byExpires = null;
        for (String attribute : parts.subList(1, parts.size())) {
            String[] nameAndValue = attribute.split("=", 2);
            String value = nameAndValue.length < 2 ? "" : nameAndValue[1].strip();
            switch (nameAndValue[0].strip().toLowerCase(Locale.ROOT)) {
                case "path" -> path = value;
                case "max-age" -> byMaxAge = afterSeconds(value, clock).orElse(byMaxAge);
                case "expires" -> byExpires = date(value).orElse(byExpires);
                default -> {}
            }
        }
        if (!path.startsWith("/")) {
            path = requested.substring(0, Math.max(1, requested.lastIndexOf('/')));
        }
        return Optional.of(
                new Cookie(
                        pair[0].strip(),
                        pair[1].strip(),
                        path,
                        byMaxAge == null ? byExpires : byMaxAge));
    }

    private static Optional<Instant> afterSeconds(String seconds, InstantSource clock) {
        if (!seconds.matches("-?\\d+")) {
            return Optional.empty();
        }
        BigInteger age = new BigInteger(seconds).min(MAX_AGE_SECONDS);
        return Optional.of(
                age.signum() > 0 ? clock.instant().plusSeconds(age.longValue()) : Instant.EPOCH);
    }

    /// Section 5.1.1: each token is the first of the missing fields whose form it has.
    static Optional<Instant> date(String text) {
        Map<DateField, String> fields = new EnumMap<>(DateField.class);
        for (String token : DELIMITERS.split(text.toLowerCase(Locale.ROOT), -1)) {
            for (DateField field : DateField.values()) {
                Matcher matcher = field.form.matcher(token);
                if (matcher.lookingAt() && fields.putIfAbsent(field, matcher.group()) == null) {
                    break;
                }
            }
        }
        if (fields.size() < DateField.values().length) {
            return Optional.empty();
        }
        int[] time =
                Stream.of(Objects.requireNonNull(fields.get(DateField.TIME)).split(":", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray();
        int month = MONTHS.indexOf(fields.get(DateField.MONTH)) + 1;
        int year = Integer.parseInt(fields.get(DateField.YEAR));
        if (year < 100) {
            year += year < 70 ? 2000 : 1900;
        }
        try {
            LocalDateTime date =
                    LocalDateTime.of(
                            year,
                            month,
                            Integer.parseInt(fields.get(DateField.DAY)),
                            time[0],
                            time[1],
                            time[2]);
            return year < 1601 ? Optional.empty() : Optional.of(date.toInstant(ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    boolean hasExpired(InstantSource clock) {
        return expiry != null && !clock.instant().isBefore(expiry);
    }

    /// Section 5.1.4.
    boolean isFor(String requested) {
        return requested.equals(path)
                || requested.startsWith(path.endsWith("/") ? path : path + "/");
    }
}
