package dev.ordeal.lab.scoreboard;

import static dev.ordeal.lab.scoreboard.RawRun.has;
import static dev.ordeal.lab.scoreboard.RawRun.isTime;
import static dev.ordeal.lab.scoreboard.RawRun.shows;
import static java.lang.Long.parseLong;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.lab.scoreboard.RawRun.Call;
import dev.ordeal.lab.scoreboard.RawRun.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

        lines.add(
                "VIOLATED: <text>",
                part ->
                        new HeadlineAudit(run, operations)
                                .isTrue(new AmountAudit(run, finding).removeTrueAmounts(part[1])));
        lines.add(
                "Also violated: <text>",
                part -> Stream.of(part[1].split("; ", -1)).allMatch(this::isViolated));
        lines.add("Note: some numbers were read as texts.*|\\(left out: .*", part -> true);
        addFaults();
        addVoters();
        addEvidence();
        addStory();
        addNodes();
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
        return withoutTable
                .lines()
                .map(String::strip)
                .filter(line -> !lines.isTrue(line) && !lines.isTrue(expandRepetitions(line)))
                .toList();
    }

    /// Writes out what a report has shortened to `---…(×500)`, so that it can be compared with the record.
    private static String expandRepetitions(String line) {
        return Pattern.compile("(.)\\1\\1…\\(×(\\d+)\\)")
                .matcher(line)
                .replaceAll(shortened ->
                        Matcher.quoteReplacement(
                                shortened.group(1).repeat(Integer.parseInt(shortened.group(2)))));
    }

    /// The same for the table of logs and the course of events in `finding.md`.
    List<String> falseLinesOfMarkdown() {
        List<String> wrong = new ArrayList<>();
        Pattern.compile("(?s)```\n(.*?)\n```")
                .matcher(String.join("\n", markdown))
                .results()
                // The commands state nothing about the run.
                .filter(block -> !block.group(1).startsWith("# to repeat"))
                .forEach(block -> wrong.addAll(falseLines(block.group(1))));
        List<List<String>> table =
                markdown.stream()
                        .dropWhile(line -> !line.startsWith("| `index`"))
                        .takeWhile(line -> line.startsWith("|"))
                        .filter(line -> !line.startsWith("|-"))
                        .map(ScreenAudit::expandRepetitions)
                        .map(line ->
                                List.of(line.substring(3, line.length() - 3).split("` \\| `", -1)))
                        .toList();
        if (has(finding, "check", "commit")
                && run.firstDifference() > 0
                && table.stream()
                        .noneMatch(row -> row.getFirst().equals(run.firstDifference() + " ≠"))) {
            wrong.add("the logs lack index " + run.firstDifference());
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
        lines.add(
                "<n> faults? came before the violation(?:; (none|\\d+) hit (n\\d+(?: or n\\d+)*))?.*",
                part ->
                        earlier == parseLong(part[1])
                                && (part[2].isEmpty()
                                        || hit(
                                                parseLong(part[2].replace("none", "0")),
                                                List.of(part[3].split(" or ", -1)),
                                                damaged)));
        lines.add(
                "At <time> <text>\\.( Its effect could not be confirmed\\.)?",
                part ->
                        faults.stream()
                                .anyMatch(fault ->
                                        fault.from() <= damaged
                                                && isTime(part[1], fault.from())
                                                && fault.hasEffect() == part[3].isEmpty()
                                                && describes(part[2], fault)));
    }

    /// A fault of links or of the membership may count for any node.
    private boolean hit(long count, List<String> nodes, long untilNanos) {
        List<Fault> earlier = faults.stream().filter(fault -> fault.from() <= untilNanos).toList();
        long certain =
                earlier.stream()
                        .filter(fault ->
                                fault.isAtNodes() && !Collections.disjoint(fault.nodes(), nodes))
                        .count();
        return run.logs.keySet().containsAll(nodes)
                && count >= certain
                && count <= certain + earlier.stream().filter(fault -> !fault.isAtNodes()).count();
    }

    private void addVoters() {
        lines.add(
                "<node> was elected in term <n> at <time>, and its entry at index <n> differs from the one that <node> wrote in term <n>\\. "
                        + "<text>\\.(?: Before that, a fault hit <text>: at <time>, <text>\\.)?",
                part -> {
                    Optional<Election> found = Election.find(run, part[1], part[2]);
                    if (found.isEmpty()) {
                        return false;
                    }
                    Election election = found.get();
                    return isPast(part[3], election.nanos())
                            && run.led(part[5], part[6])
                            && !part[6].equals(part[2])
                            && run.hasApplied("index", part[4], "term", part[2])
                            && run.hasApplied("index", part[4], "term", part[6])
                            && election.isDescribedBy(part[7])
                            && (part[8].isEmpty()
                                    || hitVoters(election, part[8], part[9], part[10]));
                });
        lines.add(
                "<time> +<node> at the election of <node>: +<text>",
                part ->
                        Election.findAll(run, part[3])
                                .anyMatch(election ->
                                        isPast(part[1], election.nanos())
                                                && election.voters().contains(part[2])
                                                && isState(part[4], part[2], election.nanos())));
    }

    /// Whether the fault in these words began before the election, and hit exactly these of its voters.
    private boolean hitVoters(Election election, String voters, String time, String words) {
        return faults.stream()
                .filter(fault -> fault.from() <= election.nanos() && fault.hasEffect())
                .filter(fault -> isTime(time, fault.from()) && describes(words, fault))
                .map(fault ->
                        election.voters().stream()
                                .filter(voter -> fault.singlesOut(voter, run.logs.keySet()))
                                .collect(Collectors.joining(" and ")))
                .anyMatch(voters::equals);
    }

    private boolean describes(String words, Fault fault) {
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
                "the fault \"<text>\" began, for <time> \\(<text>\\)(?:: the clock .*got <time> (ahead|behind))?",
                part ->
                        run.nameOf(fault).equals(part[1])
                                && (part[4].isEmpty()
                                        ? !fault.kind().equals("clock")
                                        : isTime(
                                                part[4],
                                                (part[5].equals("ahead") ? 1 : -1)
                                                        * run.annotation("strike-impact", fault)
                                                                .path("clockOffsetNanos")
                                                                .asLong()))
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
                    return (operations.contains(call)
                                    || finding.path("sentence").asText().contains(part[3]))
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
                "<time> +<node>(?:, life <n>)?  +(?:index <n> +)?(?:term <n> +)?([a-z].*)",
                part ->
                        records(part[2], part[4], part[5], part[6])
                                .anyMatch(line ->
                                        isTime(part[1], line.path("nanos").asLong())
                                                && has(
                                                        line,
                                                        "incarnation",
                                                        part[3].isEmpty() ? "1" : part[3])));
    }

    private void addNodes() {
        lines.add("The nodes in the evidence|Log lines and messages before it", part -> true);
        lines.add(
                "#<n> \\(<text>\\) was acknowledged, but no node recorded that it applied it",
                part ->
                        isOperation(part[2], call(part[1]))
                                && call(part[1]).isOk()
                                && !run.hasApplied("command", call(part[1]).command()));
        lines.add(
                "<time> +<node> during #<n>: +<text>(?:, then (?:applied index )?<n>|; then <text>)?",
                part -> {
                    Call call = call(part[3]);
                    String role = part[4].replaceFirst(", applied index \\d+$", "");
                    String later =
                            part[5].isEmpty() ? part[4] : role + ", applied index " + part[5];
                    return call.isBy(part[2])
                            && isTime(part[1], call.invoked())
                            && isState(part[4], part[2], call.invoked())
                            && isState(
                                    part[6].isEmpty() ? later : part[6],
                                    part[2],
                                    call.isOk() || call.hasFailed()
                                            ? call.returned()
                                            : call.invoked());
                });
        lines.add(
                "<time> +<node>: +<text>",
                part ->
                        run.logs.containsKey(part[2])
                                && Stream.of(
                                                Stream.of(moment),
                                                evidence.path("nodes")
                                                        .valueStream()
                                                        .map(fact -> fact.path("nanos").asLong()),
                                                run.calls.stream()
                                                        .flatMap(call ->
                                                                Stream.of(
                                                                        call.invoked(),
                                                                        call.returned())))
                                        .flatMap(times -> times)
                                        .anyMatch(nanos ->
                                                isTime(part[1], nanos)
                                                        && isState(part[3], part[2], nanos)));
        lines.add(
                "#<n> \\(<text>\\) was applied as index <n> of term <n>( without effect)?: <text>",
                part ->
                        isOperation(part[2], call(part[1]))
                                && Stream.of(part[6].split(", ", -1))
                                        .map(words -> words.split(" at ", 2))
                                        .allMatch(nodeAndTime ->
                                                run
                                                        .applied(
                                                                "node",
                                                                nodeAndTime[0],
                                                                "command",
                                                                call(part[1]).command(),
                                                                "index",
                                                                part[3],
                                                                "term",
                                                                part[4],
                                                                "applied",
                                                                part[5].isEmpty())
                                                        .stream()
                                                        .anyMatch(entry ->
                                                                isTime(
                                                                        nodeAndTime[1],
                                                                        entry.path("nanos")
                                                                                .asLong()))));

        lines.add(
                "<time> +<node>→<node> +\\| <text>",
                part ->
                        run.logs
                                .getOrDefault(part[3], "")
                                .lines()
                                .filter(line -> line.startsWith(part[1]))
                                .anyMatch(line ->
                                        shows(
                                                part[1] + " from " + part[2] + ": " + part[4],
                                                line)));
        lines.add(
                "<time> +<node> +\\| <text>",
                part ->
                        run.events("node", part[2]).stream()
                                .anyMatch(event ->
                                        isTime(part[1], event.path("nanos").asLong())
                                                && isEvent(part[3], event)));
        lines.add(
                "<time> +── #<n> \\(<text>\\) is sent to <node>",
                part ->
                        isTime(part[1], call(part[2]).invoked())
                                && isOperation(part[3], call(part[2]))
                                && call(part[2]).isBy(part[4]));
        lines.add(
                "<time> +── #<n> ends: <text>",
                part ->
                        isTime(part[1], call(part[2]).returned())
                                && isOutcome(part[3], call(part[2])));
        lines.add(
                "<time> +── <text>",
                part ->
                        faults.stream()
                                .anyMatch(fault ->
                                        isPast(part[1], fault.from())
                                                && describes(part[2], fault)));
    }

    private static boolean isEvent(String words, JsonNode event) {
        Statements forms = new Statements();
        forms.add(
                "started; on disk it found term <n>, (?:no vote|a vote for <node>), (?:an empty log|a log up to index <n> of term <n>)",
                part ->
                        has(
                                event,
                                "event",
                                "started",
                                "term",
                                part[1],
                                "vote",
                                part[2].isEmpty() ? "null" : part[2],
                                "lastIndex",
                                parseLong("0" + part[3]),
                                "lastTerm",
                                parseLong("0" + part[4])));
        forms.add(
                "became <text> in term <n>(?:, led by <node>)?",
                part ->
                        has(event, "role", part[1], "term", part[2])
                                && (part[3].isEmpty() || has(event, "leader", part[3])));
        forms.add(
                "(?:gave no vote yet|voted for <node>) in term <n>",
                part -> has(event, "vote", part[1].isEmpty() ? "null" : part[1], "term", part[2]));
        forms.add("learned of term <n>", part -> has(event, "event", "term", "term", part[1]));
        forms.add(
                "used the members <text>, (?:as its log begins with them|of index <n>, term <n>)",
                part ->
                        has(
                                event,
                                "members",
                                part[1],
                                "index",
                                parseLong("0" + part[2]),
                                "term",
                                parseLong("0" + part[3])));
        forms.add("stopped in order", part -> has(event, "event", "stopped"));
        return forms.isTrue(words);
    }

    private static String describeExit(JsonNode failure) {
        String excuse = failure.path("excuse").asText();
        return failure.path("exit").asText()
                + ", "
                + failure.path("reason").asText()
                + (excuse.isEmpty() ? "" : " (" + excuse + ")");
    }

    private void addStory() {
        lines.add(
                "<time>  <node> leads term <n>",
                part ->
                        run.events("node", part[2], "role", "leader", "term", part[3]).stream()
                                .anyMatch(event -> isPast(part[1], event.path("nanos").asLong())));
        lines.add(
                "<time>  (?:extra )?fault <n>, ([^:,]+)(?:, is (?:healed|lifted, but .+|still in force .+)|: <text>)",
                part ->
                        faults.stream()
                                .filter(fault ->
                                        fault.strike().path("strike").asInt() % 1_000
                                                        == Integer.parseInt(part[2])
                                                && run.nameOf(fault).equals(part[3]))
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
        lines.add(
                "<time>  <node> ended by itself: <text>",
                part ->
                        run.nemesis.stream()
                                .filter(line ->
                                        has(line, "f", "node")
                                                && isPast(part[1], line.path("time").asLong()))
                                .map(line -> line.path("value"))
                                .anyMatch(failure ->
                                        has(failure, "node", part[2])
                                                && part[3].equals(describeExit(failure))));
        lines.add("<time>  what each node believed:", part -> isTime(part[1], moment));
        lines.add("<node>: <text>", part -> isState(part[2], part[1], moment));
    }

    /// A node that has a successor must be called a former leader, although its own record still has the role of leader.
    private boolean isState(String words, String node, long nanos) {
        Statements forms = new Statements();
        forms.add(
                "former leader of term <n> that has not stepped down, succeeded by <node> in term <n>(.*)",
                part ->
                        isRecordedState("leader in term " + part[1] + part[4], node, nanos)
                                && electionsAfter(part[1], nanos)
                                        .anyMatch(event ->
                                                has(event, "node", part[2])
                                                        && has(event, "term", part[3])));
        forms.add(
                "leader in term <n>.*",
                part ->
                        isRecordedState(words, node, nanos)
                                && electionsAfter(part[1], nanos).findAny().isEmpty());
        forms.add("(?!leader|former).*", part -> isRecordedState(words, node, nanos));
        return forms.isTrue(words);
    }

    /// The events with which nodes have become leaders of later terms by this time.
    private Stream<JsonNode> electionsAfter(String term, long nanos) {
        return run.events("role", "leader").stream()
                .filter(event ->
                        event.path("term").asLong() > Long.parseLong(term)
                                && event.path("nanos").asLong() <= nanos);
    }

    private boolean isRecordedState(String words, String node, long nanos) {
        Statements forms = new Statements();
        // The record does not say when a node with a full disk gives up.
        forms.add(
                "not running",
                part ->
                        isDown(node, nanos)
                                || faults.stream()
                                        .anyMatch(fault ->
                                                has(fault.strike(), "fault", "disk full")
                                                        && fault.nodes().contains(node)
                                                        && fault.isInForce(nanos)));
        forms.add(
                "([a-z-]+)(?: of <node>)? in term <n>(?:, knew of nothing that is committed|, (?:knew|applied) index <n>(?: \\(of term <n>\\) to be committed)?)?",
                part -> {
                    List<JsonNode> life = sinceStart(run.events, node, nanos);
                    JsonNode role =
                            life.stream()
                                    .filter(event -> event.has("role"))
                                    .reduce(life.getFirst(), (earlier, later) -> later);
                    JsonNode term =
                            life.stream()
                                    .filter(event -> event.has("term") && !event.has("members"))
                                    .toList()
                                    .getLast();
                    List<JsonNode> applied = sinceStart(run.applied, node, nanos);
                    return !isDown(node, nanos)
                            && role.path("role").asText("follower").equals(part[1])
                            && (part[2].isEmpty() || has(role, "leader", part[2]))
                            && has(term, "term", part[3])
                            && (applied.isEmpty()
                                    ? part[4].isEmpty()
                                    : has(applied.getLast(), "index", part[4])
                                            && (part[5].isEmpty()
                                                    || has(applied.getLast(), "term", part[5])));
                });
        return forms.isTrue(words);
    }

    private long lastStart(String node, long nanos) {
        return run.events("node", node, "event", "started").stream()
                .mapToLong(event -> event.path("nanos").asLong())
                .filter(started -> started <= nanos)
                .max()
                .orElseThrow();
    }

    private List<JsonNode> sinceStart(List<JsonNode> records, String node, long nanos) {
        long start = lastStart(node, nanos);
        return records.stream()
                .filter(line ->
                        has(line, "node", node)
                                && line.path("nanos").asLong() >= start
                                && line.path("nanos").asLong() <= nanos)
                .toList();
    }

    private boolean isDown(String node, long nanos) {
        long lastSign =
                Stream.concat(
                                sinceStart(run.events, node, nanos).stream(),
                                sinceStart(run.applied, node, nanos).stream())
                        .mapToLong(line -> line.path("nanos").asLong())
                        .max()
                        .orElseThrow();
        return has(sinceStart(run.events, node, nanos).getLast(), "event", "stopped")
                || faults.stream()
                        .anyMatch(fault ->
                                fault.nodes().contains(node)
                                        && fault.inForce() >= lastSign
                                        && fault.inForce() <= nanos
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
