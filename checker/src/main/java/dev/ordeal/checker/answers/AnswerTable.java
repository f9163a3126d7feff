package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.Meaning.Bare;
import dev.ordeal.checker.answers.Meaning.Changed;
import dev.ordeal.checker.answers.Meaning.Found;
import dev.ordeal.checker.answers.Meaning.Value;
import dev.ordeal.checker.answers.SecondReading.Weight;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The table of `docs/reference/histories.md` for one operation, under the rules of the user. An answer that neither has is
/// [Status#UNCLEAR].
public final class AnswerTable {
    /// What PostgreSQL answers to a change.
    private static final Pattern TAG =
            Pattern.compile("(?:INSERT \\d+|UPDATE|DELETE|MERGE) (\\d+)");

    /// An ETag, or the id of a message or a lease.
    private static final Pattern ID = Pattern.compile("(?!E(RR)?[-_]?\\d+$)(?=.*\\d)\\S+");

    /// The usual errors of transactions and connections. A revision may look the same.
    private static final Pattern SQLSTATE =
            Pattern.compile(
                    "08[0P]0\\d|235[01]\\d|25[0P]0\\d|4000[0-3]|53[1-4]00|55P03|57014|57P0\\d");

    /// Each is tried with all others, and a map may have any number of fields.
    private static final int MAX_SUGGESTED = 6;

    final String f;
    final Row row;
    final UserRules rules;

    /// Only [SecondReading] looks at them.
    final Set<Shape> shapes = EnumSet.noneOf(Shape.class);

    /// The second readings that single answers have.
    final Set<SecondReading> suggested = new LinkedHashSet<>();

    /// The zero values that were read where they were also written, and the key may have been absent.
    final Set<String> zeroValues = new TreeSet<>();

    /// @throws IllegalArgumentException if the user's rule is not for such an operation
    public AnswerTable(String f, Row row, UserRules rules) {
        boolean fits =
                switch (rules.convention) {
                    case "new" -> row == Row.SUM || row == Row.LOCK || row == Row.CAS;
                    case "old" -> row == Row.SUM || row == Row.CAS || row == Row.DELETE;
                    case "found" -> row == Row.DELETE;
                    case "count", "errno", "sqlstate" -> !row.shows();
                    case "number" -> row == Row.ID;
                    case "reversed" -> row == Row.ELEMENTS;
                    case "printed" -> row == Row.READ || row == Row.SWAP || row == Row.ELEMENTS;
                    case "bytes" -> row == Row.READ || row == Row.SWAP;
                    case "value" -> row.shows() || row.isOwn();
                    default -> true;
                };
        if (!fits) {
            throw new IllegalArgumentException(
                    "--answers %s=%s does not apply to this operation"
                            .formatted(f, rules.convention));
        }

        rules.sides.forEach((path, role) -> {
            if (row != (role.equals("token") ? Row.LOCK : Row.CAS)) {
                throw new IllegalArgumentException(
                        "--answers %s.%s=%s does not apply to this operation"
                                .formatted(f, path, role));
            }
        });

        this.f = f;
        this.row = row;
        this.rules = rules;
    }

    public Row row() {
        return row;
    }

    /// Whether a map with a field of this name may be around an answer.
    public static boolean mayWrap(String field) {
        String name = Fields.plainName(field);
        return Fields.matches(name, Wrapping.PARTS)
                || name.equals(Wrapping.BALANCES)
                || Fields.isStatus(name, true);
    }

    public Meaning meaning(Request request, @Nullable Object answer) {
        Acceptance.suggestReadings(this, request, answer);
        Meaning meaning = new Wrapping(this, row, rules, request).open(answer);
        if (row == Row.READ || row == Row.SWAP || row == Row.ID || row == Row.ELEMENTS) {
            meaning =
                    switch (meaning) {
                        case Bare(Object value) ->
                                new Bare(new Encoding(this).decoded(request, value));
                        case Value(Object value) ->
                                new Value(new Encoding(this).decoded(request, value));
                        default -> meaning;
                    };
        }
        if (meaning instanceof Bare(Object bare)) {
            meaning = row.shows() ? shown(request, bare) : changed(request, bare);
        } else if (meaning instanceof Status status) {
            said(status);
        } else if (row != Row.DELETE) {
            said(Status.DONE);
        }
        if (row == Row.READ && (meaning == Status.ABSENT || meaning.equals(new Value(null)))) {
            shapes.add(Shape.ABSENT);
        }
        if (row.isConditional() || meaning == Status.UNKNOWN) {
            meaning = SideField.readAll(this, request, answer, meaning);
        }
        boolean error = meaning == Status.UNKNOWN || meaning == Status.REFUSED;
        return switch (rules.convention) {
            case "ignored" -> error || rules.outcome("", answer) != null ? meaning : Status.DONE;
            case "value" -> new Value(answer);
            case "found" -> meaning == Status.DONE ? new Changed() : meaning;
            default -> meaning;
        };
    }

    void suggest(Weight weight, String rule) {
        if (suggested.size() < MAX_SUGGESTED) {
            suggested.add(new SecondReading(f, rule, weight));
        }
    }

    /// Whether the user says that a zero value in a request means "not set". Otherwise that becomes a second reading.
    ///
    /// @param isBlank whether the value is the empty text, which hardly anybody stores
    public boolean takesZeroForUnset(boolean isBlank) {
        if (!rules.zeroIsUnset) {
            suggest(isBlank ? Weight.STRONG : Weight.USUAL, "=" + UserRules.UNSET);
        }
        return rules.zeroIsUnset;
    }

    /// The meaning of a return without an answer.
    public Meaning missing() {
        shapes.add(Shape.MISSING);
        return rules.convention.equals("found")
                ? new Changed()
                : Objects.requireNonNullElse(rules.outcome("", null), Status.DONE);
    }

    /// Whether a return that repeats its argument has no answer, as in Jepsen's histories.
    public boolean isEcho() {
        shapes.add(Shape.ECHO);
        return (row == Row.SUM ? f.equals("add") : row != Row.EXISTS)
                && rules.outcomes.isEmpty()
                && (rules.convention.isEmpty() || rules.convention.equals("default"));
    }

    /// Notes an outcome that words, fields or an error said.
    public Status said(Status status) {
        switch (status) {
            case DONE -> shapes.add(Shape.DONE);
            case ABSENT -> shapes.add(Shape.ABSENT);
            case MISMATCH -> shapes.add(Shape.REFUSED);
            case REFUSED, UNKNOWN, UNCLEAR -> {}
        }
        return status;
    }

    /// Whether writes answered both 1 and 0, and the table took all for done.
    public boolean ignoredZeros() {
        return row == Row.WRITE
                && rules.convention.isEmpty()
                && shapes.containsAll(Set.of(Shape.ZERO, Shape.ONE))
                && !shapes.contains(Shape.OTHER_NUMBER);
    }

    /// The revision that a change answered, for a model that judges them.
    public OptionalLong revision(Request request, @Nullable Object answer) {
        if (answer instanceof Map<?, ?> map && Fields.of(map).revision() instanceof Long number) {
            return OptionalLong.of(number);
        }
        if (!(Status.bare(answer) instanceof Long number)
                || number <= 1
                || rules.convention.matches("ignored|http")) {
            return OptionalLong.empty();
        }
        if (row != Row.WRITE && number >= 400 && Shape.of(number) == Shape.HTTP_CODE) {
            return OptionalLong.empty();
        }
        if (request.isValue(answer) || request.isValue(number)) {
            if (row != Row.WRITE || number.equals(Status.bare(request.argument()))) {
                return OptionalLong.empty();
            }
            suggest(Weight.USUAL, "=ignored");
        }
        return OptionalLong.of(number);
    }

    /// The options that could explain an unclear answer.
    public List<Advice> candidates(Request request, @Nullable Object answer) {
        Meaning inside = new Wrapping(this, row, rules, request).open(answer);
        return Advice.of(f, row, request, inside instanceof Bare(Object bare) ? bare : answer);
    }

    private Meaning shown(Request request, @Nullable Object answer) {
        Value value = new Value(answer);
        if (row == Row.ID && f.equals("generate") && answer == null) {
            suggest(Weight.USUAL, "=null:failed");
        }
        if (answer == null || answer.equals("") || request.isValue(answer)) {
            return value;
        }
        return switch (answer) {
            case String text
                    when hasAWord(text)
                            && (WordsForNothing.isNothing(text)
                                    || WordsForNothing.namesAMissingKey(text)) ->
                    Status.ABSENT;
            case String text when hasAWord(text) && Status.isTrouble(text) -> Status.UNKNOWN;
            case String text
                    when (row == Row.SWAP || f.equals("send"))
                            && Status.answer(text) == Status.DONE
                            && !text.matches("\\d+") ->
                    Status.DONE;
            // A status in place of a value that was left out.
            case String text when row == Row.READ && Status.isOutcomeWord(text) -> {
                suggest(
                        Weight.USUAL,
                        "="
                                + UserRules.spelling(text)
                                + (Status.answer(text) == Status.DONE ? ":absent" : ":unknown"));
                yield value;
            }
            // The clients of PHP answer so.
            case Boolean truth when !truth && !request.isValue(true) ->
                    row == Row.READ ? Status.ABSENT : Status.REFUSED;
            case Long code when code == -1 && row == Row.ID -> {
                suggest(Weight.USUAL, "=-1:failed");
                yield value;
            }
            case Long code when code >= 400 && Shape.of(code) == Shape.HTTP_CODE -> {
                shapes.add(Shape.HTTP_CODE);
                yield rules.convention.equals("http") ? Status.status(code) : value;
            }
            case Map<?, ?> unknown when row != Row.ID -> Status.UNCLEAR;
            case List<?> unknown
                    when row == Row.NUMBER || (row == Row.READ && !request.holdsLists()) ->
                    Status.UNCLEAR;
            default -> value;
        };
    }

    /// Whether three letters follow each other. Other texts need not be matched against the slow patterns for errors.
    private static boolean hasAWord(String text) {
        int letters = 0;
        for (int i = 0; i < text.length() && letters < 3; i++) {
            letters = Character.isLetter(text.charAt(i)) ? letters + 1 : 0;
        }
        return letters == 3;
    }

    private Meaning changed(Request request, @Nullable Object recorded) {
        Object answer = Status.bare(recorded);
        if (row == Row.OWN) {
            return new Value(recorded);
        }
        boolean echo = answer != null && Objects.equals(recorded, request.argument());
        boolean isValue =
                answer != null
                        && (row == Row.WRITE || row == Row.DELETE || row == Row.CAS)
                        && (request.isValue(recorded) || request.isValue(answer));
        if (!isValue && !echo && SQLSTATE.matcher(String.valueOf(recorded)).matches()) {
            shapes.add(Shape.SQLSTATE);
            if (rules.convention.equals("sqlstate")) {
                return String.valueOf(recorded).matches("08...|40003|57P..")
                        ? Status.UNKNOWN
                        : Status.REFUSED;
            }
        }
        if (answer instanceof String text && !isValue && !echo) {
            Matcher tag = TAG.matcher(text);
            if (tag.matches()) {
                return tag.group(1).equals("0") ? Status.ABSENT : new Changed();
            }
            Status status = said(Status.answer(text));
            if (status != Status.UNCLEAR) {
                return status;
            }
        }
        if (answer != null) {
            shapes.add(echo ? Shape.ECHO : Shape.NO_ECHO);
            shapes.add(isValue ? Shape.VALUE : Shape.NO_VALUE);
        }
        if (rules.convention.equals("old") && (row == Row.CAS || row == Row.DELETE)) {
            return found(request, answer == null ? null : recorded);
        }
        if (rules.convention.equals("new") && row == Row.CAS) {
            return Boolean.FALSE.equals(answer)
                    ? Status.MISMATCH
                    : left(request, answer == null ? null : recorded);
        }
        if (answer == null) {
            shapes.add(Shape.NULL);
            return Objects.requireNonNullElse(rules.outcome("", null), Status.DONE);
        }
        if (answer instanceof Boolean truth && !(isValue && row == Row.WRITE)) {
            shapes.add(truth ? Shape.TRUE : Shape.FALSE);
            return truth(truth);
        }
        if (answer instanceof Long number) {
            shapes.add(Shape.of(number));
            Meaning meaning = number(request, number, isValue || echo);
            if (meaning != Status.UNCLEAR) {
                return meaning;
            }
        }
        if (isValue && !echo && row != Row.WRITE) {
            return row == Row.CAS && request.isReplacement(recorded)
                    ? Status.DONE
                    : found(request, recorded);
        }
        boolean modelReads =
                (row == Row.TRANSACTION || row == Row.OWN_CHANGE) && !(answer instanceof String);
        if (isValue || echo || modelReads) {
            return row == Row.DELETE ? Status.DONE : new Value(recorded);
        }
        boolean id =
                answer instanceof String text
                        && ID.matcher(text).matches()
                        && !request.isValue(text);
        return (row == Row.WRITE && answer instanceof Number)
                        || (id && (row == Row.WRITE || row == Row.LOCK))
                ? said(Status.DONE)
                : Status.UNCLEAR;
    }

    /// The answer is what the key held before.
    Meaning found(Request request, @Nullable Object value) {
        if (row == Row.DELETE) {
            return new Value(value);
        }
        return request.isExpected(value) ? Status.DONE : new Found(value);
    }

    /// The answer is what the key holds afterwards.
    static Meaning left(Request request, @Nullable Object value) {
        return request.isReplacement(value) ? new Meaning.SwappedOrSame() : new Found(value);
    }

    private Meaning truth(boolean truth) {
        if (truth) {
            return new Changed();
        }
        return row == Row.DELETE || row == Row.EXISTS ? Status.ABSENT : Status.MISMATCH;
    }

    /// Unclear also for a number that is a value.
    private Meaning number(Request request, long number, boolean isValue) {
        boolean http = Shape.of(number) == Shape.HTTP_CODE;
        if (rules.convention.equals("errno") || rules.convention.equals("count")) {
            boolean done = (number == 0) == rules.convention.equals("errno");
            if (number < 0) {
                return Status.UNKNOWN;
            }
            return done && number == 0 ? Status.DONE : truth(done);
        }
        if (rules.convention.equals("http")) {
            return number == 0 ? Status.UNKNOWN : Status.status(number);
        }
        if (row.isConditional() && rules.outcome("", 0L) == Status.DONE) {
            return Status.UNCLEAR; // Then 1 cannot be taken for success.
        }
        return switch (row) {
            case SUM ->
                    new Value(rules.convention.equals("old") ? number + request.amount() : number);
            case WRITE -> number <= 1 || http ? Status.DONE : new Value(number);
            case LOCK -> {
                if (number < 0) {
                    yield Status.UNCLEAR;
                }
                yield number == 0 && !rules.convention.equals("new")
                        ? Status.MISMATCH
                        : new Value(number);
            }
            case CAS, ATTEMPT, DELETE, EXISTS -> {
                if (number == 0 || number == 1) {
                    yield truth(number == 1);
                }
                if (number < 0 || isValue || (row == Row.EXISTS && !http)) {
                    yield Status.UNCLEAR;
                }
                yield http ? said(Status.status(number)) : Status.DONE;
            }
            default -> http && row == Row.TRANSACTION ? Status.status(number) : new Value(number);
        };
    }
}
