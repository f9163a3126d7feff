package dev.ordeal.checker.history;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings for what other tools' files leave open.
///
/// @param model the name of the model that will judge the history, for formats with more than every model needs; may be empty
/// @param vocabulary of that model
public record Import(
        Conventions conventions, Times times, Rules rules, String model, Vocabulary vocabulary) {
    /// The default settings: nil is absent, and nothing else is special.
    public static final Import USUAL =
            new Import(Conventions.NONE, new Times(null, false), Rules.NONE, "", Vocabulary.NONE);

    /// How the file writes values and outcomes.
    ///
    /// @param nilIsUnknown whether a successful read of `nil` means "any value" (as in Knossos) instead of *absent*
    /// @param tuples whether every value is `[key value]`, as Jepsen's independent workloads write them
    /// @param refusals whether a failed compare-and-set without an error found another value; otherwise it only did not happen
    /// @param strictTypes whether the number 5 and the text `"5"` are different values and keys
    public record Conventions(
            boolean nilIsUnknown, boolean tuples, boolean refusals, boolean strictTypes) {
        static final Conventions NONE = new Conventions(false, false, false, false);
    }

    /// How the times of the file are read.
    ///
    /// @param unit null: it is guessed
    /// @param sorted whether to sort the lines by time first, for a file with the logs of several clients one after the other
    public record Times(@Nullable TimeUnits unit, boolean sorted) {}

    /// What the user says that the words of the file mean.
    ///
    /// @param operations the names of operations that the file writes as numbers from 0, and as `set=put` what other names mean
    /// @param answers such as `cas=0:done`
    /// @param fields such as `op_type=op`
    public record Rules(List<String> operations, List<String> answers, List<String> fields) {
        static final Rules NONE = new Rules(List.of(), List.of(), List.of());

        public Rules {
            operations = List.copyOf(operations);
            answers = List.copyOf(answers);
            fields = List.copyOf(fields);
        }
    }

    /// The default settings of a format.
    public static Import of(HistoryFormat format) {
        return format.usual();
    }

    public Import withNilUnknown(boolean unknown) {
        Conventions old = conventions;
        return with(new Conventions(unknown, old.tuples, old.refusals, old.strictTypes));
    }

    public Import withTuples(boolean keyed) {
        Conventions old = conventions;
        return with(new Conventions(old.nilIsUnknown, keyed, old.refusals, old.strictTypes));
    }

    public Import withRefusals(boolean observed) {
        Conventions old = conventions;
        return with(new Conventions(old.nilIsUnknown, old.tuples, observed, old.strictTypes));
    }

    public Import withStrictTypes(boolean strict) {
        Conventions old = conventions;
        return with(new Conventions(old.nilIsUnknown, old.tuples, old.refusals, strict));
    }

    public Import withUnit(@Nullable TimeUnits unit) {
        return new Import(conventions, new Times(unit, times.sorted), rules, model, vocabulary);
    }

    public Import withSorted(boolean byTime) {
        return new Import(conventions, new Times(times.unit, byTime), rules, model, vocabulary);
    }

    public Import withOperations(List<String> names) {
        return with(new Rules(names, rules.answers, rules.fields));
    }

    /// Adds rules as `--answers` takes them: `"put=ignored,cas=0:done"`.
    public Import withAnswers(String... answers) {
        Stream<String> added = Stream.of(answers).flatMap(some -> Stream.of(some.split(",", -1)));
        List<String> joined = Stream.concat(rules.answers.stream(), added).toList();
        return with(new Rules(rules.operations, joined, rules.fields));
    }

    /// Sets the rules of `--fields`, such as `op_type=op`.
    public Import withFields(List<String> fields) {
        return with(new Rules(rules.operations, rules.answers, fields));
    }

    public Import withModel(String name) {
        return new Import(conventions, times, rules, name, vocabulary);
    }

    public Import withVocabulary(Vocabulary words) {
        return new Import(conventions, times, rules, model, words);
    }

    private Import with(Conventions others) {
        return new Import(others, times, rules, model, vocabulary);
    }

    private Import with(Rules others) {
        return new Import(conventions, times, others, model, vocabulary);
    }

    /// The answer for a missing key.
    public @Nullable Object nothing() {
        return model.equals("kv-append") ? "" : null;
    }
}
