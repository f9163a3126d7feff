package dev.ordeal.nemesis.fault;

import dev.ordeal.checker.history.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A [Network] fault with the size that the user has given: `network:lossy:5%`, `network:slow:100ms`.
///
/// @param size the share of lost packets in percent, or the delay in milliseconds
public record SizedNetwork(Impairment impairment, int size) implements OwnFault {

    private static final Pattern SHARE = Pattern.compile("(\\d{1,6})%");
    private static final int MAX_DELAY_MILLIS = 10_000;

    /// Reads the words of a fault; empty unless they are a variant of `network` and something that begins like a size.
    ///
    /// @throws IllegalArgumentException if the size does not fit the variant
    static Optional<Fault> parse(List<String> words) {
        if (words.size() != 3
                || !words.getFirst().equals("network")
                || !words.getLast().matches("[\\d.]+(%|[a-zµμ][\\w.]*)?")) {
            return Optional.empty();
        }
        boolean isLossy = words.get(1).equals("lossy");
        if (!isLossy && !List.of("slow", "slow-link").contains(words.get(1))) {
            throw new IllegalArgumentException(
                    "only the variants lossy, slow and slow-link of network take a size, not "
                            + words.get(1));
        }
        long size = isLossy ? parsePercent(words.getLast()) : parseMillis(words.getLast());
        if (size < 1 || size > (isLossy ? 99 : MAX_DELAY_MILLIS)) {
            throw new IllegalArgumentException(
                    "network:%s takes %s, not \"%s\""
                            .formatted(
                                    words.get(1),
                                    isLossy
                                            ? "a whole share from 1% to 99%"
                                            : "a delay from 1ms to 10s, in whole milliseconds",
                                    words.getLast()));
        }
        Impairment slowness = words.get(1).equals("slow") ? Impairment.SLOW : Impairment.SLOW_LINK;
        return Optional.of(new SizedNetwork(isLossy ? Impairment.LOSSY : slowness, (int) size));
    }

    /// Returns 0 for a text that is no whole number of percent.
    private static long parsePercent(String text) {
        Matcher share = SHARE.matcher(text);
        return share.matches() ? Long.parseLong(share.group(1)) : 0;
    }

    /// Returns 0 for a text that is no duration of whole milliseconds.
    private static long parseMillis(String text) {
        return DurationText.parse(text)
                .filter(delay -> delay.equals(Duration.ofMillis(delay.toMillis())))
                .map(Duration::toMillis)
                .orElse(0L);
    }

    @Override
    public Traits traits() {
        return new Network(impairment).traits().drawn(false);
    }

    @Override
    public String variant() {
        return OwnFault.word(impairment)
                + ":"
                + size
                + (impairment == Impairment.LOSSY ? "%" : "ms");
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        return new Network(impairment)
                .aim(choice)
                .map(course -> course.steps().getFirst().injection().impairedLinks())
                .map(links -> Course.of(new Injection.Sized(impairment, size, links)));
    }
}
