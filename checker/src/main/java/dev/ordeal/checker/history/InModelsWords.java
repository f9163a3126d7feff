package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.UnreadField;
import dev.ordeal.checker.answers.UserRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Reads a recorded history as a file is read for a model: with the usual names of operations, words such as `(nil)` for what is absent, and the
/// client as the owner of a lock that has no other.
public final class InModelsWords extends HistoryCopy {
    private final Vocabulary vocabulary;

    private InModelsWords(History history, Vocabulary vocabulary) {
        super(history);
        this.vocabulary = vocabulary;
    }

    /// The same history for this model. Its operations keep their numbers.
    ///
    /// @param how with the model's name and vocabulary
    public static History of(History history, Import how) {
        History translated = translate(history, how);
        OperationNames names = new OperationNames(how);
        Map<String, UserRules> rules = names.rules(how.rules().answers());
        List<UnreadField> unread = new ArrayList<>(history.doubts().unread());
        unread.removeIf(field ->
                rules.getOrDefault(names.of(field.f()), new UserRules()).names(field.name()));
        return translated.with(translated.doubts().withUnread(unread));
    }

    private static History translate(History history, Import how) {
        var again = history.doubts().again;
        if (again != null) {
            String[] rules = how.rules().answers().toArray(String[]::new);
            return again.apply(first ->
                    first.withModel(how.model())
                            .withVocabulary(how.vocabulary())
                            .withAnswers(rules));
        }
        InModelsWords words = new InModelsWords(history, how.vocabulary());
        int[] operationAt = history.operationByRank();
        for (int rank = 0; rank < operationAt.length; rank++) {
            words.event(rank, operationAt[rank]);
        }
        words.copy.columns.how =
                how.withStrictTypes(how.conventions().strictTypes() || history.hasStrictTypes());
        words.copy.columns.verbatim = history.columns.verbatim;
        words.copy.columns.line = history.columns.line;
        words.copy.columns.others = history.columns.others;
        return words.built();
    }

    @Override
    void invoke(int i, String process, String f, long now) {
        super.invoke(i, process, vocabulary.name(f).orElse(f), now);
    }
}
