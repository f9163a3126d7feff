package dev.ordeal.formats;

import dev.ordeal.checker.history.Vocabulary;
import dev.ordeal.checker.history.WordsForNothing;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What came of an operation, in the words of whoever recorded it: `"Err": "OK"`, `status: committed`, `success: false`.
enum Said {
    /// It happened.
    DONE,
    /// It did not happen.
    REFUSED,
    /// It did not happen, because it found another value or version than it expected.
    MISMATCH,
    /// There was nothing: a read saw that, and a change had no effect.
    ABSENT,
    /// It may have happened.
    UNKNOWN,
    /// A word that is none of ours.
    UNCLEAR;

    private static final Pattern NO_ERROR =
            Pattern.compile("|0|none|nil|null|undefined|no|na|noerr(or)?|errnone|false");

    private static final Pattern DONES =
            Pattern.compile(
                    "ok(ay)?|s|success(ful)?|succeed(ed)?|commit(ted)?|applied|stored|created|updated|deleted|inserted|written|done|completed?|finished|returned|ack(ed)?|acknowledged|found|hit|pass(ed)?|true|yes");

    private static final Pattern REFUSALS =
            Pattern.compile(
                    "abort(ed)?|(rolled|roll)back|rejected|conflict|alreadyexists|duplicatekey|(err)?wronggroup");

    private static final Pattern MISMATCHES =
            Pattern.compile(
                    "(version)?mismatch|errversion|(compare|cas|precondition)failed|failedprecondition");

    /// These are refusals as a status. As the text of an error, they do not say whether it happened.
    private static final Pattern FAILURES =
            Pattern.compile("f|fail(ed|ure)?|refused|denied|false|no|nok|notok");

    /// Parts of usual errors, none of which says whether the operation happened.
    private static final Pattern ERROR =
            Pattern.compile(
                    "^ko$|err|fail|exce|time|refus|reject|deni|avail|abort|lost|unkn|info|indet|maybe|pend|not|cancel|inter|clos|broke|reset|conn|retr|busy|leader|eof|dead|down|crash|panic|reach|limit|ambig|expire|dropp|bad|invalid|exhaust|loss|range|impl|auth");

    /// Reads a field that says how it went: a word, a boolean, or the number of a status as in HTTP.
    static Said status(@Nullable Object status) {
        return switch (status) {
            case null -> DONE;
            case Boolean done -> done ? DONE : REFUSED;
            case Long number -> code(number);
            case String text when text.matches("\\d{1,3}(\\s.*)?") ->
                    code(Long.parseLong(text.replaceAll("\\s.*", "")));
            case String text -> {
                String word = Vocabulary.plain(text);
                if (text.isBlank()) {
                    yield DONE;
                }
                Said known = FAILURES.matcher(word).matches() ? REFUSED : word(word);
                yield known == UNCLEAR && ERROR.matcher(word).find() ? UNKNOWN : known;
            }
            default -> UNCLEAR;
        };
    }

    /// Reads a field that is true if something went wrong or is not known, such as `aborted`, or false if nothing was `found`; or a
    /// `state`, which may have nothing to do with the outcome. It is unclear if the name is none of the usual ones.
    static Said flag(String name, @Nullable Object value) {
        if (!(value instanceof Boolean set)) {
            boolean state = name.equals("state") && value instanceof String;
            return state ? word(Vocabulary.plain(String.valueOf(value))) : UNCLEAR;
        }
        return switch (name) {
            case "failed", "aborted", "rejected", "refused", "conflict" -> set ? REFUSED : DONE;
            case "unknown", "persisted", "timeout", "timedout" -> set ? UNKNOWN : DONE;
            case "found", "exists", "present" -> set ? DONE : ABSENT;
            case "done" -> set ? DONE : UNKNOWN;
            default -> UNCLEAR;
        };
    }

    /// Reads a field with an error. Most errors do not say whether the operation happened.
    static Said error(@Nullable Object error) {
        return switch (error) {
            case null -> DONE;
            case Boolean failed -> failed ? UNKNOWN : DONE;
            case Long number -> number == 0 ? DONE : UNKNOWN;
            case Map<?, ?> details -> details.isEmpty() ? DONE : UNKNOWN;
            case Collection<?> several -> several.isEmpty() ? DONE : UNKNOWN;
            default -> {
                String word = Vocabulary.plain(error.toString());
                Said known = NO_ERROR.matcher(word).matches() ? DONE : word(word);
                boolean sentence = error.toString().strip().contains(" ");
                boolean usual = sentence || ERROR.matcher(word).find();
                yield known == UNCLEAR && usual ? UNKNOWN : known;
            }
        };
    }

    private static Said word(String word) {
        if (DONES.matcher(word).matches()) {
            return DONE;
        }
        if (REFUSALS.matcher(word).matches()) {
            return REFUSED;
        }
        if (MISMATCHES.matcher(word).matches()) {
            return MISMATCH;
        }
        return WordsForNothing.isNotFound(word) ? ABSENT : UNCLEAR;
    }

    /// Reads a status of HTTP or, up to 16, of gRPC. Only a 1 may also mean success, so it is neither.
    private static Said code(long status) {
        if (status == 0 || status / 100 == 2) {
            return DONE;
        }
        return switch (Math.clamp(status, 0, 999)) {
            case 5, 404 -> ABSENT;
            case 412 -> MISMATCH;
            // Invalid argument, exists already, no permission, failed precondition, aborted, out of
            // range, not implemented, not authenticated.
            case 3, 6, 7, 9, 10, 11, 12, 16 -> REFUSED;
            case 2, 4, 8, 13, 14, 15, 408 -> UNKNOWN;
            default ->
                    switch (Math.clamp(status / 100, 0, 9)) {
                        case 4 -> REFUSED;
                        case 5 -> UNKNOWN;
                        default -> UNCLEAR;
                    };
        };
    }
}
