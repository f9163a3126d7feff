package dev.ordeal.workloads.board;

import static dev.ordeal.workloads.board.RawRun.has;
import static dev.ordeal.workloads.board.RawRun.isTime;
import static dev.ordeal.workloads.board.RawRun.shows;
import static java.lang.Long.parseLong;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.workloads.board.RawRun.Call;
import dev.ordeal.workloads.board.RawRun.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests each line of a first screen against the files of its run. It takes from `verdict.json` only which operations and records are the
/// evidence, so that all lines must be about that one violation.
final class ScreenAudit {
    /// An older message is not about the violation.
    private static final double RECENT_SECONDS = 0.501;

    private final RawRun run;
    private final List<Fault> faults;
    private final List<JsonNode> violated;
    private final JsonNode finding;
    private final JsonNode evidence;
    private final List<Call> operations;
    private final long moment;
    private final List<String> markdown;
    private final Statements lines = new Statements();

    ScreenAudit(Path directory) throws IOException {
        run = new RawRun(directory);
        faults = run.faults();
        markdown = Files.readAllLines(directory.resolve("finding.md"));
        JsonNode verdict = RawRun.JSON.readTree(directory.resolve("verdict.json").toFile());
        String headline = verdict.path("sentence").asText();
        violated =
                verdict.path("findings")
                        .valueStream()
                        .filter(each -> has(each, "verdict", "violated"))
                        .toList();
        finding =
                violated.stream()
                        .filter(each -> has(each, "sentence", headline))
                        .findFirst()
                        .orElseThrow();
        evidence = finding.path("evidence").path(0);
        operations =
                evidence.path("operations")
                        .valueStream()
                        .map(index -> run.calls.get(index.asInt()))
                        .toList();
        moment = moment(headline);

        lines.add("VIOLATED: <text>", part -> new HeadlineAudit(run, operations).isTrue(part[1]));
        lines.add(
                "Also violated: <text>",
                part -> Stream.of(part[1].split("; ", -1)).allMatch(this::isViolated));
        lines.add("Note: some numbers were read as texts.*|\\(left out: .*", part -> true);
        addFaults();
        addEvidence();
        addStory();
    }

    private long moment(String headline) {
        Stream<Long> observed =
                run.nemesis.stream()
                        .filter(line ->
                                line.path("value").has("rule")
                                        && headline.endsWith(" s)")
                                        && has(
                                                line.path("value"),
                                                "rule",
                                                evidence.path("rule").asText()))
                        .limit(1)
                        .map(line -> line.path("time").asLong());
        Stream<Long> recorded =
                evidence.path("nodes").valueStream().map(fact -> fact.path("nanos").asLong());
        Stream<Long> answered =
                operations.stream()
                        .filter(call -> !headline.contains(": at index "))
                        .map(call ->
                                call.isOk() || call.hasFailed() ? call.returned() : call.invoked());
        return Stream.of(observed, recorded, answered)
                .flatMap(times -> times)
                .max(Long::compare)
                .orElseThrow();
    }

    /// The lines of the terminal's text that are false, or that have an unknown form.
    List<String> falseLines(String screen) {
        // The table of logs is tested in finding.md, where its cells are delimited.
        String withoutTable = screen.replaceFirst("(?s)\n  index  .*?\n(?=Evidence)", "\n");
        return withoutTable.lines().map(String::strip).filter(line -> !lines.isTrue(line)).toList();
    }

    /// The same for the table of logs and the course of events in `finding.md`.
    List<String> falseLinesOfMarkdown() {
        List<String> story =
                markdown.subList(markdown.indexOf("```") + 1, markdown.lastIndexOf("```"));
        List<String> wrong = new ArrayList<>(falseLines(String.join("\n", story)));
        List<List<String>> table =
                markdown.stream()
                        .dropWhile(line -> !line.startsWith("| `index`"))
                        .takeWhile(line -> line.startsWith("|"))
                        .filter(line -> !line.startsWith("|-"))
                        .map(line ->
                                List.of(line.substring(3, line.length() - 3).split("` \\| `", -1)))
                        .toList();
        if (has(finding, "check", "commit")
                && run.firstDifference() > 0
                && !table.get(1).getFirst().equals(run.firstDifference() + " ≠")) {
            wrong.add("the logs begin at " + table.get(1));
        }
        for (List<String> row : table.stream().skip(1).toList()) {
            for (int column = 1; column < row.size(); column++) {
                for (String head : table.getFirst().get(column).split(", ", -1)) {
                    if (!isCell(head, row.getFirst().replace(" ≠", ""), row.get(column))) {
                        wrong.add(head + " at " + row.getFirst() + ": " + row.get(column));
                    }
                }
            }
        }
        return wrong;
    }

    private boolean isCell(String head, String index, String cell) {
        String node = head.split(" ", 2)[0];
        List<JsonNode> entries = run.applied("node", node, "index", index);
        Statements forms = new Statements();
        forms.add(
                "–",
                part ->
                        entries.isEmpty()
                                || markdown.stream()
                                        .anyMatch(line ->
                                                line.startsWith("| `index`")
                                                        && line.contains(node + " from ")));
        forms.add(
                "<text>(?:, no effect \\(<text>\\))?(?:, state (\\w+))?; term <n>, led by ([^;]+)(?:; #<n> <text>)?",
                part ->
                        Stream.of(part[5].split(" and ", -1))
                                        .allMatch(leader -> run.led(leader, part[4]))
                                && entries.stream()
                                        .anyMatch(entry ->
                                                shows(part[1], RawRun.command(entry))
                                                        && has(entry, "term", part[4])
                                                        && (part[2].isEmpty()
                                                                ? has(entry, "applied", true)
                                                                : has(entry, "result", part[2]))
                                                        && (part[3].isEmpty()
                                                                || has(entry, "digest", part[3]))
                                                        && (part[6].isEmpty()
                                                                || (has(
                                                                                entry,
                                                                                "command",
                                                                                call(part[6])
                                                                                        .command())
                                                                        && isOutcome(
                                                                                part[7],
                                                                                call(part[6]))))));
        return forms.isTrue(cell);
    }

    private boolean isViolated(String checkAndTitle) {
        String[] parts = checkAndTitle.split(": ", 2);
        return violated.stream()
                .filter(each -> has(each, "check", parts[0]))
                .flatMap(each -> each.path("evidence").valueStream())
                .anyMatch(piece ->
                        parts.length == 1 || piece.path("sentence").asText().startsWith(parts[1]));
    }

    private void addFaults() {
        // An operation that never succeeded was broken when it first failed.
        List<Call> alike =
                run.calls.stream()
                        .filter(call ->
                                has(finding, "check", "progress")
                                        && operations.stream()
                                                .anyMatch(shown ->
                                                        shown.is(
                                                                call.request().path("f").asText())))
                        .toList();
        long damaged =
                alike.isEmpty() || alike.stream().anyMatch(Call::isOk)
                        ? moment
                        : alike.getFirst().returned();
        long earlier = faults.stream().filter(fault -> fault.from() <= damaged).count();
        lines.add("No fault was injected\\..*", part -> faults.isEmpty());
        lines.add(
                "No fault came before the violation, which showed at <time>\\..*",
                part -> earlier == 0 && isTime(part[1], damaged));
        lines.add("<n> faults? came before the violation.*", part -> earlier == parseLong(part[1]));
        lines.add(
                "At <time> <text>\\.( A probe found no effect\\.)?",
                part ->
                        faults.stream()
                                .anyMatch(fault ->
                                        fault.from() <= damaged
                                                && isTime(part[1], fault.from())
                                                && fault.hasEffect() == part[3].isEmpty()
                                                && describes(part[2], fault)));
    }

    private static boolean describes(String words, Fault fault) {
        long length = fault.to() - fault.from();
        Statements forms = new Statements();
        forms.add(
                "<text> (?:was|were) killed",
                part -> fault.kind().equals("kill") && isPlace(part[1], fault));
        forms.add(
                "<text> lost power",
                part -> fault.kind().equals("power") && isPlace(part[1], fault));
        forms.add(
                "<text> (?:was|were) paused for <time>",
                part ->
                        fault.kind().equals("pause")
                                && isPlace(part[1], fault)
                                && isTime(part[2], length));
        forms.add(
                "the network was partitioned for <time> \\(<text>\\)",
                part ->
                        fault.kind().equals("partition")
                                && isTime(part[1], length)
                                && isPlace(part[2], fault));
        forms.add(
                "the fault \"<text>\" began, for <time> \\(<text>\\)",
                part ->
                        has(fault.strike(), "fault", part[1])
                                && isTime(part[2], length)
                                && isPlace(part[3], fault));
        return forms.isTrue(words);
    }

    private static boolean isPlace(String words, Fault fault) {
        Predicate<Stream<String>> areCut =
                links -> links.collect(Collectors.toSet()).equals(fault.links("cut"));
        Statements forms = new Statements();
        forms.add(
                "<text> \\| <text>",
                part ->
                        areCut.test(
                                Stream.concat(links(part[1], part[2]), links(part[2], part[1]))));
        forms.add(
                "nothing from <text> reaches <text>", part -> areCut.test(links(part[1], part[2])));
        forms.add(
                ".* cut off from .*",
                part ->
                        areCut.test(
                                Stream.of(words.split("; ", -1))
                                        .map(clause -> clause.split(" cut off from ", 2))
                                        .flatMap(sides -> links(sides[0], sides[1]))));
        forms.add("<n> links", part -> fault.links("links").size() == parseLong(part[1]));
        forms.add(".*→.*", part -> Set.of(words.split(", ", -1)).equals(fault.links("links")));
        forms.add(".*", part -> Set.of(words.split(", ", -1)).equals(Set.copyOf(fault.nodes())));
        return forms.isTrue(words);
    }

    private static Stream<String> links(String senders, String receivers) {
        return Stream.of(senders.split(" ", -1))
                .flatMap(from -> Stream.of(receivers.split(" ", -1)).map(to -> from + "→" + to));
    }

    private void addEvidence() {
        lines.add(
                "The nodes' records first differ at index <n>\\.",
                part -> run.firstDifference() == parseLong(part[1]));
        lines.add(
                "The nodes agree on every index that they applied\\..*",
                part -> run.firstDifference() == 0);
        lines.add("Evidence \\(<text>\\).*", part -> has(finding, "check", part[1]));
        lines.add(
                "<time> +(?:\\+<time>|no answer) +<who> on <node> +<text>  +(ok|failed|unknown).* #<n>",
                part -> {
                    Call call = call(part[7]);
                    return operations.contains(call)
                            && isTime(part[1], call.invoked())
                            && (part[2].isEmpty()
                                    || isTime(part[2], call.returned() - call.invoked()))
                            && call.isBy(part[3])
                            && call.isBy(part[4])
                            && isOperation(part[5], call)
                            && isOutcome(part[6], call);
                });
        lines.add(
                "<node> +(([\\d.]+) s (?:from|to) n\\d+: .*)",
                part -> {
                    double age = moment / 1e9 - Double.parseDouble(part[3]);
                    return isLogged(part[1], part[2]) && age > -0.001 && age < RECENT_SECONDS;
                });
        // What an observer remembered of a node belongs to the rule that it saw broken.
        lines.add(
                "<node> +([\\d.]+ s .*)",
                part -> isLogged(part[1], part[2]) && has(finding, "check", "invariants"));
        lines.add(
                "<node>(?:, life <n>)?  +(?:index <n> +)?(?:term <n> +)?<text>",
                part ->
                        records(part[1], part[3], part[4], part[5])
                                .anyMatch(line ->
                                        has(
                                                line,
                                                "incarnation",
                                                part[2].isEmpty() ? "1" : part[2])));
    }

    private void addStory() {
        lines.add(
                "<time>  <node> leads term <n>",
                part ->
                        run.events("node", part[2], "role", "leader", "term", part[3]).stream()
                                .anyMatch(event -> isPast(part[1], event.path("nanos").asLong())));
        lines.add(
                "<time>  strike <n>, ([^:,]+)(?:, is healed|: <text>)",
                part ->
                        faults.stream()
                                .filter(fault ->
                                        has(fault.strike(), "strike", part[2], "fault", part[3]))
                                .anyMatch(fault ->
                                        part[4].isEmpty()
                                                ? isPast(part[1], fault.to())
                                                : isPast(part[1], fault.from())
                                                        && isPlace(part[4], fault)));
        lines.add(
                "<time>  #<n>, <who> at <node>: <text> \\(((?:ok|failed|unknown).*)\\)(?:; <text> is from #<n>.*)?",
                part -> {
                    Call call = call(part[2]);
                    return isPast(part[1], call.invoked())
                            && call.isBy(part[3])
                            && call.isBy(part[4])
                            && isOperation(part[5], call)
                            && isOutcome(part[6], call)
                            && (part[8].isEmpty() || shows(part[7], call(part[8]).written()));
                });
        lines.add(
                "<time>  <node> recorded(?: at index <n>)?(?: in term <n>)?: <text>",
                part ->
                        records(part[2], part[3], part[4], part[5])
                                .anyMatch(line -> isPast(part[1], line.path("nanos").asLong())));
        lines.add("<time>  what each node believed:", part -> isTime(part[1], moment));
        // The record does not say when a node with a full disk gives up.
        lines.add(
                "<node>: not running",
                part ->
                        isDown(part[1])
                                || faults.stream()
                                        .anyMatch(fault ->
                                                has(fault.strike(), "fault", "disk full")
                                                        && fault.nodes().contains(part[1])
                                                        && fault.isInForce(moment)));
        lines.add(
                "<node>: ([a-z-]+)(?: of <node>)? in term <n>, knew (?:of nothing that is|index <n> \\(of term <n>\\) to be) committed",
                part -> {
                    List<JsonNode> life = sinceStart(run.events, part[1]);
                    JsonNode role =
                            life.stream()
                                    .filter(event -> event.has("role"))
                                    .reduce(life.getFirst(), (earlier, later) -> later);
                    JsonNode term =
                            life.stream()
                                    .filter(event -> event.has("term") && !event.has("members"))
                                    .toList()
                                    .getLast();
                    List<JsonNode> applied = sinceStart(run.applied, part[1]);
                    return !isDown(part[1])
                            && role.path("role").asText("follower").equals(part[2])
                            && (part[3].isEmpty() || has(role, "leader", part[3]))
                            && has(term, "term", part[4])
                            && (applied.isEmpty()
                                    ? part[5].isEmpty()
                                    : has(applied.getLast(), "index", part[5], "term", part[6]));
                });
    }

    private long lastStart(String node) {
        return run.events("node", node, "event", "started").stream()
                .mapToLong(event -> event.path("nanos").asLong())
                .filter(nanos -> nanos <= moment)
                .max()
                .orElseThrow();
    }

    private List<JsonNode> sinceStart(List<JsonNode> records, String node) {
        long start = lastStart(node);
        return records.stream()
                .filter(line ->
                        has(line, "node", node)
                                && line.path("nanos").asLong() >= start
                                && line.path("nanos").asLong() <= moment)
                .toList();
    }

    private boolean isDown(String node) {
        long lastSign =
                Stream.concat(
                                sinceStart(run.events, node).stream(),
                                sinceStart(run.applied, node).stream())
                        .mapToLong(line -> line.path("nanos").asLong())
                        .max()
                        .orElseThrow();
        return has(sinceStart(run.events, node).getLast(), "event", "stopped")
                || faults.stream()
                        .anyMatch(fault ->
                                fault.nodes().contains(node)
                                        && fault.inForce() >= lastSign
                                        && fault.inForce() <= moment
                                        && fault.strike()
                                                .path("fault")
                                                .asText()
                                                .matches("(kill|power|replacement|disk flip).*"));
    }

    /// The lines of a node's files that say this, up to the violation.
    private Stream<JsonNode> records(String node, String index, String term, String what) {
        return Stream.concat(run.applied("node", node).stream(), run.events("node", node).stream())
                .filter(line -> line.path("nanos").asLong() <= moment)
                .filter(line ->
                        index.isEmpty()
                                || has(line, "index", index)
                                || has(line, "lastIndex", index))
                .filter(line ->
                        term.isEmpty() || has(line, "term", term) || has(line, "lastTerm", term))
                .filter(line -> says(line, what));
    }

    private static boolean says(JsonNode line, String what) {
        Statements forms = new Statements();
        forms.add(
                "(?:applied|went on from a) <text>(?:, without effect: <text>)?",
                part ->
                        shows(part[1], RawRun.command(line))
                                && (part[2].isEmpty() || has(line, "result", part[2])));
        forms.add("used the members <text>", part -> has(line, "members", part[1]));
        forms.add("became leader", part -> has(line, "role", "leader"));
        forms.add("voted|saved its term", part -> has(line, "event", "vote"));
        forms.add("voted for <node>", part -> has(line, "vote", part[1]));
        forms.add("started with no vote", part -> has(line, "event", "started", "vote", "null"));
        forms.add("started in term <n>", part -> has(line, "event", "started", "term", part[1]));
        forms.add(
                "started with a log that ends at index <n>",
                part -> has(line, "lastIndex", part[1]));
        return forms.isTrue(what);
    }

    private static boolean isOperation(String words, Call call) {
        String f = call.request().path("f").asText();
        String written = RawRun.text(call.written());
        String rest =
                switch (f) {
                    case "read" -> call.isOk() ? "→" + RawRun.text(call.found()) : "";
                    case "cas" -> ":" + RawRun.text(call.found()) + "→" + written;
                    case "write" -> "=" + written;
                    case "append" -> "+" + written;
                    case "delete" -> "";
                    default -> written;
                };
        return shows(words, f + call.request().path("key").asText() + rest);
    }

    private static boolean isOutcome(String words, Call call) {
        Statements forms = new Statements();
        forms.add("unknown.*|not acknowledged", part -> !call.isOk() && !call.hasFailed());
        forms.add(
                "(ok|acknowledged|failed).*?(?: at <time>)?",
                part ->
                        (part[1].equals("failed") ? call.hasFailed() : call.isOk())
                                && (part[2].isEmpty() || isTime(part[2], call.returned())));
        return forms.isTrue(words);
    }

    private boolean isPast(String time, long nanos) {
        return nanos <= moment && isTime(time, nanos);
    }

    private boolean isLogged(String node, String line) {
        return run.logs.getOrDefault(node, "").contains(line + "\n");
    }

    private Call call(String number) {
        return run.calls.get(Integer.parseInt(number));
    }
}
