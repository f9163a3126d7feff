package dev.ordeal.nemesis.client;

import dev.ordeal.checker.history.PlainValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One operation of a client, in the words of the history: `f`, `key` and `value`.
///
/// | data | f | argument | what [Completion.Ok] shows |
/// |---|---|---|---|
/// | `register` | `read` | none | the text; null: absent |
/// | | `write` | the text | nothing |
/// | | `cas` | a pair: what is expected (null: absent), and the new text. In a plan only the new text | nothing; [Completion.Refused] if another text was there |
/// | `append` | `append` | the element, a text | nothing |
/// | | `read` | none | the list, in its order; null: absent |
/// | `sus` | `declare` | the list | nothing; [Completion.Refused] if another list was declared first |
/// | | `read` | none | the list; null: none is declared |
/// | `set` | `add` | the element, a text | nothing |
/// | | `read` | none | the elements as a list, in any order; null: absent |
/// | `queue` | `enqueue` | the element, a text | nothing |
/// | | `dequeue` | none | the element that was taken; null: the queue was empty. Does not wait for one |
/// | `lock` | `acquire` | the owner, a text | the fencing token, a number; nothing if the lock has none. [Completion.Refused] if somebody holds it, at once or when the time is over |
/// | | `release` | the owner, a text | nothing: the owner held it until now. [Completion.Refused] if he did not hold it any longer |
/// | `ids` | `generate` | none | the id, a text or a number |
/// | `counter` | `increment` | by how much, a number | nothing |
/// | | `read` | none | the number; null: absent |
/// | `bank` | `write` | the balances of all accounts, a map from names to numbers | nothing |
/// | | `transfer` | a map: `from`, `to`, `amount` | nothing; [Completion.Refused] if the balance is too small |
/// | | `read` | none | the balances of all accounts, a map |
/// | `watch` | `write` | the text | nothing |
/// | | `watch` | none | the texts that the key was given, as a list in their order, as a watch delivers them: from the first up to the last that was acknowledged before the call, or further |
/// | `list-append` | `txn` | the steps: `["append", key, element]`, `["r", key, null]` | the steps, each read with the list that it saw; null: absent. [Completion.Refused] if it was rolled back because of others |
/// | `rw-register` | `txn` | the steps: `["w", key, text]`, `["r", key, null]` | the steps, each read with the text that it saw |
///
/// A key names its kind of data, so that a client knows what to read: `set1`, `queue1`, `counter1`. Keys of registers and lists are
/// `k1`, and rounds are `round 1`.
///
/// @param key null: the operation has no single key
/// @param argument null, a text, a number, or a list or map of these
public record Operation(String f, @Nullable String key, @Nullable Object argument) {
    public static final String READ = "read";
    public static final String WRITE = "write";
    public static final String CAS = "cas";
    public static final String APPEND = "append";
    public static final String ADD = "add";
    public static final String DECLARE = "declare";
    public static final String DELETE = "delete";
    public static final String INCREMENT = "increment";
    public static final String ENQUEUE = "enqueue";
    public static final String DEQUEUE = "dequeue";
    public static final String ACQUIRE = "acquire";
    public static final String RELEASE = "release";
    public static final String GENERATE = "generate";
    public static final String TRANSFER = "transfer";
    public static final String WATCH = "watch";
    public static final String TXN = "txn";

    private static final Set<String> NEED_ARGUMENT =
            Set.of(
                    WRITE, CAS, APPEND, ADD, DECLARE, INCREMENT, ENQUEUE, ACQUIRE, RELEASE,
                    TRANSFER, TXN);

    public Operation {
        if (f.isEmpty()) {
            throw new IllegalArgumentException("an operation without a name");
        }
        if (argument == null && needsArgument(f)) {
            throw new IllegalArgumentException(f + " without a value");
        }
        argument = copy(argument);
    }

    public static boolean needsArgument(String f) {
        return NEED_ARGUMENT.contains(f);
    }

    /// All integers get the same type, whichever library read them. Not List.copyOf, because a compare-and-set may expect null.
    private static @Nullable Object copy(@Nullable Object value) {
        return switch (value) {
            case Integer number -> Long.valueOf(number);
            case List<?> list -> list.stream().<@Nullable Object>map(Operation::copy).toList();
            case Map<?, ?> map -> {
                Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
                map.forEach((name, entry) -> copy.put(name, copy(entry)));
                yield Collections.unmodifiableMap(copy);
            }
            case null, default -> value;
        };
    }

    public static Operation read(String key) {
        return new Operation(READ, key, null);
    }

    public static Operation write(String key, String value) {
        return new Operation(WRITE, key, value);
    }

    /// Replaces the value of a key if it is the expected one; null: the key must be absent.
    public static Operation cas(String key, @Nullable String expected, String value) {
        return new Operation(CAS, key, Arrays.<@Nullable Object>asList(expected, value));
    }

    public static Operation append(String key, String element) {
        return new Operation(APPEND, key, element);
    }

    public static Operation add(String key, String element) {
        return new Operation(ADD, key, element);
    }

    /// Declares the list of a round.
    public static Operation declare(String key, List<String> names) {
        return new Operation(DECLARE, key, names);
    }

    public static Operation enqueue(String key, String element) {
        return new Operation(ENQUEUE, key, element);
    }

    public static Operation dequeue(String key) {
        return new Operation(DEQUEUE, key, null);
    }

    public static Operation acquire(String key, String owner) {
        return new Operation(ACQUIRE, key, owner);
    }

    public static Operation release(String key, String owner) {
        return new Operation(RELEASE, key, owner);
    }

    /// Requests an id that was never given.
    public static Operation generate(String key) {
        return new Operation(GENERATE, key, null);
    }

    public static Operation increment(String key, long by) {
        return new Operation(INCREMENT, key, by);
    }

    public static Operation transfer(String key, String from, String to, long amount) {
        Map<String, Object> order = new LinkedHashMap<>();
        order.put("from", from);
        order.put("to", to);
        order.put("amount", amount);
        return new Operation(TRANSFER, key, order);
    }

    /// Reads what a watch of the key delivers.
    public static Operation watch(String key) {
        return new Operation(WATCH, key, null);
    }

    public static Operation txn(List<Step> steps) {
        return new Operation(TXN, null, steps.stream().map(step -> step.form(null)).toList());
    }

    /// A step of a transaction: `f` is [#APPEND], `w` or `r`. A step that reads has no value.
    public record Step(String f, String key, @Nullable String value) {
        public static final String READ = "r";
        public static final String WRITE = "w";

        /// The step in the form of the history, with what it has seen if it reads.
        public List<@Nullable Object> form(@Nullable Object seen) {
            return Collections.unmodifiableList(
                    Arrays.<@Nullable Object>asList(f, key, reads() ? seen : value));
        }

        public boolean reads() {
            return f.equals(READ);
        }
    }

    /// Runs one step of a transaction.
    @FunctionalInterface
    public interface StepRunner {

        /// Returns what a step that reads has seen: a list or a value, or null if the key is absent. For other steps the result is
        /// ignored.
        @Nullable Object run(Step step) throws Exception;
    }

    /// Runs the steps of this transaction in their order, and returns its result in the form of the history.
    public List<Object> runSteps(StepRunner runner) throws Exception {
        List<Object> forms = new ArrayList<>();
        for (Step step : steps()) {
            forms.add(step.form(runner.run(step)));
        }
        return forms;
    }

    /// Returns the argument as an object of this type, such as `String`, `Long` or the record that it was drawn as; null if there is
    /// none.
    ///
    /// @throws IllegalArgumentException if it does not fit the type
    public <T> @Nullable T argument(Class<T> type) {
        return PlainValues.read(argument, type);
    }

    public List<Step> steps() {
        if (!f.equals(TXN) || !(argument instanceof List<?> forms)) {
            throw new IllegalArgumentException(f + " is no transaction");
        }
        return forms.stream().map(Operation::step).toList();
    }

    private static Step step(Object form) {
        if (form instanceof List<?> parts && parts.size() == 3) {
            Object value = parts.get(2);
            return new Step(
                    String.valueOf(parts.get(0)),
                    String.valueOf(parts.get(1)),
                    value == null ? null : value.toString());
        }
        throw new IllegalArgumentException(form + " is no step of a transaction");
    }

    public boolean reads() {
        return dev.ordeal.checker.history.Operation.reads(f, argument);
    }

    public String requiredKey() {
        return Objects.requireNonNull(key, () -> f + " without a key");
    }

    /// The argument, for operations whose argument is a text.
    public String text() {
        if (argument instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException(f + " needs a text, not " + argument);
    }

    public long number() {
        if (argument instanceof Number number) {
            return number.longValue();
        }
        throw new IllegalArgumentException(f + " needs a number, not " + argument);
    }

    /// A text from an argument that is a map, such as the account `from` of a transfer.
    public String text(String name) {
        return String.valueOf(entry(name));
    }

    public long number(String name) {
        if (entry(name) instanceof Number number) {
            return number.longValue();
        }
        throw new IllegalArgumentException(f + " needs a number as " + name + ": " + argument);
    }

    /// The balances that a `write` sets in the accounts of a bank.
    public Map<String, Long> balances() {
        if (!(argument instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException(f + " needs balances, not " + argument);
        }
        Map<String, Long> balances = new LinkedHashMap<>();
        map.keySet().forEach(name -> balances.put(String.valueOf(name), number(name.toString())));
        return balances;
    }

    private Object entry(String name) {
        Object entry = argument instanceof Map<?, ?> map ? map.get(name) : null;
        if (entry == null) {
            throw new IllegalArgumentException(f + " needs " + name + ": " + argument);
        }
        return entry;
    }

    /// The expected value of a compare-and-set; null: the key must be absent.
    public @Nullable String expected() {
        Object expected = pair().getFirst();
        return expected == null ? null : expected.toString();
    }

    public String replacement() {
        return Objects.requireNonNull(pair().getLast(), () -> f + " without a new value")
                .toString();
    }

    private List<? extends @Nullable Object> pair() {
        if (argument instanceof List<?> pair && pair.size() == 2) {
            return pair;
        }
        throw new IllegalArgumentException(f + " needs a pair, not " + argument);
    }

    /// The elements, for operations whose argument is a list.
    public List<String> texts() {
        if (argument instanceof List<?> list) {
            return list.stream().map(String::valueOf).toList();
        }
        throw new IllegalArgumentException(f + " needs a list, not " + argument);
    }

    public Operation with(@Nullable Object other) {
        return new Operation(f, key, other);
    }
}
