package dev.ordeal.checker.history;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings for what other tools' files leave open.
///
/// @param nilIsUnknown whether a successful read of `nil` means "any value" (as in Knossos) instead of *absent*
/// @param tuples whether every value is `[key value]`, as Jepsen's independent workloads write them
/// @param refusals whether a failed compare-and-set without an error found another value; otherwise it only did not happen
/// @param unit of times; null: it is guessed
/// @param sorted whether to sort the lines by time first, for a file with the logs of several clients one after the other
/// @param operations the names of operations that the file writes as numbers from 0, and as `set=put` what other names mean
/// @param model the name of the model that will judge the history, for formats with more than every model needs; may be empty
/// @param vocabulary of that model
/// @param answers what the user says that answers mean: `cas=0:done`
/// @param fields what the user says that fields are: `op_type=op`
/// @param strictTypes whether the number 5 and the text `"5"` are different values and keys
public record Import(
        boolean nilIsUnknown,
        boolean tuples,
        boolean refusals,
        @Nullable TimeUnits unit,
        boolean sorted,
        List<String> operations,
        String model,
        Vocabulary vocabulary,
        List<String> answers,
        List<String> fields,
        boolean strictTypes) {
    /// The default settings: nil is absent, and nothing else is special.
    public static final Import USUAL =
            new Import(
                    /* nilIsUnknown= */ false,
                    /* tuples= */ false,
                    /* refusals= */ false,
                    /* unit= */ null,
                    /* sorted= */ false,
                    /* operations= */ List.of(),
                    /* model= */ "",
                    Vocabulary.NONE,
                    /* answers= */ List.of(),
                    /* fields= */ List.of(),
                    /* strictTypes= */ false);

    public Import {
        operations = List.copyOf(operations);
        answers = List.copyOf(answers);
        fields = List.copyOf(fields);
    }

    /// The default settings of a format.
    public static Import of(HistoryFormat format) {
        return format.usual();
    }

    public Import withNilUnknown(boolean unknown) {
        return new Import(
                unknown,
                tuples,
                refusals,
                unit,
                sorted,
                operations,
                model,
                vocabulary,
                answers,
                fields,
                strictTypes);
    }

    public Import withTuples(boolean keyed) {
        return new Import(
                nilIsUnknown,
                keyed,
                refusals,
                unit,
                sorted,
                operations,
                model,
                vocabulary,
                answers,
                fields,
                strictTypes);
    }

    public Import withRefusals(boolean observed) {
        return new Import(
                nilIsUnknown,
                tuples,
                observed,
                unit,
                sorted,
                operations,
                model,
                vocabulary,
                answers,
                fields,
                strictTypes);
    }

    public Import withUnit(@Nullable TimeUnits times) {
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                times,
                sorted,
                operations,
                model,
                vocabulary,
                answers,
                fields,
                strictTypes);
    }

    public Import withSorted(boolean byTime) {
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                unit,
                byTime,
                operations,
                model,
                vocabulary,
                answers,
                fields,
                strictTypes);
    }

    public Import withOperations(List<String> names) {
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                unit,
                sorted,
                names,
                model,
                vocabulary,
                answers,
                fields,
                strictTypes);
    }

    public Import withModel(String name) {
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                unit,
                sorted,
                operations,
                name,
                vocabulary,
                answers,
                fields,
                strictTypes);
    }

    public Import withVocabulary(Vocabulary words) {
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                unit,
                sorted,
                operations,
                model,
                words,
                answers,
                fields,
                strictTypes);
    }

    /// Adds rules as `--answers` takes them: `"put=ignored,cas=0:done"`.
    public Import withAnswers(String... rules) {
        Stream<String> added = Stream.of(rules).flatMap(some -> Stream.of(some.split(",", -1)));
        List<String> joined = Stream.concat(answers.stream(), added).toList();
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                unit,
                sorted,
                operations,
                model,
                vocabulary,
                joined,
                fields,
                strictTypes);
    }

    /// Sets the rules of `--fields`, such as `op_type=op`.
    public Import withFields(List<String> rules) {
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                unit,
                sorted,
                operations,
                model,
                vocabulary,
                answers,
                rules,
                strictTypes);
    }

    public Import withStrictTypes(boolean strict) {
        return new Import(
                nilIsUnknown,
                tuples,
                refusals,
                unit,
                sorted,
                operations,
                model,
                vocabulary,
                answers,
                fields,
                strict);
    }

    /// The answer for a missing key.
    public @Nullable Object nothing() {
        return model.equals("kv-append") ? "" : null;
    }
}
