package dev.ordeal.checker;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.checker.history.Printable;
import java.io.Serializable;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Something that a valid verdict does not cover, because the user did not ask for it, no test can know it, or the run has made up
/// for it.
///
/// A valid verdict has no other reservations. Whatever else a run notices is a violation, a [doubt][Finding#withDoubt], or advice
/// that does not bear on the verdict, which is a note of the report.
///
/// @param sentence what it means for this run
public record Bound(Kind kind, String sentence) implements Serializable {
    /// All kinds of bounds. `docs/reference/valid-rules.md` lists them, and stored verdicts have their [ids][#id].
    public enum Kind {
        /// The requested faults would test a mistake, but this system gives it no opportunity.
        UNTESTED_MISTAKE,

        /// A setting has turned a check off.
        CHECK_OFF,

        /// The system may lose commits, or no final read can show that it has.
        UNCHECKED_DURABILITY,

        /// Followers refused the final reads, so only the data of the other nodes was read back.
        UNREAD_NODES,

        /// The keys of the run never retired, which hides some losses.
        FIXED_KEYS,

        /// Most strikes were not tried or do not count, or the load ended early, but each requested fault has a strike that counts.
        FEWER_STRIKES,

        /// Most planned operations were not sent, but the others have tested enough.
        FEWER_OPERATIONS,

        /// The machine has slowed the run down, which has still tested enough.
        SLOW_MACHINE,

        /// The environment failed, and the run has recovered.
        INCIDENT,

        /// The log of a node may have lost lines, or parts of them.
        INCOMPLETE_LOG,

        /// Operations got errors without any fault, and no check forbids that.
        UNCHECKED_ERRORS,

        /// The answers have parts that the chosen model does not look at.
        IGNORED_ANSWERS,

        /// No paged read had a second page.
        FIRST_PAGES,

        /// A comparison has left something out, because there is nothing stable to compare it with.
        NOT_COMPARABLE,

        /// A check found work missing until it had waited, and the user has not said whether it may wait.
        LATE_WORK,

        /// A power failure has left shared files alone, because another node had them open.
        UNAFFECTED_FILES,

        /// The simulation ran a compose project without some of its settings, files or outside hosts.
        DIFFERENT_SETUP,

        /// The nodes may have had data of earlier runs, which Ordeal could not tell from that of this one.
        OLD_DATA,

        /// The file of a history was cut off, or has parts that no check has read.
        PARTIAL_HISTORY,

        /// A check needs another kind of run, and other checks have looked at the data.
        SKIPPED_CHECK,

        /// Something that should happen in at least one of many runs did not happen in this one.
        NOT_REACHED,

        /// Some runs of a series or a night got no verdict, but no more than it allows, and the others have tested enough.
        UNDECIDED_RUNS;

        /// Its name in files and in the manual, such as `slow-machine`.
        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// Returns the kind with an [id][#id].
        ///
        /// @throws IllegalArgumentException if no kind has this id
        public static Kind withId(String id) {
            return valueOf(id.toUpperCase(Locale.ROOT).replace('-', '_'));
        }

        public Bound saying(String sentence) {
            return new Bound(this, sentence);
        }
    }

    public Bound {
        sentence = Printable.line(sentence);
    }

    /// Returns the first bound of each kind, which stands for the others in the summary of many runs.
    public static List<Bound> keepFirstOfEachKind(Stream<Bound> bounds) {
        Map<Kind, Bound> firstByKind = new EnumMap<>(Kind.class);
        bounds.forEachOrdered(bound -> firstByKind.putIfAbsent(bound.kind, bound));
        return List.copyOf(firstByKind.values());
    }

    /// Returns this bound with the name of its run, such as `seed 3`, for the summary of several runs.
    public Bound in(String run) {
        return new Bound(kind, run + ": " + sentence);
    }

    /// The line that reports show, such as `Bound (incident): Ordeal itself was suspended for 7 s`.
    public String toLine() {
        return "Bound (%s): %s".formatted(kind.id(), sentence);
    }
}
