package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.descriptions.http.BodyText;
import dev.ordeal.descriptions.operations.BuiltIn;
import dev.ordeal.descriptions.operations.Call;
import dev.ordeal.descriptions.operations.HttpCall;
import dev.ordeal.descriptions.operations.RequestBody;
import dev.ordeal.descriptions.operations.SqlCall;
import dev.ordeal.descriptions.operations.Statuses;
import dev.ordeal.descriptions.operations.Variables;
import dev.ordeal.nemesis.client.Operation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the request or the statements of one operation.
///
/// @param workloads the claimed ones that have an operation of this name
/// @param variables the placeholders that it may have
/// @param common the headers under `http`
/// @param here the directory of the description
record CallReader(
        String name,
        Set<String> workloads,
        List<String> variables,
        RequestHeaders common,
        StepReader steps,
        Path here) {
    private static final Pattern REQUEST =
            Pattern.compile("([A-Za-z]+) +((?:/|\\{[A-Za-z]\\w*})[!-~]*)");
    private static final Pattern ENDS_TRANSACTION =
            Pattern.compile(
                    "(?i)(^|;)\\s*(begin|start transaction|commit|end|rollback(?!\\s+to))\\b");
    private static final Pattern SQL_TEXT = Pattern.compile("(?s)'[^']*'|(\\$\\w*\\$).*?\\1");

    private static final String HTTPS_ADVICE =
            ". For HTTPS, write  http: {to: \"https://api:8443\"}  or add http.tls";

    /// Not 202, with which a server only promises to try.
    private static final List<String> USUALLY_OK = List.of("200", "201", "204");

    private enum Encoding {
        BASE64
    }

    /// The reader for a later step.
    CallReader with(Set<String> kept) {
        return new CallReader(
                name,
                workloads,
                Stream.concat(variables.stream(), kept.stream()).distinct().toList(),
                common,
                steps,
                here);
    }

    /// Empty if it has none of `steps`, `http` and `sql`.
    Optional<Call> read(Section operation) {
        List<Section> sections = operation.sections("steps");
        if (operation.has("steps")) {
            return Optional.of(steps.flow(operation, sections, this));
        }
        Optional<String> request = operation.optionalText("http");
        List<String> statements = operation.oneOrMore("sql");
        if (request.isEmpty() && statements.isEmpty()) {
            return Optional.empty();
        }
        if (request.isPresent()) {
            operation.refuse(
                    "sql", "an operation cannot have both http and sql: remove one of them");
            return Optional.of(steps.single(operation, http(operation, request.get())));
        }
        SqlCall call = sql(operation, statements);
        whyUnknown(call.variables(), name, variables)
                .ifPresent(why -> operation.problem("sql", why));
        return Optional.of(call);
    }

    /// The query of a check, which cannot change anything.
    SqlCall query(Section check, String key) {
        String query = check.text(key);
        checkStatements(check, key, List.of(query));
        whyUnknown(Variables.namesIn(query), name, variables)
                .ifPresent(why -> check.problem(key, why));
        return new SqlCall(
                List.of("SET TRANSACTION READ ONLY", query), SqlCall.Shape.ROWS, List.of());
    }

    /// Adds a problem for each part of a request that has an unknown placeholder.
    static void requireKnown(Section request, String name, Collection<String> variables) {
        Stream.of(
                        "http",
                        "headers",
                        "basic_auth",
                        "body",
                        "form",
                        "multipart",
                        "graphql",
                        "until",
                        "result",
                        "version")
                .filter(request::has)
                // As a map, result may have a regular expression, whose braces are no placeholders.
                .filter(key -> !(key.equals("result") && request.isMap(key)))
                .forEach(key ->
                        whyUnknown(
                                        placeholdersIn(request.json(key).orElseThrow(), key),
                                        name,
                                        variables)
                                .ifPresent(why -> request.problem(key, why)));
    }

    /// The names of the placeholders in the value of a key. A query of GraphQL has none.
    static List<String> placeholdersIn(JsonNode value, String key) {
        return Variables.namesIn(
                (key.equals("graphql") ? value.path("variables") : value).toString());
    }

    private static Optional<String> whyUnknown(
            Collection<String> used, String name, Collection<String> variables) {
        List<String> unknown =
                used.stream().filter(variable -> !variables.contains(variable)).distinct().toList();
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        String advice =
                name.equals(Operations.SETUP)
                        ? "it runs before any log-in, and can use only values that its own steps keep; to run it for each key, rename it and add  at: start"
                        : "choose from {" + String.join("}, {", variables) + "}";
        if (RequestEnvironment.isVariableName(unknown.getFirst())) {
            advice += "; for an environment variable, list it under http.env";
        }
        return Optional.of(
                "%s has no placeholder {%s}: %s; for literal braces, write {{%s}}"
                        .formatted(name, String.join("}, {", unknown), advice, unknown.getFirst()));
    }

    HttpCall http(Section operation, String request) {
        Matcher words = REQUEST.matcher(request.strip());
        boolean isRight = words.matches();
        if (!isRight) {
            operation.problem(
                    "http",
                    "http must be a method and a path, without a host or spaces, such as \"POST /orders/{key}\", or a method and a kept URL; not \"%s\"%s"
                            .formatted(request, request.contains("https://") ? HTTPS_ADVICE : ""));
        }
        RequestHeaders headers =
                common.limitedTo(variables).overriddenBy(RequestHeaders.read(operation));
        BodyReader bodies = new BodyReader(operation, here);
        RequestBody body = bodies.read();
        if (operation.has("form")) {
            headers = headers.overriddenBy(typeOfForm(headers));
        }
        requireKnown(operation, name, variables);
        String method = isRight ? words.group(1).toUpperCase(Locale.ROOT) : "";
        String path = isRight ? words.group(2) : "";
        if (method.equals("GET")) {
            operation.refuse("graphql", "graphql is sent in the body: use POST");
        }
        return new HttpCall(
                method,
                path,
                headers.byName(),
                headers.credentials(),
                body,
                statuses(operation),
                reading(operation, bodies.dialect(path, body)),
                FollowingReader.read(operation));
    }

    /// Of a `Content-Type` that a form has been given, only another charset than UTF-8 counts.
    private static RequestHeaders typeOfForm(RequestHeaders given) {
        String charset =
                BodyText.charsetOf(given.byName().getOrDefault("Content-Type", ""))
                        .filter(named -> !named.equals(StandardCharsets.UTF_8))
                        .map(named -> "; charset=" + named)
                        .orElse("");
        return new RequestHeaders(
                Map.of("Content-Type", "application/x-www-form-urlencoded" + charset), "");
    }

    static List<Statuses.Rule> rules(Section section, String key, Statuses.Meaning meaning) {
        List<Statuses.Rule> rules = new ArrayList<>();
        for (String typed : section.oneOrMore(key)) {
            Statuses.Rule.parse(typed, meaning)
                    .ifPresentOrElse(
                            rules::add,
                            () ->
                                    section.problem(
                                            key,
                                            "%s must list statuses such as 409, 4xx, or 200 false (a status and text in the body); not \"%s\""
                                                    .formatted(key, typed)));
        }
        return rules;
    }

    private Statuses statuses(Section operation) {
        List<Statuses.Rule> rules = new ArrayList<>();
        for (Statuses.Meaning meaning : Statuses.Meaning.values()) {
            String key = meaning.name().toLowerCase(Locale.ROOT);
            for (Statuses.Rule rule : rules(operation, key, meaning)) {
                if (rules.stream().anyMatch(rule::hasSameResponses)) {
                    operation.problem(
                            key,
                            "the status %s is listed twice: leave one out"
                                    .formatted((rule.status() + " " + rule.text()).strip()));
                }
                rules.add(rule);
            }
        }
        if (!operation.has("ok")) {
            rules.addAll(
                    USUALLY_OK.stream()
                            .map(status -> new Statuses.Rule(status, "", Statuses.Meaning.OK))
                            .filter(usual -> rules.stream().noneMatch(usual::hasSameResponses))
                            .toList());
        }
        if (operation.has("each") && !operation.has("absent")) {
            rules.add(new Statuses.Rule("404", "", Statuses.Meaning.ABSENT));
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

    private HttpCall.Reading reading(Section operation, HttpCall.Dialect dialect) {
        String result =
                operation.isMap("result") ? "" : operation.optionalText("result").orElse("");
        if (!result.isEmpty() && !result.startsWith("/")) {
            operation.problem(
                    "result",
                    "result must be a JSON pointer such as /items/0/id, not \"%s\": write %s"
                            .formatted(result, Pointers.suggest(result)));
        }
        return new HttpCall.Reading(
                result,
                operation.choice("decode", Encoding.class).isPresent(),
                operation.optionalText("version").orElse(""),
                dialect,
                name.equals(CheckReader.NAME_IN_MESSAGES)
                        && !FollowingReader.hasOnlyOnePage(operation),
                !workloads.isEmpty() && BuiltIn.MAY_FIND_NOTHING.contains(name));
    }

    private void checkStatements(Section operation, String key, List<String> statements) {
        for (String statement : statements) {
            boolean quotesVariable =
                    SQL_TEXT.matcher(statement)
                            .results()
                            .anyMatch(text -> !Variables.namesIn(text.group()).isEmpty());
            if (quotesVariable) {
                operation.problem(
                        key,
                        "a placeholder becomes a bind parameter: remove the quotes around it, or write {{…}} for literal braces");
            }
            if (!name.equals(Operations.SETUP)
                    && ENDS_TRANSACTION
                            .matcher(SQL_TEXT.matcher(statement).replaceAll(""))
                            .find()) {
                operation.problem(
                        key,
                        "the statements of an operation already run in one transaction: leave out begin, commit and rollback");
            }
        }
    }

    private SqlCall sql(Section operation, List<String> statements) {
        checkStatements(operation, "sql", statements);
        List<String> refused = new ArrayList<>(operation.oneOrMore("refused"));
        if (!refused.stream().allMatch(it -> it.matches("[0-9A-Z]{2,5}|" + SqlCall.NO_ROWS))) {
            operation.problem(
                    "refused",
                    "refused must list SQLSTATEs such as 23505, or no-rows; not " + refused);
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
