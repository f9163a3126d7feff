package dev.ordeal.systems.yaml;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.systems.operations.BuiltIn;
import dev.ordeal.systems.operations.Call;
import dev.ordeal.systems.operations.HttpCall;
import dev.ordeal.systems.operations.SqlCall;
import dev.ordeal.systems.operations.Statuses;
import dev.ordeal.systems.operations.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the request or the statements of one operation.
///
/// @param workloads the claimed ones that have an operation of this name
/// @param variables the placeholders that it may have
record CallReader(String name, Set<String> workloads, List<String> variables) {
    private static final Pattern REQUEST = Pattern.compile("([A-Za-z]+) +(/[!-~]*)");
    private static final Pattern ENDS_TRANSACTION =
            Pattern.compile(
                    "(?i)(^|;)\\s*(begin|start transaction|commit|end|rollback(?!\\s+to))\\b");
    private static final Pattern SQL_TEXT = Pattern.compile("(?s)'[^']*'|(\\$\\w*\\$).*?\\1");

    /// Not 202, with which a server only promises to try.
    private static final List<String> USUALLY_OK = List.of("200", "201", "204");

    private enum Encoding {
        BASE64
    }

    /// Empty if it has neither `http` nor `sql`.
    Optional<Call> read(Section operation) {
        Optional<String> request = operation.optionalText("http");
        List<String> statements = operation.oneOrMore("sql");
        if (request.isEmpty() && statements.isEmpty()) {
            return Optional.empty();
        }
        if (request.isPresent()) {
            operation.refuse("sql", "an operation has http or sql: leave one of them out");
        }
        Call call =
                request.isPresent() ? http(operation, request.get()) : sql(operation, statements);
        call.variables().stream()
                .filter(used -> !variables.contains(used))
                .forEach(used ->
                        operation.problem(
                                request.isPresent() ? "http" : "sql",
                                "%s has no placeholder {%s}: choose from {%s}; the text itself is written {{%s}}"
                                        .formatted(
                                                name, used, String.join("}, {", variables), used)));
        return Optional.of(call);
    }

    private HttpCall http(Section operation, String request) {
        Matcher words = REQUEST.matcher(request.strip());
        boolean isRight = words.matches();
        if (!isRight) {
            operation.problem(
                    "http",
                    "http is a method and a path, without host and spaces, such as \"POST /orders/{key}\"; not \"%s\""
                            .formatted(request));
        }
        return new HttpCall(
                isRight ? words.group(1).toUpperCase(Locale.ROOT) : "",
                isRight ? words.group(2) : "",
                operation.map("headers", CallReader::header),
                operation.json("body").orElse(TextNode.valueOf("")),
                statuses(operation),
                reading(operation));
    }

    static String header(Section headers, String name) {
        String value = headers.text(name);
        if (!name.matches("[\\w.-]+") || value.chars().anyMatch(Character::isISOControl)) {
            headers.problem(
                    name,
                    "a header has a name of letters, digits and dashes, and a value of one line");
        } else if (name.matches("(?i)content-length|transfer-encoding")) {
            headers.problem(name, name + " follows from the body: leave it out");
        }
        return value;
    }

    private Statuses statuses(Section operation) {
        List<Statuses.Rule> rules = new ArrayList<>();
        for (Statuses.Meaning meaning : Statuses.Meaning.values()) {
            String key = meaning.name().toLowerCase(Locale.ROOT);
            for (String typed : operation.oneOrMore(key)) {
                Optional<Statuses.Rule> rule = Statuses.Rule.parse(typed, meaning);
                if (rule.isEmpty()) {
                    operation.problem(
                            key,
                            "%s has statuses such as 409, 4xx, or 200 false with a text of the body; not \"%s\""
                                    .formatted(key, typed));
                } else if (rules.stream().anyMatch(rule.get()::hasSameResponses)) {
                    operation.problem(
                            key, "the status %s is listed twice: leave one out".formatted(typed));
                }
                rule.ifPresent(rules::add);
            }
        }
        if (!operation.has("ok")) {
            rules.addAll(
                    USUALLY_OK.stream()
                            .map(status -> new Statuses.Rule(status, "", Statuses.Meaning.OK))
                            .filter(usual -> rules.stream().noneMatch(usual::hasSameResponses))
                            .toList());
        }
        if (isConditional()) {
            operation.refuse(
                    "absent",
                    "absent would mean that %s was done: list the status under refused or fail"
                            .formatted(name));
        }
        return new Statuses(rules);
    }

    private boolean isConditional() {
        return !workloads.isEmpty() && BuiltIn.CONDITIONAL.contains(name);
    }

    private static HttpCall.Reading reading(Section operation) {
        String result = operation.optionalText("result").orElse("");
        if (!result.isEmpty() && !result.startsWith("/")) {
            operation.problem(
                    "result",
                    "result is a JSON pointer such as /items/0/id, not \"%s\"".formatted(result));
        }
        return new HttpCall.Reading(
                result,
                operation.choice("decode", Encoding.class).isPresent(),
                operation.optionalText("version").orElse(""));
    }

    private SqlCall sql(Section operation, List<String> statements) {
        for (String statement : statements) {
            boolean quotesVariable =
                    SQL_TEXT.matcher(statement)
                            .results()
                            .anyMatch(text -> !Variables.namesIn(text.group()).isEmpty());
            if (quotesVariable) {
                operation.problem(
                        "sql",
                        "a placeholder is a parameter of the statement: leave out the quotes around it, or write {{…}} for the text itself");
            }
            if (!name.equals(Operations.SETUP)
                    && ENDS_TRANSACTION
                            .matcher(SQL_TEXT.matcher(statement).replaceAll(""))
                            .find()) {
                operation.problem(
                        "sql",
                        "the statements of an operation are one transaction: leave out begin, commit and rollback");
            }
        }
        List<String> refused = new ArrayList<>(operation.oneOrMore("refused"));
        if (!refused.stream().allMatch(it -> it.matches("[0-9A-Z]{2,5}|" + SqlCall.NO_ROWS))) {
            operation.problem(
                    "refused", "refused has SQLSTATEs such as 23505, or no-rows; not " + refused);
        }
        // An update of a row that nobody has inserted is no acknowledged write.
        boolean isSingleChange =
                !workloads.isEmpty() && statements.size() == 1 && Operation.needsArgument(name);
        if (isConditional() || isSingleChange) {
            refused.add(SqlCall.NO_ROWS);
        }
        SqlCall.Shape usual =
                workloads.isEmpty() ? SqlCall.Shape.ROWS : BuiltIn.shape(name, workloads);
        return new SqlCall(
                statements, operation.choice("result", SqlCall.Shape.class).orElse(usual), refused);
    }
}
