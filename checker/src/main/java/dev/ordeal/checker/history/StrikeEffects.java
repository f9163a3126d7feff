package dev.ordeal.checker.history;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// All that a strike, or one of its injections, does to the system.
///
/// @param all never empty: a strike of which nothing is known has [StrikeEffect#UNKNOWN]
public record StrikeEffects(Set<StrikeEffect> all) {
    public static final StrikeEffects UNKNOWN = of(StrikeEffect.UNKNOWN);

    public StrikeEffects {
        all =
                Collections.unmodifiableSet(
                        all.isEmpty() ? EnumSet.of(StrikeEffect.UNKNOWN) : EnumSet.copyOf(all));
    }

    public static StrikeEffects of(StrikeEffect... effects) {
        return new StrikeEffects(Set.of(effects));
    }

    /// Returns all effects that any of the parts has.
    public static StrikeEffects combine(Stream<StrikeEffects> parts) {
        Set<StrikeEffect> all = EnumSet.noneOf(StrikeEffect.class);
        parts.forEach(part -> all.addAll(part.all));
        return new StrikeEffects(all);
    }

    /// Reads [#words].
    public static StrikeEffects parse(List<String> words) {
        return combine(words.stream().map(word -> of(StrikeEffect.parse(word))));
    }

    /// The words in a history.
    public List<String> words() {
        return all.stream().map(StrikeEffect::word).toList();
    }

    public boolean has(StrikeEffect effect) {
        return all.contains(effect);
    }

    public boolean hasAny(StrikeEffect... effects) {
        return Stream.of(effects).anyMatch(all::contains);
    }

    /// Whether it has no other effects than these.
    public boolean hasOnly(StrikeEffect... effects) {
        return List.of(effects).containsAll(all);
    }

    /// Whether each of its nodes is down, or is shutting down, until it is lifted.
    public boolean takesDown() {
        return endsProcess() && !hasAny(StrikeEffect.VARIES, StrikeEffect.CHANGES_MEMBERS);
    }

    /// Whether it may end the process of a node at some time.
    public boolean endsProcess() {
        return hasAny(StrikeEffect.KILLS, StrikeEffect.STOPS);
    }

    /// Whether its nodes end at once, and their disks lose what was not synced.
    public boolean cutsPower() {
        return has(StrikeEffect.KILLS) && has(StrikeEffect.LOSES_UNSYNCED_DATA);
    }

    /// Whether its nodes end at once, and keep what they have synced.
    public boolean crashes() {
        return has(StrikeEffect.KILLS)
                && hasOnly(
                        StrikeEffect.KILLS,
                        StrikeEffect.STAYS_DOWN,
                        StrikeEffect.LOSES_UNSYNCED_DATA,
                        StrikeEffect.DROPS_CONNECTIONS);
    }
}
