package dev.ordeal.results.script;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Step;
import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A shell script that repeats a finding on a running system: the setup, the logins, the requests that prepare it, those that do the
/// damage, and the reads that show it. It repeats a race until it goes wrong. It injects no fault.
public final class FindingScript {
    private static final int MAX_FIELDS = 3;
    private static final Pattern FUNCTION = Pattern.compile("(?m)^(\\w+)\\(\\) [{(]");

    /// The operations of a finding.
    ///
    /// @param culprits those that did the damage, in the order of time
    /// @param isRace whether they are two, and it is enough that they overlap
    /// @param evidence those that the verdict names
    /// @param anomaly null unless the serial check has found it
    public record Case(
            List<Operation> culprits,
            boolean isRace,
            List<Operation> evidence,
            @Nullable Anomaly anomaly) {}

    /// A script, or why there is none.
    ///
    /// @param lines empty if there is no script
    /// @param obstacle why not
    public record Script(List<String> lines, String obstacle) {}

    private final RequestTemplates templates;
    private final History history;
    private final Case found;
    private final Commands commands = new Commands();
    private final ScriptClients clients;
    private final RecordedAnswers recorded;

    private FindingScript(
            RequestTemplates templates, History history, int clientCount, Case found) {
        this.templates = templates;
        this.history = history;
        this.found = found;
        recorded = new RecordedAnswers(history, templates.starts());
        clients = new ScriptClients(templates, commands, clientCount);
    }

    /// Its secrets are masked. Masking it again could remove a quote, and so turn recorded text into a command.
    public static Script of(RequestTemplates templates, History history, int clients, Case found) {
        Optional<Operation> ofProgram =
                found.culprits.stream()
                        .filter(operation -> !templates.operations().containsKey(operation.f()))
                        .findFirst();
        if (ofProgram.isPresent()) {
            return new Script(List.of(), "a program has sent " + ofProgram.get().f());
        }
        try {
            return new Script(new FindingScript(templates, history, clients, found).write(), "");
        } catch (Placeholders.UnknownValueException e) {
            return new Script(List.of(), String.valueOf(e.getMessage()));
        }
    }

    private List<String> write() {
        List<Operation> preparing = preparing();
        List<Operation> reads = reads();
        clients.prepare(
                Stream.of(preparing, found.culprits, sequel(), reads)
                        .flatMap(List::stream)
                        .toList());
        if (found.isRace) {
            addRace(preparing, reads);
        } else {
            List<TableQuery> queries = beginQueries();
            Stream.concat(preparing.stream(), found.culprits.stream()).forEach(this::addShown);
            addPause();
            sequel().forEach(this::addShown);
            reads.forEach(this::addShown);
            queries.forEach(query ->
                    commands.lines.add(
                            "printf '%s\\n' "
                                    + labelled(new Word(), query.path(), query.difference())));
        }
        return withPreamble(commands.lines);
    }

    private List<Object> keys() {
        return found.culprits.stream()
                .map(Operation::key)
                .filter(Objects::nonNull)
                .flatMap(key ->
                        SerialKeys.isKey(key.toString())
                                ? Stream.of(key, SerialKeys.secondKey(key.toString()))
                                : Stream.of(key))
                .distinct()
                .toList();
    }

    private Stream<Operation> onKeys() {
        List<Object> keys = keys();
        return history.operations().stream()
                .filter(operation -> operation.key() != null && keys.contains(operation.key()))
                .filter(operation -> templates.operations().containsKey(operation.f()));
    }

    /// Those that created the keys, and in a serial episode all others before the pair.
    private List<Operation> preparing() {
        int first = found.culprits.getFirst().index();
        return onKeys().filter(operation ->
                        operation.index() < first && !found.culprits.contains(operation))
                .filter(operation ->
                        templates.starts().contains(operation.f())
                                ? operation.outcome() == Outcome.OK
                                : found.anomaly != null)
                .toList();
    }

    /// The requests of a serial race that come after its pair, and before its reads.
    private List<Operation> sequel() {
        return EpisodeRecord.allIn(history).stream()
                .filter(episode ->
                        Purpose.ofLabel(episode.purpose()).filter(Purpose::isRace).isPresent()
                                && keys().contains(episode.key()))
                .flatMap(episode -> episode.reads(history).stream())
                .filter(operation ->
                        keys().contains(operation.key())
                                && templates.operations().containsKey(operation.f()))
                .filter(operation ->
                        found.anomaly != null
                                && found.anomaly
                                        .headings()
                                        .getLast()
                                        .matches(".*, then " + operation.f() + "(#\\d+)?"))
                .toList();
    }

    /// The last one of each kind.
    private List<Operation> reads() {
        Stream<Operation> candidates =
                found.anomaly == null
                        ? found.evidence.stream()
                                .filter(read -> templates.operations().containsKey(read.f()))
                        : onKeys().filter(read -> fields().anyMatch(path -> isOf(path, read)));
        return candidates
                .filter(read ->
                        read.index() > found.culprits.getFirst().index()
                                && !found.culprits.contains(read))
                .collect(
                        Collectors.toMap(
                                FindingScript::nameOf, read -> read, (earlier, later) -> later))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(Operation::index))
                .toList();
    }

    private Stream<String> fields() {
        return Stream.ofNullable(found.anomaly)
                .flatMap(anomaly -> anomaly.rows().stream())
                .map(Anomaly.Row::field)
                .filter(path ->
                        !List.of(SerialCheck.ANSWERS, SerialCheck.SERVER_ERRORS).contains(path))
                .distinct()
                .limit(MAX_FIELDS);
    }

    private static boolean isOf(String path, Operation read) {
        return (path + "/").startsWith(nameOf(read) + "/");
    }

    private static String nameOf(Operation read) {
        return SerialKeys.nameOfRead(read.f(), String.valueOf(read.key()));
    }

    private void add(Operation operation, String response) {
        int step = SerialCheck.stepOf(operation.argument());
        commands.comment(SerialCheck.requestName(operation.f(), step));
        clients.send(operation, response);
    }

    private void addShown(Operation operation) {
        add(operation, "last");
        commands.lines.add(
                clients.stepsOf(operation).isEmpty()
                        ? "cat last.body"
                        : "show last " + Word.of(operation.f()));
    }

    /// Adds the commands that note the state of the damaged tables.
    private List<TableQuery> beginQueries() {
        List<TableQuery> queries =
                Stream.ofNullable(found.anomaly)
                        .flatMap(anomaly -> anomaly.rows().stream())
                        .filter(row -> fields().anyMatch(row.field()::equals))
                        .flatMap(row ->
                                TableQuery.of(row, templates.sqlClient().contains("psql"), commands)
                                        .stream())
                        .toList();
        for (TableQuery query : queries) {
            commands.placeholders.inputs.putIfAbsent("SQL", "");
            commands.lines.add(query.before());
        }
        return queries;
    }

    private static Word labelled(Word word, String label, String command) {
        return word.text(Secrets.KNOWN.masked(label) + ": ").expansion("$(" + command + ")");
    }

    private void addPause() {
        String seconds =
                BigDecimal.valueOf(templates.settleMillis(), 3)
                        .stripTrailingZeros()
                        .toPlainString();
        commands.lines.add("sleep \"${SETTLE:-" + seconds + "}\"");
    }

    private void addRace(List<Operation> preparing, List<Operation> reads) {
        boolean createsKeys = found.anomaly != null || !preparing.isEmpty();
        clients.repeatOn(createsKeys ? keys() : List.of());
        commands.lines.add("");
        commands.comment(
                "One attempt. $1 is ab or ba for one request after the other, or else the seconds by which b starts after a.");
        commands.lines.add("attempt() {");
        List<TableQuery> queries = beginQueries();
        for (Operation operation : preparing) {
            add(operation, "last");
            expect(operation, "last", operation).ifPresent(commands.lines::add);
        }
        List<String> answers = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            Operation operation = found.culprits.get(answers.size());
            commands.lines.add(name + "() {");
            add(operation, name);
            commands.lines.add("}");
            answers.add(answer(operation, name));
        }
        commands.lines.add(
                "case $1 in ab) a; b ;; ba) b; a ;; *) a & { sleep \"$1\"; b; } & wait ;; esac");
        EpisodeRecord ab = reference(preparing, found.culprits);
        EpisodeRecord ba = reference(preparing, found.culprits.reversed());
        expectOrder("ab", found.culprits, ab);
        expectOrder("ba", found.culprits.reversed(), ba);
        addPause();
        sequel().forEach(operation -> add(operation, "last"));
        Word result =
                new Word().expansion(answers.getFirst()).text(" and ").expansion(answers.getLast());
        List<String> compared = new ArrayList<>();
        for (TableQuery query : queries) {
            labelled(result.text("; "), query.path(), query.difference());
            compared.add(query.path());
        }
        for (Operation read : reads) {
            String response = commands.newFile("read");
            add(read, response);
            expectRead("ab", read, response, ab);
            expectRead("ba", read, response, ba);
            List<String> paths = fields().filter(path -> isOf(path, read)).toList();
            List<Step> steps = clients.stepsOf(read);
            if (paths.isEmpty()
                    || steps.size() != 1
                    || !steps.getFirst().reading().kept().isEmpty()) {
                result.text("; " + read.f() + ": ")
                        .expansion(
                                "$(head -c 500 %s.body | tr '\\000-\\037' ' ')"
                                        .formatted(response));
                continue;
            }
            for (String path : paths) {
                String pointer =
                        steps.getFirst().reading().result() + path.substring(nameOf(read).length());
                result.text("; " + Secrets.KNOWN.masked(path) + ": ")
                        .expansion(
                                "$(field %s %s)"
                                        .formatted(
                                                response, Word.of(Secrets.KNOWN.masked(pointer))));
                compared.add(path);
            }
        }
        commands.lines.addAll(List.of("printf '%s\\n' " + result, "}", ""));
        boolean canJudge =
                found.anomaly != null
                        && fields().allMatch(compared::contains)
                        && found.anomaly.contradiction() != null
                        && found.anomaly.contradiction().isShownByBothOrders();
        commands.lines.add("compare " + (canJudge ? "judge" : "print"));
    }

    private @Nullable EpisodeRecord reference(List<Operation> preparing, List<Operation> order) {
        return recorded.referenceWith(
                        Stream.concat(preparing.stream(), order.stream())
                                .filter(operation -> !templates.starts().contains(operation.f()))
                                .toList())
                .orElse(null);
    }

    /// The command that notes a response which differs from that to a recorded operation. None unless both are those of HTTP.
    private Optional<String> expect(Operation sent, String response, Operation inRun) {
        return recorded.of(inRun)
                .filter(answer -> !clients.stepsOf(sent).isEmpty())
                .map(answer ->
                        "expect %s %s \"%s\""
                                .formatted(
                                        Word.of(Secrets.KNOWN.masked(sent.f())),
                                        Word.of(answer),
                                        answer(sent, response)));
    }

    private void addForOrder(String order, String command) {
        commands.lines.add("[ \"$1\" != %s ] || %s".formatted(order, command));
    }

    /// Without a reference, only the first request of an order is known: it succeeds if both did in the race.
    private void expectOrder(
            String order, List<Operation> pair, @Nullable EpisodeRecord reference) {
        List<Operation> inRun =
                Optional.ofNullable(reference)
                        .map(recorded::requestsOf)
                        .map(requests -> requests.subList(requests.size() - 2, requests.size()))
                        .orElseGet(() ->
                                pair.stream().allMatch(one -> one.outcome() == Outcome.OK)
                                        ? pair.subList(0, 1)
                                        : List.of());
        for (int i = 0; i < inRun.size(); i++) {
            expect(pair.get(i), order.substring(i, i + 1), inRun.get(i))
                    .ifPresent(command -> addForOrder(order, command));
        }
    }

    private void expectRead(
            String order, Operation read, String response, @Nullable EpisodeRecord reference) {
        Stream.ofNullable(reference)
                .flatMap(episode -> episode.reads(history).stream())
                .filter(inRun -> nameOf(inRun).equals(nameOf(read)))
                .limit(1)
                .flatMap(inRun -> expect(read, response, inRun).stream())
                .forEach(command -> addForOrder(order, command));
    }

    private String answer(Operation operation, String response) {
        List<Step> steps = clients.stepsOf(operation);
        return steps.isEmpty()
                ? "done"
                : steps.getLast().reading().refusals().stream()
                        .map(text -> " " + Word.of(Secrets.KNOWN.withoutKnownValues(text)))
                        .collect(Collectors.joining("", "$(answer " + response, ")"));
    }

    private static String toUrl(String server) {
        return server.startsWith("https://") ? server : "http://" + server;
    }

    /// Adds the inputs, and those of the functions that the lines use.
    private List<String> withPreamble(List<String> body) {
        Commands head = new Commands();
        head.lines.add("#!/bin/sh");
        commands.bases.forEach((server, variable) ->
                head.lines.add(
                        "[ \"$%s\" ] || %1$s=%s".formatted(variable, Word.of(toUrl(server)))));
        commands.placeholders.inputs.forEach((variable, meaning) -> {
            head.comment(
                    "Set "
                            + variable
                            + " to "
                            + (variable.equals("SQL")
                                    ? "a command that runs its last argument in the database, such as: "
                                            + templates.sqlClient()
                                    : meaning));
            head.lines.add(": \"${" + variable + ":?}\"");
        });
        head.lines.add(
                "here=$PWD; files=$(mktemp -d) && cd \"$files\" || exit 2; trap 'rm -r \"$files\"' EXIT");
        String used = String.join("\n", body);
        if (used.contains("${newline}")) {
            head.lines.add("newline=$(printf '\\n.'); newline=${newline%.}");
        }
        if (found.isRace) {
            head.lines.add(
                    "n=$((100000 + $(date +%s) % 9000 * 100))    # makes the keys and values of each attempt unique");
        }
        List<String> needed = new ArrayList<>();
        for (String function : functions().reversed()) {
            Matcher name = FUNCTION.matcher(function);
            if (name.find()
                    && Pattern.compile("(?m)(^ *|\\$\\(|\\| )" + name.group(1) + "[ )]")
                            .matcher(used)
                            .find()) {
                needed.addFirst(function.strip());
                used += "\n" + function;
            }
        }
        needed.forEach(function -> head.lines.addAll(function.lines().toList()));
        head.lines.add("");
        head.lines.addAll(body.getFirst().isEmpty() ? body.subList(1, body.size()) : body);
        return head.lines;
    }

    /// Each uses only those before it.
    private static List<String> functions() {
        try (InputStream in =
                Objects.requireNonNull(FindingScript.class.getResourceAsStream("functions.sh"))) {
            return List.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
