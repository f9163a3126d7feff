package dev.ordeal.checker;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.checker.linear.Plural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// The amount of one kind of damage in a whole history. The first piece of [Evidence] of that kind carries it, and every report
/// takes its words from here.
///
/// @param count the acknowledged changes that are gone or may be, or else the stale reads
/// @param total all acknowledged changes, or else all answered reads
/// @param unit what is counted, in the singular: `element`, `write`, `read`
/// @param keys the number of damaged keys; 0 if the check does not count them
/// @param atLeast whether the count is only a lower bound
public record Damage(
        Fate fate,
        long count,
        long total,
        String unit,
        int keys,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean atLeast) {
    /// What became of a write that a read has missed, the worst first.
    public enum Fate {
        /// The record shows that it is gone.
        LOST,
        /// The record cannot tell, for example because the key was overwritten before anybody looked again.
        UNKNOWN,
        /// It was still there, so the read was stale.
        SURVIVED
    }

    /// The kinds of evidence for the three fates. Sets and lists have `lost element` in place of the first.
    public static final String LOST_WRITE = "lost write";

    public static final String LOST_ELEMENT = "lost element";
    public static final String LOSS_OR_STALE_READ = "data loss or stale read";
    public static final String STALE_READ = "stale read";

    private static final int MAX_HEADLINE_LENGTH = 200;

    /// An exact number of lost changes.
    public static Damage ofLoss(long count, long total, String unit) {
        return new Damage(Fate.LOST, count, total, unit, 0, false);
    }

    /// Returns words such as `lost 145 of 239 acknowledged elements on 19 keys`.
    public String describe() {
        return describeShare() + (keys > 1 ? " on " + Plural.plain(keys, "key") : "");
    }

    private String describeShare() {
        String share = (atLeast ? "at least " : "") + count + " of " + total;
        String units = total == 1 ? unit : unit + "s";
        return switch (fate) {
            case LOST -> "lost %s acknowledged %s".formatted(share, units);
            case UNKNOWN -> "%s acknowledged %s may be lost".formatted(share, units);
            case SURVIVED -> "%s %s %s stale".formatted(share, units, count == 1 ? "was" : "were");
        };
    }

    /// Adds this amount to the sentence about one example. A loss comes first, so that it survives when a list cuts the line.
    String addTo(String example) {
        if (fate != Fate.SURVIVED) {
            return describe() + "; " + example;
        }
        return count == 1 ? example : "%s (%s)".formatted(example, describe());
    }

    /// Gives the first piece of evidence for each broken rule its amount, if it has one.
    public static List<Evidence> addToFirstOfRule(
            List<Evidence> evidence, Map<String, Damage> amountByRule) {
        Map<String, Damage> remaining = new HashMap<>(amountByRule);
        List<Evidence> counted = new ArrayList<>();
        for (Evidence piece : evidence) {
            Damage amount = remaining.remove(piece.rule());
            counted.add(amount == null ? piece : piece.withDamage(amount));
        }
        return counted;
    }

    /// Returns the sentence of a violation: its first piece of evidence with its amount, and then the amounts of the other kinds if it
    /// has room for them. Their evidence has them in any case.
    public static String formatHeadline(List<Evidence> evidence) {
        String first = evidence.getFirst().headline();
        String others =
                evidence.stream()
                        .skip(1)
                        .map(Evidence::damage)
                        .filter(Objects::nonNull)
                        .map(damage -> "; also, " + damage.describeShare())
                        .collect(Collectors.joining());
        return first.length() + others.length() <= MAX_HEADLINE_LENGTH ? first + others : first;
    }
}
