package dev.ordeal.checker.answers;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What came of an operation, in the words of whoever recorded it: `"Err": "OK"`, `status: committed`, `success: false`.
public enum Status implements Meaning {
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

    /// The SQLSTATE of a transaction that could not be serialized.
    private static final long SERIALIZATION_FAILURE = 40_001;

    /// With this status a server only promises to try (RFC 9110, 15.3.3), so the change may happen later, or never.
    static final long HTTP_ACCEPTED = 202;

    private static final Pattern NO_ERROR =
            Pattern.compile("|0+|none|nil|null|undefined|no|na|noerr(or)?|errnone|false");

    private static final Pattern DONES =
            Pattern.compile(
                    "ok(ay)?|s|success(ful)?|succeed(ed)?|commit(ted)?|applied|stored|created|updated|deleted|inserted|written|done|completed?|finished|returned|ack(ed)?|acknowledged|found|hit|pass(ed)?|true|yes|acquired|granted|released|unlocked|renewed|swapped|enqueued|queued|fulfilled|nocontent|accepted");

    private static final Pattern REFUSALS =
            Pattern.compile(
                    "abort(ed)?|(rolled|roll)back|rejected|conflict|alreadyexists|duplicatekey|insufficient(funds|balance)|(err)?wronggroup|40001|40p01");

    /// As a status, `aborted` is a rollback. As an error, it may be that of a client that stopped waiting, or of a broken response.
    private static final Pattern GIVEN_UP =
            Pattern.compile(
                    "(the)?(request|response|operation|connection)?(was)?(abort(ed|error)?|cancell?ed)");

    /// Parts of the errors with which databases say that they rolled a transaction back.
    private static final Pattern ROLLBACKS =
            Pattern.compile(
                    "(?i)could not serialize|serialization.?(failure|error)|deadlock.?(detected|found)|(sqlstate|code)\\W{1,3}40(001|P01)|write.?conflict|duplicate key value|restart transaction");

    /// Errors that no store would keep as a value.
    private static final Pattern TROUBLE =
            Pattern.compile(
                    "(?is)(\\(error\\)|-?err(or)?)([: ].*)?|.*(timed.?out|timeout|deadline.?exceeded|connection.?(refused|reset)|unavailable)(error|exception)?([: ].*)?|E(CONN[A-Z]+|PIPE)"
                            + "|(?-i:-?(MOVED|ASK|LOADING|TRYAGAIN|READONLY|CLUSTERDOWN|MASTERDOWN|NOREPLICAS|OOM) |ORA-\\d{5}).*");

    private static final Pattern MISMATCHES =
            Pattern.compile(
                    "(version)?mismatch|errversion|(compare|cas|precondition)failed|failedprecondition|conditionalcheckfailed(exception)?|(lock)?(busy|held|taken)|already(locked|held)|not(swapped|applied|stored|acquired|granted|owner|holder|held)|wouldblock|(queue)?(is)?full");

    /// These are refusals as a status. As the text of an error, they do not say whether it happened.
    private static final Pattern FAILURES =
            Pattern.compile("f|fail(ed|ure)?|refused|denied|false|no|nok|notok");

    /// Parts of usual errors, none of which says whether the operation happened.
    private static final Pattern ERROR =
            Pattern.compile(
                    "^ko$|err|fail|exce|time|refus|reject|deni|avail|abort|lost|unkn|info|indet|maybe|pend|not|cancel|inter|clos|broke|reset|conn|retr|busy|leader|eof|dead|down|crash|panic|reach|limit|ambig|expire|dropp|bad|invalid|exhaust|loss|range|impl|auth");

    /// Those that cannot be another answer.
    private static final Pattern PLAIN_ERROR =
            Pattern.compile(
                    "(?i)^[45]\\d\\d |^err|error|exception|unknown|indeterminate|maybe|leader|connection|cancel|broken|^(eof|info)$");

    private static final Pattern UNMET =
            Pattern.compile("(?i)(precondition|conditional.?check).?failed");
    private static final Pattern INTEGER =
            Pattern.compile("(?:\\(integer\\) |:)?(-?\\d{1,18})(?:\\.0+)?");
    private static final Pattern WORD = Pattern.compile("(?i)(?!(true|false|yes|no)$)[a-z]{2,13}");
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    /// A word in lower case, with only its letters and digits.
    public static String plain(String word) {
        return PUNCTUATION.matcher(word.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /// Reads a field that says how it went: a word, a boolean, or the number of a status as in HTTP.
    static Status status(@Nullable Object status) {
        return switch (status) {
            case null -> DONE;
            case Boolean done -> done ? DONE : REFUSED;
            case Long number -> number == SERIALIZATION_FAILURE ? REFUSED : code(number);
            case String text when text.matches("\\d{1,3}(\\s.*)?") ->
                    code(Long.parseLong(text.replaceAll("\\s.*", "")));
            case String text -> {
                String word = plain(text);
                if (text.isBlank()) {
                    yield DONE;
                }
                Status known = FAILURES.matcher(word).matches() ? REFUSED : words(text);
                yield known == UNCLEAR && ERROR.matcher(word).find() ? UNKNOWN : known;
            }
            default -> UNCLEAR;
        };
    }

    /// Reads a field that is true if something went wrong or is not known, such as `aborted`, or false if nothing was `found`; or a
    /// `state`, which may have nothing to do with the outcome. It is unclear if the name is none of the usual ones.
    static Status flag(String name, @Nullable Object value) {
        if (!(value instanceof Boolean set)) {
            boolean state = name.equals("state") && value instanceof String;
            return state ? word(plain(String.valueOf(value))) : UNCLEAR;
        }
        return switch (name) {
            case "failed", "aborted", "rejected", "refused", "conflict" -> set ? REFUSED : DONE;
            case "unknown", "persisted", "timeout", "timedout" -> set ? UNKNOWN : DONE;
            case "found", "exists", "present" -> set ? DONE : ABSENT;
            case "stored", "written", "saved", "accepted", "enqueued" -> set ? DONE : REFUSED;
            case "done" -> set ? DONE : UNKNOWN;
            default -> UNCLEAR;
        };
    }

    /// Reads a field with an error. Most errors do not say whether the operation happened.
    public static Status error(@Nullable Object error) {
        return switch (error) {
            case null -> DONE;
            case Boolean failed -> failed ? UNKNOWN : DONE;
            case Long number when number == SERIALIZATION_FAILURE -> REFUSED;
            case Long number when number == 404 -> ABSENT;
            case Long number -> number == 0 ? DONE : UNKNOWN;
            case Map<?, ?> details -> detailed(details);
            case String text when text.equals("{}") -> UNKNOWN;
            case Collection<?> several -> several.isEmpty() ? DONE : UNKNOWN;
            default -> {
                String word = plain(error.toString());
                Status known =
                        NO_ERROR.matcher(word).matches() ? DONE : wordsOfError(error.toString());
                boolean sentence = error.toString().strip().contains(" ");
                boolean usual = sentence || ERROR.matcher(word).find();
                yield known == UNCLEAR && usual ? UNKNOWN : known;
            }
        };
    }

    /// An error with parts, such as a code and a message. JavaScript and Go write most errors as `{}`.
    private static Status detailed(Map<?, ?> error) {
        if (Long.valueOf(404).equals(Fields.of(error).first(Fields.ANY_CODE))) {
            return ABSENT;
        }
        return error.values().stream()
                .filter(String.class::isInstance)
                .map(part -> wordsOfError(part.toString()))
                .filter(said -> said != DONE && said != UNCLEAR)
                .findFirst()
                .orElse(UNKNOWN);
    }

    /// Reads the text that a change answered. It may be an id, which has parts of words by chance.
    static Status answer(String text) {
        Status said = status(text);
        if (said == UNCLEAR && isTrouble(text)) {
            return UNKNOWN;
        }
        boolean id = !text.contains(" ") && text.chars().anyMatch(Character::isDigit);
        boolean error = isTrouble(text) || PLAIN_ERROR.matcher(text).find();
        return said == UNKNOWN && (id || !error) ? UNCLEAR : said;
    }

    /// The number, truth or null that a text spells; otherwise the same answer.
    public static @Nullable Object bare(@Nullable Object answer) {
        if (!(answer instanceof String text)) {
            return answer;
        }
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            case "nil", "(nil)", "<nil>", "null", "none", "" -> null;
            default -> {
                Matcher number = INTEGER.matcher(text);
                yield number.matches() ? Long.valueOf(number.group(1)) : text;
            }
        };
    }

    /// Whether a text says only what came of an operation, as `ok`, `fail` and `unknown` do. `true` and `no` may be answers.
    public static boolean isOutcomeWord(String text) {
        return WORD.matcher(text).matches()
                && switch (answer(text)) {
                    case DONE, REFUSED, UNKNOWN -> true;
                    case MISMATCH, ABSENT, UNCLEAR -> false;
                };
    }

    /// Whether the answer of a read is an error.
    static boolean isTrouble(String text) {
        return TROUBLE.matcher(text).matches();
    }

    /// Whether an error says that somebody gave the call up, which does not undo it.
    static boolean isGivenUp(String error) {
        return GIVEN_UP.matcher(plain(error)).matches();
    }

    private static Status wordsOfError(String error) {
        return isGivenUp(error) ? UNKNOWN : words(error);
    }

    private static Status words(String text) {
        if (ROLLBACKS.matcher(text).find() && !text.contains("ambiguous")) {
            return REFUSED;
        }
        if (UNMET.matcher(text).find()) {
            return MISMATCH;
        }
        return WordsForNothing.namesAMissingKey(text) ? ABSENT : word(plain(text));
    }

    private static Status word(String word) {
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
    private static Status code(long status) {
        if (status == HTTP_ACCEPTED) {
            return UNKNOWN;
        }
        if (status == 0 || status / 100 == 2) {
            return DONE;
        }
        return switch (Math.clamp(status, 0, 999)) {
            case 5, 404 -> ABSENT;
            case 412, 423 -> MISMATCH;
            // Invalid argument, exists already, no permission, failed precondition, aborted, out of
            // range, not implemented, not authenticated.
            case 3, 6, 7, 9, 10, 11, 12, 16 -> REFUSED;
            case 2, 4, 8, 13, 14, 15, 408 -> UNKNOWN;
            // Proxies log these if a connection was closed without a response: nginx and gRPC
            // gateways 444 and 499, the load balancer of AWS 460.
            case 444, 460, 499 -> UNKNOWN;
            default ->
                    switch (Math.clamp(status / 100, 0, 9)) {
                        case 4 -> REFUSED;
                        case 5 -> UNKNOWN;
                        default -> UNCLEAR;
                    };
        };
    }
}
