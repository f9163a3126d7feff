package dev.ordeal.checker.answers;

import static dev.ordeal.checker.answers.Shape.ABSENT;
import static dev.ordeal.checker.answers.Shape.DONE;
import static dev.ordeal.checker.answers.Shape.ECHO;
import static dev.ordeal.checker.answers.Shape.FALSE;
import static dev.ordeal.checker.answers.Shape.HTTP_CODE;
import static dev.ordeal.checker.answers.Shape.MISSING;
import static dev.ordeal.checker.answers.Shape.NEGATIVE;
import static dev.ordeal.checker.answers.Shape.NOT_OK;
import static dev.ordeal.checker.answers.Shape.NO_ECHO;
import static dev.ordeal.checker.answers.Shape.NO_VALUE;
import static dev.ordeal.checker.answers.Shape.NULL;
import static dev.ordeal.checker.answers.Shape.ONE;
import static dev.ordeal.checker.answers.Shape.OTHER_NUMBER;
import static dev.ordeal.checker.answers.Shape.REFUSED;
import static dev.ordeal.checker.answers.Shape.TRUE;
import static dev.ordeal.checker.answers.Shape.VALUE;
import static dev.ordeal.checker.answers.Shape.ZERO;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Another usual meaning of an operation's answers. It never decides a history: it can only make a verdict undecided.
///
/// @param rule as the user would say it, without the operation: `=0:done`
public record SecondReading(String f, String rule, Weight weight) {
    /// Which verdicts a reading puts in doubt.
    public enum Weight {
        /// A violation, if the reading explains it and a later read agrees. Without that read it would excuse too much.
        WEAK,
        /// A violation, if the reading explains it.
        USUAL,
        /// Also a valid history, if it is violated under the reading. The table learns nothing from these answers.
        STRONG,
        /// Strong if the table has a lock refused while it was free; otherwise usual.
        STRONG_IF_FREE
    }

    /// Whether the user could not say both.
    public boolean excludes(SecondReading other) {
        return f.equals(other.f)
                && (subject().equals(other.subject()) || ignores(other) || other.ignores(this));
    }

    private boolean ignores(SecondReading other) {
        return rule.startsWith(".") && rule.equals(other.rule.replaceAll("=.*", "=ignored"));
    }

    private String subject() {
        if (UserRules.CONVENTIONS.contains(rule.substring(1))) {
            return "convention";
        }
        return rule.matches(".+=(token|old|new|actual)") ? "side field" : rule;
    }

    /// Those for the answers that these tables have read.
    public static List<SecondReading> of(Collection<AnswerTable> tables) {
        List<SecondReading> readings = new ArrayList<>();
        List<Choice> choices = tables.stream().map(table -> new Choice(table, readings)).toList();
        boolean zeroReleases =
                choices.stream()
                        .anyMatch(each -> each.table.row == Row.ATTEMPT && each.onlyZeros());
        boolean okIsStatus = choices.stream().anyMatch(Choice::hasOkAsStatus);
        choices.stream()
                .filter(each -> each.table.rules.convention.isEmpty())
                .forEach(each -> each.addAll(zeroReleases, okIsStatus));
        return readings.stream().distinct().toList();
    }

    private record Choice(AnswerTable table, List<SecondReading> readings) {
        void addAll(boolean zeroReleases, boolean okIsStatus) {
            boolean statuses = some(HTTP_CODE) && !some(ONE, OTHER_NUMBER, NEGATIVE);
            boolean codes = some(ZERO) && !some(ONE, TRUE, DONE, HTTP_CODE);
            String errno = onlyZeros() ? "=0:done" : "=errno";
            readings.addAll(table.suggested);
            add(
                    some(DONE, TRUE, NULL, MISSING) ? Weight.STRONG : Weight.USUAL,
                    "=sqlstate",
                    some(Shape.SQLSTATE));
            usual(".ok=status", some(NOT_OK) && table.row != Row.WRITE);
            if (table.row.looksUp() && !okIsStatus) {
                // Go's `v, ok := m[k]`, where an empty value is left out.
                add(Weight.STRONG, ".ok=found", some(Shape.LINE_OK) && some(Shape.LINE_NOT_OK));
            }
            if (table.row.isConditional()) {
                boolean nulls =
                        some(NULL, MISSING)
                                && !some(FALSE, ZERO, REFUSED)
                                && table.rules.outcome("", null) == null;
                boolean tokens = table.row == Row.LOCK && some(ONE, OTHER_NUMBER) && some(NULL);
                add(
                        tokens ? Weight.USUAL : Weight.STRONG,
                        "=null:refused",
                        nulls && (tokens || some(TRUE, DONE)));
            }
            switch (table.row) {
                case READ -> {
                    usual("=http", statuses);
                    // A client that has a word for nothing needs no zero value.
                    if (!some(ABSENT)) {
                        table.zeroValues.forEach(zero -> usual("=" + zero + ":absent", true));
                    }
                }
                case WRITE -> {
                    Weight weight =
                            some(TRUE, DONE, MISSING, NULL, ECHO) ? Weight.USUAL : Weight.STRONG;
                    add(weight, "=false:done", some(FALSE));
                    boolean neverOk =
                            some(Shape.LINE_NOT_OK) && !some(DONE, MISSING, NULL, ECHO, NO_ECHO);
                    add(weight, ".ok=ignored", neverOk || (some(NOT_OK) && !some(DONE)));
                    usual("=http", statuses);
                    usual(some(ZERO) ? "=errno" : "=count", some(NEGATIVE));
                    usual("=null:refused", some(NULL) && some(DONE) && !some(VALUE));
                }
                case DELETE -> {
                    boolean values = some(VALUE) && !some(NO_VALUE);
                    add(
                            some(NULL) ? Weight.STRONG : Weight.USUAL,
                            "=old",
                            values
                                    && (some(NULL)
                                            || (some(ZERO, ONE) && some(ZERO, OTHER_NUMBER))));
                    add(Weight.STRONG, "=found", some(ABSENT) && some(DONE, MISSING, NULL));
                    usual("=true:done", some(TRUE) && !some(FALSE, ABSENT));
                    usual("=0:done", codes);
                    usual("=http", statuses);
                    usual(
                            "=ignored",
                            some(OTHER_NUMBER)
                                    && some(NO_VALUE)
                                    && some(ZERO, ONE, VALUE, HTTP_CODE));
                }
                case SUM -> {
                    usual("=old", some(NO_ECHO));
                    add(
                            Weight.STRONG,
                            "=new",
                            table.f.equals("add") && some(ECHO) && some(NO_ECHO));
                    add(
                            Weight.WEAK,
                            "=ignored",
                            onlyZeros()
                                    || (some(ONE, OTHER_NUMBER, NEGATIVE, HTTP_CODE)
                                            && !some(NO_ECHO)));
                    add(Weight.WEAK, "=count", some(ONE) && !some(OTHER_NUMBER, HTTP_CODE));
                    add(Weight.WEAK, "=http", statuses);
                }
                case CAS -> {
                    boolean bare = !some(TRUE, FALSE, DONE, REFUSED);
                    add(
                            some(ZERO) ? Weight.USUAL : Weight.WEAK,
                            errno,
                            bare && some(ZERO, ONE, OTHER_NUMBER) && !some(NULL));
                    add(
                            some(VALUE) ? Weight.USUAL : Weight.WEAK,
                            "=null:refused",
                            bare && some(NULL) && !some(ZERO, ECHO));
                    // Java's `putIfAbsent` answers null if it was done, and otherwise what it
                    // found. The table takes that for done, too, if it is 1 or the argument.
                    boolean previous =
                            table.f.equals("put-if-absent")
                                    && some(NULL, MISSING)
                                    && some(VALUE, ECHO, OTHER_NUMBER)
                                    && !some(FALSE);
                    add(
                            previous ? Weight.STRONG : Weight.USUAL,
                            "=old",
                            !some(DONE, REFUSED)
                                    && (previous
                                            || (some(VALUE, OTHER_NUMBER)
                                                    && (table.f.equals("cas") || some(NULL)))));
                    // Answers that are all 1, or all 0, say done or refused, even if that is a
                    // value.
                    boolean binary = some(ZERO, ONE) && !some(OTHER_NUMBER);
                    boolean values =
                            binary ? some(ZERO) && some(ONE) && !some(NO_VALUE) : some(VALUE);
                    add(
                            binary ? Weight.WEAK : Weight.USUAL,
                            "=new",
                            table.f.equals("cas") && bare && values);
                    usual(
                            "=count",
                            some(OTHER_NUMBER)
                                    && some(VALUE, HTTP_CODE)
                                    && (some(NO_VALUE) || !some(NULL)));
                    usual("=http", statuses);
                }
                case LOCK -> {
                    boolean strong = some(ZERO) && (zeroReleases || onlyZeros());
                    add(strong ? Weight.STRONG : Weight.USUAL, errno, codes || strong);
                    usual("=count", some(ONE) && !some(OTHER_NUMBER, HTTP_CODE));
                    add(
                            some(OTHER_NUMBER) && !strong ? Weight.STRONG_IF_FREE : Weight.USUAL,
                            "=new",
                            some(ZERO));
                    usual("=http", statuses);
                }
                case ATTEMPT -> {
                    add(Weight.STRONG, errno, codes);
                    usual("=ignored", some(ZERO, ONE) && some(OTHER_NUMBER));
                }
                default -> {}
            }
        }

        /// Whether its lines say `ok` although it looks nothing up and has no condition.
        boolean hasOkAsStatus() {
            return some(Shape.LINE_OK) && !table.row.looksUp() && !table.row.isConditional();
        }

        boolean onlyZeros() {
            return some(ZERO) && !some(ONE, OTHER_NUMBER, NEGATIVE, HTTP_CODE, TRUE, DONE);
        }

        private boolean some(Shape... shapes) {
            return Stream.of(shapes).anyMatch(table.shapes::contains);
        }

        private void usual(String rule, boolean fits) {
            add(Weight.USUAL, rule, fits);
        }

        private void add(Weight weight, String rule, boolean fits) {
            if (fits) {
                readings.add(new SecondReading(table.f, rule, weight));
            }
        }
    }
}
