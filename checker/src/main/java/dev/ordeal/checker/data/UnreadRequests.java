package dev.ordeal.checker.data;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.UnreadField;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Makes a finding undecided if it may depend on a field of the requests that the model does not read, and names the options for the
/// field.
public final class UnreadRequests {
    /// Other operations may need these fields, so they are ignored for one operation and not for the whole file.
    private static final String OPERANDS =
            "expect(ed)?(value)?|old(value)?|new(value)?|desired|from|to|arg[12]";

    /// The same for fields that answers have too, unless the request is an object of its own.
    private static final String ALSO_IN_ANSWERS = "version|" + Fields.TOKEN;

    private UnreadRequests() {}

    public static Finding limit(Finding finding, History history) {
        List<UnreadField> unread = history.doubts().unread();
        Verdict verdict = finding.verdict();
        List<UnreadField> relevant =
                unread.stream().filter(field -> doubts(field, verdict, history)).toList();
        if (relevant.isEmpty()) {
            return finding;
        }
        String otherwise =
                switch (verdict) {
                    case Verdict.Valid valid -> "there is no violation";
                    case Verdict.Violated violated -> "it is violated: " + violated.sentence();
                    case Verdict.Undecided undecided -> "it is undecided: " + undecided.sentence();
                };
        return finding.with(new Verdict.Undecided(describe(relevant) + " " + otherwise));
    }

    private static boolean doubts(UnreadField field, Verdict verdict, History history) {
        if (!(verdict instanceof Verdict.Violated violated)) {
            return field.mayHideViolation();
        }
        List<Integer> operations =
                violated.evidence().stream()
                        .limit(1)
                        .flatMap(it -> it.operations().stream())
                        // A stored verdict may be about another history.
                        .filter(i -> i >= 0 && i < history.size())
                        .toList();
        return operations.isEmpty()
                ? !field.excusedKeys().isEmpty()
                : operations.stream()
                        .anyMatch(
                                i -> field.excusedKeys().contains(String.valueOf(history.key(i))));
    }

    private static String describe(List<UnreadField> fields) {
        UnreadField first = fields.getFirst();
        List<String> paths = fields.stream().map(UnreadField::path).distinct().toList();
        String others =
                paths.size() == 1
                        ? ""
                        : " (nor " + String.join(", ", paths.subList(1, paths.size())) + ")";
        return "line %s: the model does not read the field %s of %s%s. Add %s; or let a model of your own read it. With %s"
                .formatted(
                        first.line(),
                        first.path(),
                        first.f(),
                        others,
                        String.join(", or ", listMappings(first)),
                        formatIgnoring(fields));
    }

    private static List<String> listMappings(UnreadField field) {
        String option = "--fields " + field.path() + "=";
        Reply reply = Reply.usual(field.f());
        List<String> mappings = new ArrayList<>();
        mappings.add(option + "key-part if it is a part of the key");
        if (field.mayBeExpected()) {
            mappings.add(option + "expected if it is the value that the key must have");
        } else if (reply == Reply.SUM) {
            mappings.add(option + "value if it is the amount");
        } else if (field.f().matches("acquire|lock|refresh|renew")) {
            mappings.add(
                    option
                            + "ttl_ms (or ttl_s, ttl_ns) with --model lease-lock if it is the length of a lease");
        }
        if (field.name().matches("owner|holder")) {
            mappings.add(option + "value if it is the owner of a lock");
        }
        return mappings;
    }

    private static boolean isNeededElsewhere(UnreadField field) {
        return Fields.matches(field.name(), OPERANDS)
                || (!field.path().contains(".") && Fields.matches(field.name(), ALSO_IN_ANSWERS));
    }

    private static String formatIgnoring(List<UnreadField> fields) {
        String ofFile =
                fields.stream()
                        .filter(field -> !isNeededElsewhere(field))
                        .map(field -> field.path() + "=ignored")
                        .distinct()
                        .collect(joining(","));
        String ofOperations =
                fields.stream()
                        .filter(UnreadRequests::isNeededElsewhere)
                        .map(field -> field.f() + "." + field.name() + "=ignored")
                        .distinct()
                        .collect(joining(","));
        return Stream.of("--fields " + ofFile, "--answers " + ofOperations)
                .filter(option -> !option.endsWith(" "))
                .collect(joining(" "));
    }
}
