package dev.ordeal.checker.history;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;

/// Makes equal numbers equal objects: a `Long` if it is whole and fits, or a `BigDecimal` without trailing zeros. Nothing is rounded.
public final class Numbers {
    /// The number of digits of the longest `long`.
    private static final int LONG_DIGITS = 19;

    private Numbers() {}

    /// The same number in that form; an infinite `Double` or NaN is unchanged.
    public static Number exact(Number number) {
        return switch (number) {
            case Long whole -> whole;
            case Integer whole -> (Long) (long) whole;
            case Short whole -> (Long) (long) whole;
            case Byte whole -> (Long) (long) whole;
            case BigInteger whole -> exact(new BigDecimal(whole));
            case BigDecimal decimal -> exact(decimal);
            default -> {
                double value = number.doubleValue();
                // The shortest decimal that is read as this number, as it would be printed.
                yield Double.isFinite(value) ? exact(new BigDecimal(number.toString())) : value;
            }
        };
    }

    private static Number exact(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        // The digits before the point, counted without writing them: 1e999999 has a million.
        boolean small = (long) shortest.precision() - shortest.scale() <= LONG_DIGITS;
        if (shortest.scale() <= 0 && small) {
            BigInteger whole = shortest.toBigInteger();
            if (whole.bitLength() < Long.SIZE) {
                return whole.longValue();
            }
        }
        return shortest;
    }

    /// The number in a text, in that form; empty if there is none, or if its exponent has more than nine digits.
    public static Optional<Number> parse(String text) {
        try {
            return Optional.of(exact(new BigDecimal(text)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    public static int compare(Number a, Number b) {
        return exact(a) instanceof Long x && exact(b) instanceof Long y
                ? x.compareTo(y)
                : decimal(a).compareTo(decimal(b));
    }

    private static BigDecimal decimal(Number number) {
        return switch (exact(number)) {
            case Long whole -> BigDecimal.valueOf(whole);
            case BigDecimal decimal -> decimal;
            default -> throw new IllegalArgumentException(number + " cannot be compared");
        };
    }
}
