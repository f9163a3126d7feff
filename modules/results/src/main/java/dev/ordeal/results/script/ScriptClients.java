package dev.ordeal.results.script;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Step;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Template;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.script.Placeholders.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Sends operations in a script as the clients of the run did: with the values of the setup, of their key, of their flow and of their user.
final class ScriptClients {
    private final RequestTemplates templates;
    private final Commands commands;
    private final int clients;

    private final Map<String, Value> ofSetup = new HashMap<>();
    private final Map<Long, Map<String, Value>> byUser = new LinkedHashMap<>();

    /// What the operations of the start have kept for a key, and earlier steps for a flow.
    private final Map<List<?>, Map<String, Value>> byOwner = new HashMap<>();

    /// The keys and unique values of the run that each attempt replaces by its own.
    private final Map<Object, Value> fresh = new HashMap<>();

    private boolean repeats;

    ScriptClients(RequestTemplates templates, Commands commands, int clients) {
        this.templates = templates;
        this.commands = commands;
        this.clients = Math.max(1, clients);
    }

    Template templateOf(Operation operation) {
        return Objects.requireNonNull(templates.operations().get(operation.f()));
    }

    /// Adds the setup, and the logins of those who send these operations.
    void prepare(List<Operation> operations) {
        for (String name : templates.environment()) {
            String file = commands.newFile(name);
            String variable =
                    commands.placeholders.input(
                            name.replaceAll("\\W", "_"), "the value that it had in the run");
            commands.lines.add("printf %%s \"$%s\" | jq -sR . > %s".formatted(variable, file));
            ofSetup.put(name, new Value.Stored(file));
        }
        if (templates.operations().containsKey(RequestTemplates.SETUP)) {
            commands.comment("The setup. A system that has had it before may refuse it.");
            sendWhole(RequestTemplates.SETUP, "setup", ofSetup);
        }
        for (long user : operations.stream().map(this::userOf).distinct().toList()) {
            Map<String, Value> session = new HashMap<>(ofSetup);
            session.put("client", new Value.Plain(Long.toString(user), false));
            for (String login : templates.logins()) {
                commands.comment(login + ", for user " + user);
                sendWhole(login, jarOf(user), session);
            }
            session.entrySet().removeAll(ofSetup.entrySet());
            byUser.put(user, session);
        }
    }

    private void sendWhole(String name, String jar, Map<String, Value> values) {
        Template template = Objects.requireNonNull(templates.operations().get(name));
        template.statements().forEach(statement -> commands.query(statement, values, ""));
        for (Step step : template.steps()) {
            values.putAll(commands.send(step, template.server(), jar, "last", values));
        }
    }

    private long userOf(Operation operation) {
        if (SerialKeys.isKey(String.valueOf(operation.key()))) {
            return fields(operation).get(SerialCheck.AS_USER) instanceof Number user
                    ? user.longValue() - 1
                    : 0;
        }
        String process = String.valueOf(operation.process());
        return process.matches("\\d{1,18}") ? Long.parseLong(process) % clients : 0;
    }

    private String jarOf(long user) {
        return templates.sendsCookies() ? "user" + user : "nobody";
    }

    private static Map<?, ?> fields(Operation operation) {
        return operation.argument() instanceof Map<?, ?> fields ? fields : Map.of();
    }

    /// From now on, each attempt has its own values, and its own keys in place of these.
    void repeatOn(List<?> keys) {
        repeats = true;
        for (Object key : keys) {
            fresh.put(key, new Value.Plain("k${n}" + (fresh.isEmpty() ? "" : fresh.size()), true));
        }
    }

    /// The steps that an operation has sent.
    List<Step> stepsOf(Operation operation) {
        List<Step> steps = templateOf(operation).steps();
        int only = SerialCheck.stepOf(operation.argument());
        return only == 0 ? steps : steps.subList(only - 1, only);
    }

    /// @param response the name of the files with its last response
    void send(Operation operation, String response) {
        long user = userOf(operation);
        Map<String, Value> session = Objects.requireNonNull(byUser.get(user));
        Map<String, Value> ofKey = owned(operation.key());
        Map<String, Value> ofFlow =
                SerialCheck.stepOf(operation.argument()) == 0
                        ? new HashMap<>()
                        : owned(
                                operation.key(),
                                operation.f(),
                                fields(operation).get(SerialCheck.FLOW));
        Map<String, Value> values = valuesOf(operation);
        List.of(ofSetup, ofKey, ofFlow, session).forEach(values::putAll);
        Template template = templateOf(operation);
        template.statements()
                .forEach(
                        statement -> commands.query(statement, values, " > " + response + ".body"));
        for (Step step : stepsOf(operation)) {
            Map<String, Value> kept =
                    commands.send(step, template.server(), jarOf(user), response, values);
            values.putAll(kept);
            ofFlow.putAll(kept);
            kept.forEach(session::replace);
            if (templates.starts().contains(operation.f())) {
                ofKey.putAll(kept);
            }
            if (operation.result() instanceof Result.Value(Map<?, ?> recorded)) {
                kept.forEach((name, value) -> owned(name, recorded.get(name)).put(name, value));
            }
        }
    }

    private Map<String, Value> owned(@Nullable Object... owner) {
        return byOwner.computeIfAbsent(
                Arrays.stream(owner).map(String::valueOf).toList(), first -> new HashMap<>());
    }

    /// Those of its argument. The read of a check has what an earlier operation has kept, which is another value in the script.
    private Map<String, Value> valuesOf(Operation operation) {
        Map<String, Value> values = new HashMap<>();
        if (operation.key() != null) {
            values.put("key", value("key", operation.key()));
        }
        if (operation.argument() instanceof Map<?, ?> fields) {
            fields.forEach((field, drawn) -> {
                String name = field.toString();
                Value kept = owned(name, drawn).get(name);
                values.put(name, kept == null ? value(name, drawn) : kept);
                owned(drawn).forEach((other, value) -> values.put(name + "_" + other, value));
            });
        } else if (operation.argument() instanceof List<?> both && both.size() == 2) {
            values.put("expected", value("expected", both.getFirst()));
            values.put("value", value("value", both.getLast()));
        } else if (operation.argument() != null) {
            values.put("value", value("value", operation.argument()));
        }
        values.putIfAbsent("uuid", uuidOf(operation));
        return values;
    }

    /// Each attempt has its own. `n` has six digits.
    private Value uuidOf(Operation operation) {
        Object value =
                operation.argument() instanceof Map<?, ?> fields
                        ? fields.get("value")
                        : operation.argument();
        String uuid = SerialKeys.uuid(operation.f(), String.valueOf(operation.key()), value);
        return new Value.Plain(repeats ? "${n}" + uuid.substring(6) : uuid, true);
    }

    /// Splits a drawn id or text at the number of its serial key, which makes it fresh.
    private List<String> aroundNumber(String text) {
        return fresh.keySet().stream()
                .map(String::valueOf)
                .filter(SerialKeys::isKey)
                .findFirst()
                .map(key -> List.of(text.split(SerialKeys.firstKey(key).substring(1), -1)))
                .orElse(List.of(text));
    }

    private Value value(String name, @Nullable Object drawn) {
        if (repeats && name.equals("value") && drawn instanceof String) {
            fresh.putIfAbsent(
                    drawn,
                    new Value.Plain(String.format(Locale.ROOT, "${n}%02d", fresh.size()), true));
        }
        Value replaced = fresh.get(drawn);
        if (replaced != null) {
            return replaced;
        }
        String json = Secrets.KNOWN.maskedJson(StoredJson.JSON.valueToTree(drawn).toString());
        if (json.matches("\"[\\w.-]+\"|-?[\\d.]+|true|false")) {
            return new Value.Plain(
                    String.join("${n}", aroundNumber(json.replace("\"", ""))),
                    drawn instanceof String);
        }
        List<String> parts = aroundNumber(json);
        Word word = new Word().text(parts.getFirst());
        parts.stream().skip(1).forEach(part -> word.expansion("${n}").text(part));
        String file = commands.newFile(name);
        commands.lines.add("printf %s " + word + " > " + file);
        return new Value.Stored(file);
    }
}
