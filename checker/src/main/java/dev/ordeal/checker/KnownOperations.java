package dev.ordeal.checker;

import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.Vocabulary;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Map;
import java.util.Optional;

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
        String plain = check.replaceAll("(?s)" + Models.FROM + ".*", "");
        if (TransactionCheck.named(plain).isPresent()) {
            return TRANSACTIONS;
        }
        return switch (plain) {
            case EventualSet.NAME -> EventualSet.WORDS;
            case OffsetLog.NAME -> OffsetLog.WORDS;
            default -> model(plain).map(Model::vocabulary).orElse(Vocabulary.NONE);
        };
    }

    private static Optional<Model<?>> model(String check) {
        for (String level : new String[] {LinearizableCheck.PREFIX, SequentialCheck.SEQUENTIAL}) {
            if (check.startsWith(level)) {
                return Models.named(check.substring(level.length()));
            }
        }
        // The session guarantees are for registers and stores.
        return SessionGuarantees.named(check).flatMap(sessions -> Models.named("kv"));
    }
}
