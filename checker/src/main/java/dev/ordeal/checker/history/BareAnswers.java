package dev.ordeal.checker.history;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Reads the answers that mean several things: `0`, `1`, `false`, `null`, `503`. It looks at all answers of one operation together.
/// Where they do not decide it, the outcome is left open, and a note says so.
final class BareAnswers {
    private static final Set<Long> HTTP =
            Set.of(
                    200L, 201L, 202L, 204L, 400L, 401L, 403L, 404L, 408L, 409L, 410L, 412L, 423L,
                    429L, 500L, 502L, 503L, 504L);

    /// Writes show the habits of a client, and locks those of their releases.
    private static final List<Reply> ORDER =
            List.of(
                    Reply.RECEIPT,
                    Reply.SUM,
                    Reply.GRANT,
                    Reply.SUCCESS,
                    Reply.REMOVAL,
                    Reply.TRUTH,
                    Reply.STEPS,
                    Reply.OWN,
                    Reply.VALUE);

    private final Answered operations;
    private final Columns columns;
    private final Values values;

    /// Whether changes answer statuses of HTTP, or 0 for success.
    private boolean statuses;

    private boolean returnCodes;

    /// Whether writes answer `true` or 1 whatever was there, so that these say little.
    private final BitSet receipts = new BitSet();

    private BareAnswers(Answered operations) {
        this.operations = operations;
        columns = operations.columns;
        values = operations.values;
    }

    static void read(Answered operations) {
        BareAnswers answers = new BareAnswers(operations);
        BitSet seen = new BitSet();
        Columns columns = operations.columns;
        List<int[]> kinds =
                operations
                        .all(i -> operations.reply(i) != null)
                        .filter(i -> isFirst(seen, columns.f[i]))
                        .mapToObj(first -> operations.all(i -> columns.f[i] == columns.f[first]))
                        .map(kind -> kind.filter(operations::isOk).toArray())
                        .filter(kind -> kind.length > 0)
                        .toList();
        for (Reply reply : ORDER) {
            kinds.stream()
                    .filter(kind -> operations.reply(kind[0]) == reply)
                    .forEach(kind -> answers.read(reply, kind));
        }
    }

    private static boolean isFirst(BitSet seen, int f) {
        boolean first = !seen.get(f);
        seen.set(f);
        return first;
    }

    /// @param kind the operations with one name that returned
    private void read(Reply reply, int[] kind) {
        if (reply == Reply.VALUE || reply == Reply.OWN) {
            values(reply, kind);
            return;
        }
        int[] numbers = those(kind, i -> isBare(i) && values.isLong(answer(i)));
        // Many clients repeat the argument.
        if (all(numbers, i -> answer(i) == columns.argument[i]) && reply != Reply.TRUTH) {
            numbers = new int[0];
        } else if (areStatuses(reply, numbers)) {
            Arrays.stream(numbers).filter(i -> number(i) != 1).forEach(this::status);
            statuses = true;
            numbers = those(numbers, i -> answer(i) == operations.one);
        }
        int[] falses = those(kind, i -> answer(i) == operations.no && !isValue(i));
        if (reply != Reply.RECEIPT && reply != Reply.REMOVAL && reply != Reply.TRUTH) {
            Arrays.stream(falses).forEach(this::refused);
        }
        switch (reply) {
            case RECEIPT -> receipts(kind, numbers, falses);
            case SUM -> sums(kind, numbers);
            case GRANT -> {
                returnCodes |= new LockNumbers(operations, kind, numbers).read(returnCodes);
                nulls(kind, falses.length > 0);
            }
            case SUCCESS -> {
                successes(kind, numbers);
                nulls(kind, falses.length > 0);
            }
            case REMOVAL -> new Deletes(operations, kind).read(returnCodes, receipts);
            case TRUTH -> truths(kind, numbers);
            case STEPS -> steps(kind);
            case VALUE, ELEMENTS, ENTRIES, NUMBER, OWN -> {}
        }
    }

    private boolean areStatuses(Reply reply, int[] numbers) {
        boolean counts = reply == Reply.SUM || reply == Reply.GRANT;
        IntPredicate usual = i -> HTTP.contains(number(i)) && !operations.written().get(answer(i));
        return any(numbers, usual)
                && all(numbers, usual.or(i -> number(i) == 0 || (number(i) == 1 && !counts)))
                && !(reply == Reply.SUM && any(numbers, i -> Math.abs(amount(i)) >= 100));
    }

    private void status(int i) {
        operations.notes.add(
                "the numbers that %s answered were taken for statuses of HTTP"
                        .formatted(operations.f(i)));
        Said said = number(i) == 0 ? Said.UNKNOWN : Said.status(number(i));
        if (said == Said.DONE) {
            operations.affirmed.set(i);
            operations.answer(i, Values.NONE);
        } else if (said == Said.UNKNOWN) {
            operations.open(i, "status " + number(i));
        } else {
            operations.denied(i, said);
        }
    }

    /// A number that nobody wrote is a status where other answers are, or where no number can be a value.
    private void values(Reply reply, int[] kind) {
        Denial denial = operations.denial(kind[0]);
        if (!denial.asksOrUnknown() && (reply == Reply.VALUE || columns.verbatim)) {
            Arrays.stream(kind)
                    .filter(i -> answer(i) == operations.no && !isValue(i))
                    .forEach(this::refused);
        }
        if (reply == Reply.VALUE && denial == Denial.NOTHING) {
            falseForNothing(kind);
        }
        int[] codes = those(kind, i -> reply == Reply.VALUE && isErrorCode(i));
        if (codes.length == 0
                || operations.all(i -> operations.reply(i) == Reply.SUM).count() > 0) {
            return;
        }
        BitSet written = operations.written();
        boolean numbers =
                written.stream().anyMatch(v -> values.isLong(v) || values.isNumberText(v));
        if (statuses || !(numbers || written.isEmpty())) {
            Arrays.stream(codes).forEach(this::status);
        }
    }

    /// PHP's clients answer `false` for what is absent. It is a value where anybody wrote `true` or `false`.
    private void falseForNothing(int[] kind) {
        for (int i : those(kind, i -> answer(i) == operations.no && isBare(i))) {
            BitSet written = operations.written();
            if (!written.isEmpty() && !written.get(operations.no) && !written.get(operations.yes)) {
                operations.notes.add(
                        operations.f(i)
                                + " answered false, which nobody wrote: that was taken to mean that nothing was there");
                operations.denied(i, Said.ABSENT);
            }
        }
    }

    private boolean isErrorCode(int i) {
        return values.isLong(answer(i))
                && number(i) >= 400
                && HTTP.contains(number(i))
                && isBare(i)
                && !operations.written().get(answer(i));
    }

    private void receipts(int[] kind, int[] numbers, int[] falses) {
        int[] zeros = those(numbers, i -> number(i) == 0);
        int ones = those(numbers, i -> number(i) == 1).length;
        returnCodes |= zeros.length > 0 && all(numbers, i -> number(i) <= 0);
        // Offsets count from 0, and a write may answer the value that it replaced.
        boolean offsets = zeros.length >= ones && zeros.length > 0 && zeros[0] == numbers[0];
        if (ones > 0 && ones + zeros.length == numbers.length && !offsets) {
            zerosAmongOnes(kind, those(zeros, i -> !isValue(i)));
        }
        negatives(numbers);
        if (falses.length > 0 && mayTellWhatWasThere(kind, falses)) {
            boolean done = any(falses, shown());
            for (int i : falses) {
                if (done) {
                    operations.notes.add(
                            "%s answered false, and its value was read: that was taken to mean that nothing was there before"
                                    .formatted(operations.f(i)));
                    operations.answer(i, Values.NONE);
                } else {
                    operations.ambiguous(
                            i, "that it was refused, or that nothing was there before");
                }
            }
        } else {
            Arrays.stream(falses).forEach(this::refused);
        }
        for (int i : kind) {
            boolean plain = answer(i) == operations.yes || answer(i) == operations.one;
            boolean code = returnCodes && answer(i) == operations.zero && isBare(i);
            if ((plain || code) && !isValue(i)) {
                receipts.set(answer(i));
                operations.answer(i, Values.NONE);
            }
        }
    }

    /// A write may answer how many rows it wrote, or how many keys it made. It is the second if somebody read what only a write with
    /// the answer 0 wrote, and no key was made twice without a delete.
    private void zerosAmongOnes(int[] kind, int[] zeros) {
        int[] ones = those(kind, i -> answer(i) == operations.one);
        long keys = Arrays.stream(ones).map(i -> columns.key[i]).distinct().count();
        long deletes = operations.all(i -> operations.reply(i) == Reply.REMOVAL).count();
        BitSet zero = new BitSet();
        Arrays.stream(zeros).forEach(zero::set);
        BitSet ofOthers = operations.writtenBy(i -> !zero.get(i));
        boolean done =
                ones.length <= keys + deletes
                        && any(zeros, shown().and(i -> !ofOthers.get(columns.argument[i])));
        for (int i : zeros) {
            if (done) {
                operations.notes.add(
                        operations.f(i)
                                + " answered 0, and its value was read: that was taken to mean that the key was not new");
                operations.answer(i, Values.NONE);
            } else {
                operations.ambiguous(i, "that no row or no new key was written");
            }
        }
    }

    /// Whether `false` may say that a write replaced nothing: no write that answered `true` was the first of its key, or came before
    /// one that answered `false`, without a delete. Only writes that replace a value can say that.
    private boolean mayTellWhatWasThere(int[] kind, int[] falses) {
        if (!Set.of("put", "write").contains(operations.f(kind[0]))
                || any(kind, i -> answer(i) != operations.yes && answer(i) != operations.no)) {
            return false;
        }
        Set<Integer> begun = new HashSet<>();
        Set<Integer> deleted = new HashSet<>();
        operations
                .all(i -> operations.reply(i) == Reply.REMOVAL)
                .forEach(i -> deleted.add(columns.key[i]));
        int[] firstFalse = new int[values.size() + 1];
        Arrays.fill(firstFalse, History.NEVER);
        for (int i : falses) {
            int key = columns.key[i] + 1;
            firstFalse[key] = Math.min(firstFalse[key], columns.invokeRank[i]);
        }
        for (int i : kind) {
            int key = columns.key[i];
            if (answer(i) == operations.yes) {
                if (firstFalse[key + 1] > columns.returnRank[i]) {
                    return false;
                }
                begun.add(key);
            } else if (begun.contains(key) && !deleted.contains(key)) {
                return false;
            }
        }
        return true;
    }

    /// The writes whose value is in some answer.
    private IntPredicate shown() {
        BitSet seen = new BitSet();
        operations
                .all(i -> operations.reply(i) == Reply.VALUE && answer(i) > Values.ABSENT)
                .forEach(i -> seen.set(answer(i)));
        return i -> columns.argument[i] > Values.ABSENT && seen.get(columns.argument[i]);
    }

    private void negatives(int[] numbers) {
        if (all(numbers, i -> number(i) <= 1)) {
            Arrays.stream(numbers)
                    .filter(i -> operations.isOk(i) && number(i) < 0 && !isValue(i))
                    .forEach(i -> operations.ambiguous(i, "any error"));
        }
    }

    private void sums(int[] kind, int[] numbers) {
        Arrays.stream(kind)
                .filter(i -> answer(i) == operations.yes)
                .forEach(i -> operations.answer(i, Values.NONE));
        if (numbers.length == 0) {
            return;
        }
        String f = operations.f(numbers[0]);
        IntPredicate adds = i -> operations.reply(i) == Reply.SUM && values.isLong(answer(i));
        boolean codes =
                all(numbers, i -> number(i) == 0)
                        && operations.all(adds).allMatch(i -> number(i) == 0);
        if (codes) {
            operations.notes.add(
                    f + " always answered 0, which was taken for success, and not for a sum");
            Arrays.stream(numbers).forEach(i -> operations.answer(i, Values.NONE));
            returnCodes = true;
        }
    }

    private long amount(int i) {
        return values.isLong(columns.argument[i]) ? values.asLong(columns.argument[i]) : 1;
    }

    private void successes(int[] kind, int[] numbers) {
        String f = operations.f(kind[0]);
        if (f.equals("cas") && foundValues(kind, numbers)) {
            return;
        }
        // What a conditional write found, where it answers null if it found nothing.
        boolean found =
                operations.denial(kind[0]) == Denial.MISMATCH
                        && any(kind, i -> answer(i) == Values.ABSENT)
                        && all(numbers, i -> operations.written().get(answer(i)));
        if (found || any(numbers, i -> number(i) > 1 && !f.equals("cas"))) {
            return;
        }
        negatives(numbers);
        boolean observes = operations.denial(kind[0]) == Denial.FALSE;
        boolean truths =
                any(kind, i -> answer(i) == operations.one || answer(i) == operations.yes)
                        || (!returnCodes && grantsAreTruths());
        for (int i : those(numbers, operations::isOk)) {
            if (number(i) == 1) {
                operations.affirmed.set(i);
                operations.answer(i, observes ? operations.yes : answer(i));
            } else if (number(i) == 0) {
                zero(i, truths);
            }
        }
        Arrays.stream(kind)
                .filter(i -> observes && operations.changed.get(i))
                .forEach(i -> operations.answer(i, operations.yes));
    }

    private boolean grantsAreTruths() {
        return operations
                .all(i -> operations.reply(i) == Reply.GRANT)
                .anyMatch(operations.affirmed::get);
    }

    /// @param truths whether other answers show that 0 is false
    private void zero(int i, boolean truths) {
        if (returnCodes) {
            operations.answer(i, Values.NONE);
        } else if (truths || operations.denial(i) == Denial.MISMATCH) {
            refused(i);
        } else {
            operations.ambiguous(i, "success, or that nothing was changed");
        }
    }

    /// Reads the answers of compare-and-sets that are values, and returns whether their numbers are such.
    private boolean foundValues(int[] kind, int[] numbers) {
        boolean previous = any(numbers, i -> answer(i) == part(i, 0) && number(i) > 1);
        for (int i : those(kind, i -> isBare(i) && answer(i) > Values.ABSENT)) {
            int answer = answer(i);
            boolean other = answer != part(i, 0) && answer != part(i, 1);
            if (other && (values.isText(answer) ? isValue(i) : previous && values.isLong(answer))) {
                operations.denied(i, Said.MISMATCH);
            }
        }
        boolean values =
                all(numbers, i -> answer(i) == part(i, 0))
                        || all(numbers, i -> answer(i) == part(i, 1));
        if (values && !previous && !returnCodes && all(numbers, i -> number(i) <= 1)) {
            Arrays.stream(numbers)
                    .filter(i -> number(i) == 0)
                    .forEach(i -> operations.ambiguous(i, "false, or one of its values"));
        }
        return previous || values;
    }

    private int part(int i, int place) {
        int pair = columns.argument[i];
        return values.isList(pair) && values.listSize(pair) == 2
                ? values.element(pair, place)
                : Values.NONE;
    }

    /// `null` is a refusal where success is said in so many words, as by `SET NX` in Redis.
    private void nulls(int[] kind, boolean refusesOtherwise) {
        IntPredicate affirms = i -> operations.affirmed.get(i) || answer(i) == operations.yes;
        int[] silent = those(kind, i -> operations.isOk(i) && answer(i) <= Values.ABSENT);
        boolean words = silent.length > 0 && any(kind, affirms);
        boolean tokens =
                operations.reply(kind[0]) == Reply.GRANT
                        && any(kind, i -> answer(i) > Values.ABSENT && isToken(i));
        for (int i : those(silent, affirms.negate())) {
            boolean isNull = answer(i) == Values.ABSENT;
            if (words && isNull && !refusesOtherwise) {
                refused(i);
            } else if ((words && (isNull || columns.verbatim)) || (tokens && isNull)) {
                operations.ambiguous(i, "success or a refusal");
            }
        }
    }

    private boolean isToken(int i) {
        return answer(i) != columns.argument[i] && answer(i) != operations.no;
    }

    private void truths(int[] kind, int[] numbers) {
        Arrays.stream(numbers)
                .filter(i -> number(i) == 0 || number(i) == 1)
                .forEach(i -> operations.answer(i, values.of(number(i) == 1)));
        // A request that is refused for what is missing says by its success that it was there.
        boolean denies = any(kind, i -> answer(i) == operations.no && !isBare(i));
        for (int i : those(kind, i -> operations.isOk(i) && answer(i) <= Values.ABSENT)) {
            operations.answer(
                    i, denies || operations.affirmed.get(i) ? operations.yes : Values.NONE);
        }
    }

    private void steps(int[] kind) {
        Arrays.stream(kind)
                .filter(i -> columns.verbatim && answer(i) == operations.yes)
                .forEach(i -> operations.answer(i, columns.argument[i]));
    }

    private void refused(int i) {
        operations.denied(i, Said.MISMATCH);
    }

    private boolean isValue(int i) {
        return answer(i) == columns.argument[i]
                || (operations.reply(i) != Reply.GRANT && operations.written().get(answer(i)));
    }

    private boolean isBare(int i) {
        return !operations.settled.get(i);
    }

    private int answer(int i) {
        return operations.answer(i);
    }

    /// The answer if it is a whole number; otherwise one that no rule is about.
    private long number(int i) {
        return values.isLong(answer(i)) ? values.asLong(answer(i)) : Long.MAX_VALUE;
    }

    static int[] those(int[] operations, IntPredicate which) {
        return IntStream.of(operations).filter(which).toArray();
    }

    static boolean any(int[] operations, IntPredicate which) {
        return IntStream.of(operations).anyMatch(which);
    }

    static boolean all(int[] operations, IntPredicate which) {
        return IntStream.of(operations).allMatch(which);
    }
}
