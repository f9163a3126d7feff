package dev.ordeal.checker.data;

import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.Vocabulary;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What readers of histories must know of each check.
public final class KnownOperations {
    private static final Vocabulary TRANSACTIONS =
            new Vocabulary(
                    Map.of("txn", Denial.NOT_DONE),
                    Map.of("transaction", "txn", "tx", "txn"),
                    Map.of("txn", Reply.STEPS));

    private KnownOperations() {}

    /// The words of the check with this name, such as `linearizable register` or `set-full`.
    public static Vocabulary of(String check) {
        String[] parts = check.split(Models.FROM, 2);
        Vocabulary words = ofModel(parts[0]);
        return parts.length == 1
                ? words
                : new Vocabulary(
                        words.operations(),
                        words.synonyms(),
                        words.replies(),
                        withParts(Start.value(parts[1])).toList(),
                        words.wholeCalls());
    }

    private static Stream<Object> withParts(@Nullable Object value) {
        Collection<?> parts =
                switch (value) {
                    case Map<?, ?> map -> map.values();
                    case List<?> list -> list;
                    case null, default -> List.of();
                };
        return Stream.concat(
                Stream.ofNullable(value), parts.stream().flatMap(KnownOperations::withParts));
    }

    private static Vocabulary ofModel(String plain) {
        if (TransactionCheck.named(plain).isPresent()) {
            return TRANSACTIONS;
        }
        if (SessionGuarantees.named(plain).isPresent()) {
            // They are for registers and stores, and must know what each operation saw.
            Vocabulary store = ofModel(LinearizableCheck.PREFIX + "kv");
            Map<String, Denial> operations = new HashMap<>(store.operations());
            operations.keySet().removeAll(Set.of("read-or-absent", "cas-or-same"));
            return new Vocabulary(operations, store.synonyms(), store.replies());
        }
        return switch (plain) {
            case EventualSet.NAME -> EventualSet.WORDS;
            case OffsetLog.NAME -> OffsetLog.WORDS;
            case LockHolders.NAME -> ofModel(LinearizableCheck.PREFIX + plain);
            default -> model(plain).map(Model::vocabulary).orElse(Vocabulary.NONE);
        };
    }

    private static Optional<Model<?>> model(String check) {
        for (String level :
                new String[] {
                    LinearizableCheck.PREFIX,
                    SequentialCheck.SEQUENTIAL,
                    StaleReadsCheck.PREFIX,
                    BankSnapshots.PREFIX
                }) {
            if (check.startsWith(level)) {
                return Models.named(check.substring(level.length()));
            }
        }
        return Optional.empty();
    }
}
