package dev.ordeal.checker;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.checker.history.Printable;
import java.io.Serializable;
import java.util.Locale;

/// Something that a valid verdict does not cover, because the user did not ask for it, no test can know it, or the run has made up
/// for it.
///
/// A valid verdict has no other reservations. Whatever else a run notices is a violation, a [doubt][Finding#withDoubt], or advice
/// that does not bear on the verdict, which is a note of the report.
///
/// @param sentence what it means for this run
public record Bound(Kind kind, String sentence) implements Serializable {
    /// All kinds of bounds. `docs/reference/valid.md` lists them, and stored verdicts have their [ids][#id].
    public enum Kind {
        /// The requested faults would test a mistake, but this system gives it no opportunity.
        UNTESTED_MISTAKE,

        /// The system may lose commits, or no final read can show that it has.
        UNCHECKED_DURABILITY,

        /// The keys of the run never retired, which hides some losses.
        FIXED_KEYS,

        /// Most strikes were not tried or do not count, but each requested fault has one that does.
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

        /// A check needs another kind of run, and other checks have looked at the data.
        SKIPPED_CHECK,

        /// Something that should happen in at least one of many runs did not happen in this one.
        NOT_REACHED,

        /// A minority of the runs of a series got too few answers, and the others have tested enough.
        SILENT_RUNS;

        /// Its name in files and in the manual, such as `slow-machine`.
        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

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

    /// The line that reports show, such as `Bound (incident): Ordeal itself was suspended for 7 s`.
    public String toLine() {
        return "Bound (%s): %s".formatted(kind.id(), sentence);
    }
}
