package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.UserRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Gives the operations of a file the names that the model has for them: as the user said, or as people usually call them.
public final class OperationNames {
    private final Vocabulary vocabulary;

    /// The names of the operations 0, 1, 2, …
    private final List<String> numbered = new ArrayList<>();

    /// By name in the file, in [plain][Vocabulary#plain] letters.
    private final Map<String, String> said = new HashMap<>();

    private final Map<String, String> found = new HashMap<>();

    /// Those that only have another name in the model, for a note.
    private final Map<String, String> others = new TreeMap<>();

    public OperationNames(Import how) {
        vocabulary = how.vocabulary();
        for (String name : how.rules().operations()) {
            int equals = name.indexOf('=');
            if (equals < 0) {
                numbered.add(name.strip());
            } else {
                String own = name.substring(equals + 1).strip();
                said.put(Vocabulary.plain(name.substring(0, equals)), own);
            }
        }
    }

    public String of(String f) {
        return found.computeIfAbsent(f, this::search);
    }

    private String search(String f) {
        String own = said.get(Vocabulary.plain(f));
        if (own != null) {
            return own;
        }
        String name = vocabulary.name(f).orElse(f);
        if (!Vocabulary.plain(name).equals(Vocabulary.plain(f))) {
            others.put(f, name);
        }
        return name;
    }

    /// The rules of `--answers`, by the model's names for their operations.
    ///
    /// @throws IllegalArgumentException if one is no rule, or about no operation of the model
    public Map<String, UserRules> rules(List<String> answers) {
        return UserRules.of(
                answers,
                f -> {
                    if (isForeign(f)) {
                        throw new IllegalArgumentException(
                                "--answers names "
                                        + f
                                        + ", which is not an operation of the model");
                    }
                    return of(f);
                });
    }

    /// Whether the model is known, and has no such operation.
    public boolean isForeign(String f) {
        return !vocabulary.operations().isEmpty()
                && !vocabulary.operations().containsKey(of(f.toLowerCase(Locale.ROOT)));
    }

    /// The name of an operation that the file writes as a number.
    public String of(long number) {
        String own = said.get(String.valueOf(number));
        if (own != null) {
            return own;
        }
        if (number >= 0 && number < numbered.size()) {
            return of(numbered.get((int) number));
        }
        throw new HistoryFormatException(
                "says that the operation is %s: name the numbers from 0 on, as in --operations get,put,delete"
                        .formatted(number));
    }

    /// The name of an operation that the file writes as a flag, if the user has said it: `true=put`, or a list in which false is 0.
    public Optional<String> ofFlag(boolean flag) {
        return Optional.ofNullable(said.get(String.valueOf(flag)))
                .or(() -> numbered.size() == 2 ? Optional.of(of(flag ? 1 : 0)) : Optional.empty());
    }

    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        others.forEach((f, name) -> notes.add(f + " was taken for " + name));
        return notes.isEmpty()
                ? notes
                : List.of(String.join(", ", notes) + "; --operations says otherwise");
    }
}
