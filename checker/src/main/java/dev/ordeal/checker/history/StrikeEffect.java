package dev.ordeal.checker.history;

import java.util.Locale;
import java.util.stream.Stream;

/// Something that a strike does to the system. Readers of a history ask for these, and not for the name of a fault, so a user's fault is
/// treated like the built-in one that does the same.
public enum StrikeEffect {
    /// Nothing crosses some links.
    CUTS_LINKS,

    /// Messages are a little late, or are reordered, repeated or split. None is lost.
    DISTURBS_MESSAGES,

    /// Messages may be late for longer than a timeout.
    DELAYS_MESSAGES,

    /// Some messages are lost, or their connections break.
    LOSES_MESSAGES,

    /// One end of a connection does not learn that the other is gone.
    DROPS_CONNECTIONS,

    /// One message is held back, with all that follows it on its connection.
    HOLDS_MESSAGE,

    /// One thread gets no processor, while the others go on.
    STALLS_THREAD,

    /// Whole processes get no processor.
    PAUSES,

    /// Processes end at once.
    KILLS,

    /// Processes are told to stop, and may work on until they exit.
    STOPS,

    /// The killed nodes are not meant to return.
    STAYS_DOWN,

    /// The stopped nodes return with another version of their program.
    REPLACES_PROGRAM,

    SLOWS_DISK,

    /// Writes or syncs fail for as long as the strike lasts.
    FAILS_DISK,

    /// One call of the disk fails.
    FAILS_DISK_CALL,

    LOSES_UNSYNCED_DATA,

    /// Data that was synced changes.
    DAMAGES_DATA,

    /// Nodes lose all their data.
    ERASES_DATA,

    SHIFTS_CLOCK,

    /// Nodes leave or join the members, or lose their vote.
    CHANGES_MEMBERS,

    /// The leader is asked to hand over to another node.
    TRANSFERS_LEADERSHIP,

    /// A node does now what it may do at any time, such as a compaction or an early election.
    PROMPTS_WORK,

    /// Services outside the system fail requests.
    FAILS_OUTSIDE_SERVICE,

    /// The other effects come and go during the strike, or hit only some of its nodes. The record does not say when or which.
    VARIES,

    /// Anything, such as the effect of a user's command.
    UNKNOWN;

    /// The word in a history, such as `cuts-links`.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Reads a [#word]. Any other text is [#UNKNOWN].
    static StrikeEffect parse(String word) {
        return Stream.of(values())
                .filter(effect -> effect.word().equals(word))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
