package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.SecondReading;
import dev.ordeal.checker.answers.UnclearAnswer;
import dev.ordeal.checker.answers.UnreadField;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What the reading of a history's requests and answers left open, and the way to read the answers again.
public final class Doubts {
    static final Doubts NONE = new Doubts(Map.of(), List.of(), null, null);

    /// By operation: its first answer that neither the table nor the user explains.
    private final Map<String, UnclearAnswer> unclear;

    private final List<SecondReading> readings;

    /// Reads the recorded answers with changed settings; null if they were not kept.
    final @Nullable Function<UnaryOperator<Import>, History> again;

    /// The history with its lines, before its answers were read.
    private final @Nullable History recorded;

    private final List<UnreadField> unread;

    Doubts(
            Map<String, UnclearAnswer> unclear,
            List<SecondReading> readings,
            @Nullable Function<UnaryOperator<Import>, History> again,
            @Nullable History recorded) {
        this(unclear, readings, again, recorded, List.of());
    }

    private Doubts(
            Map<String, UnclearAnswer> unclear,
            List<SecondReading> readings,
            @Nullable Function<UnaryOperator<Import>, History> again,
            @Nullable History recorded,
            List<UnreadField> unread) {
        this.unread = List.copyOf(unread);
        this.recorded = recorded;
        this.unclear = unclear;
        this.readings = readings;
        this.again = again;
    }

    /// Sentences about answers of an unknown meaning, each with its line. Their outcomes are unknown.
    public List<String> unclear() {
        return unclear.values().stream().map(UnclearAnswer::sentence).toList();
    }

    /// The same answers, with the rules that could explain them.
    public List<UnclearAnswer> unclearAnswers() {
        return List.copyOf(unclear.values());
    }

    /// The fields of requests that the model does not read, and that may matter.
    public List<UnreadField> unread() {
        return unread;
    }

    Doubts withUnread(List<UnreadField> fields) {
        return new Doubts(unclear, readings, again, recorded, fields);
    }

    /// The history as it is read with these further rules of `--answers`.
    public History withAnswers(String... rules) {
        return Objects.requireNonNull(again).apply(how -> how.withAnswers(rules));
    }

    public List<SecondReading> readings() {
        return readings;
    }

    /// The history under some of these readings.
    public History under(List<SecondReading> chosen) {
        return withAnswers(rules(chosen));
    }

    private static String[] rules(List<SecondReading> chosen) {
        return chosen.stream().map(one -> one.f() + one.rule()).toArray(String[]::new);
    }

    /// The line of the first answer to which these readings give another meaning.
    public String place(List<SecondReading> chosen) {
        History before = Objects.requireNonNull(recorded);
        History usual = InModelsWords.of(before, before.columns.how);
        History other = InModelsWords.of(before, before.columns.how.withAnswers(rules(chosen)));
        int changed =
                IntStream.range(0, Math.min(usual.size(), other.size()))
                        .filter(i ->
                                !usual.operation(i).equals(other.operation(i))
                                        || usual.version(i) != other.version(i))
                        .findFirst()
                        .orElse(0);
        // A drain has become several operations.
        return before.columns.place(
                usual.size() == before.size()
                        ? changed
                        : IntStream.range(0, before.size())
                                .filter(i -> before.invokedNanos(i) >= usual.invokedNanos(changed))
                                .findFirst()
                                .orElse(0));
    }

    /// The doubts about a history that this change makes.
    Doubts after(UnaryOperator<History> change) {
        return again == null
                ? this
                : new Doubts(unclear, readings, again.andThen(change), recorded, unread);
    }

    Doubts without(Collection<String> operations) {
        Map<String, UnclearAnswer> kept = new LinkedHashMap<>(unclear);
        kept.keySet().removeAll(operations);
        List<UnreadField> ofOthers =
                unread.stream().filter(field -> !operations.contains(field.f())).toList();
        return new Doubts(kept, readings, again, recorded, ofOthers);
    }
}
