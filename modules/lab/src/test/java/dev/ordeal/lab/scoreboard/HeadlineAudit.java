package dev.ordeal.lab.scoreboard;

import static dev.ordeal.lab.scoreboard.RawRun.has;
import static dev.ordeal.lab.scoreboard.RawRun.isTime;
import static dev.ordeal.lab.scoreboard.RawRun.shows;
import static java.lang.Long.parseLong;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.lab.scoreboard.RawRun.Call;
import dev.ordeal.lab.scoreboard.RawRun.Fault;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tests what a headline says about clients and nodes against the files of its run.
final class HeadlineAudit {
    private static final String OPERATION = "(process \\d+'s .*? at n\\d+)";

    private final RawRun run;
    private final List<Call> evidence;
    private final Statements headlines = new Statements();
    private final Statements anomalies = new Statements();
    private final Statements breaches = new Statements();

    /// @param evidence the operations that the report shows with the headline
    HeadlineAudit(RawRun run, List<Call> evidence) {
        this.run = run;
        this.evidence = evidence;
        headlines.add(
                "cut-off node: <node> was cut off from the majority since <time>, and still (?:acknowledged <n> writes?)?(?: and )?(?:answered <n> reads?)?; <text>",
                part ->
                        servedWhileCutOff(
                                        part[1],
                                        nanos -> isTime(part[2], nanos),
                                        parseLong("0" + part[3]),
                                        parseLong("0" + part[4]))
                                && isTrue(part[5]));
        headlines.add(
                "cut-off node: <node> still (?:acknowledged <n> writes?)?(?: and )?(?:answered <n> reads?)?; <text>",
                part ->
                        run.faults().stream()
                                        .anyMatch(fault ->
                                                servedWhileCutOff(
                                                        part[1],
                                                        nanos -> nanos == fault.from(),
                                                        parseLong("0" + part[2]),
                                                        parseLong("0" + part[3])))
                                && isTrue(part[4]));
        headlines.add(
                "<text>; the operations? failed with \"<text>\"",
                part ->
                        isTrue(part[1])
                                && evidence.stream()
                                        .allMatch(call ->
                                                shows(part[2], call.response().path("error"))));
        headlines.add("<text>; the record cannot tell which", part -> isTrue(part[1]));
        headlines.add("wrong final state: <text>", part -> isTrue(part[1]));
        headlines.add("[^:;\"]+: <text> \\(at <time>\\)", part -> wasObserved(part[1], part[2]));
        headlines.add(
                "[a-z ]+ of ((?:k|round )[^:]+): <text>(?: \\(and \\d+ more keys?\\))?",
                part ->
                        evidence.stream()
                                        .allMatch(
                                                call -> shows(part[1], call.request().path("key")))
                                && anomalies.isTrue(part[2]));
        headlines.add(
                "the nodes' \\w+ diverged: (at index <n>, .*)|a (?:snapshot differs|node applied two)[^:]+: (at index <n>, .*)",
                part ->
                        run.firstDifference() == parseLong(part[2] + part[4])
                                && breaches.isTrue(part[1] + part[3]));
        // A title has no semicolon, so it cannot swallow a false amount of damage.
        headlines.add("[^:;\"]+: <text>", part -> breaches.isTrue(part[1]));
        headlines.add(
                "no read was answered in the <time> after the last fault was healed",
                part -> {
                    long healed = run.faults().stream().mapToLong(Fault::to).max().orElseThrow();
                    return isTime(part[1], run.nemesis.getLast().path("time").asLong() - healed)
                            && run.calls.stream()
                                    .noneMatch(call ->
                                            call.is("read")
                                                    && call.isOk()
                                                    && call.invoked() > healed);
                });
        addAnomalies();
        addCommits();
        addElections();
        addMemberships();
    }

    boolean isTrue(String headline) {
        return headlines.isTrue(headline);
    }

    private boolean servedWhileCutOff(
            String node, Predicate<Long> isStart, long writes, long reads) {
        List<Fault> faults = run.faults();
        Predicate<Long> isCutOff =
                nanos -> {
                    Set<String> cut = new HashSet<>();
                    faults.stream()
                            .filter(fault -> fault.isInForce(nanos) && fault.hasEffect())
                            .forEach(fault -> cut.addAll(fault.links("cut")));
                    long reached =
                            run.logs.keySet().stream()
                                    .filter(other ->
                                            !cut.contains(node + "→" + other)
                                                    && !cut.contains(other + "→" + node))
                                    .count();
                    return 2 * reached <= run.logs.size();
                };
        long from =
                faults.stream()
                        .map(Fault::from)
                        .filter(isStart)
                        .filter(isCutOff)
                        .findFirst()
                        .orElse(Long.MAX_VALUE);
        long to =
                faults.stream()
                        .map(Fault::to)
                        .filter(nanos -> nanos > from && !isCutOff.test(nanos))
                        .min(Long::compare)
                        .orElse(Long.MAX_VALUE);
        List<Call> served =
                run.calls.stream()
                        .filter(call ->
                                call.isAnsweredBy(node)
                                        && call.isOk()
                                        && call.invoked() >= from
                                        && call.returned() <= to)
                        .toList();
        return served.size() == writes + reads
                && served.stream().filter(call -> call.is("read")).count() == reads
                && evidence.stream().anyMatch(served::contains);
    }

    /// Only the observer sees the inside of a node, but the node's own events must confirm a leadership that it names.
    private boolean wasObserved(String sentence, String time) {
        return run.nemesis.stream()
                        .anyMatch(line ->
                                shows(sentence, line.path("value").path("sentence"))
                                        && isTime(time, line.path("time").asLong()))
                && Pattern.compile("(n\\d+)(?: leads|, the leader of) term (\\d+)")
                        .matcher(sentence)
                        .results()
                        .allMatch(claim -> run.led(claim.group(1), claim.group(2)));
    }

    private void addAnomalies() {
        anomalies.add(
                "<who> still (?:read|answered) <text>, <time> after <who> had (read|answered|written|replaced it with) <text>",
                part ->
                        follows(
                                part[5].matches("read|answered")
                                        ? found(part[4], part[6])
                                        : wrote(part[4], part[6]),
                                part[3],
                                found(part[1], part[2])));
        anomalies.add(
                "<who> wrote <text>, which nobody (ever read|read again): <time> later <who> still (?:read|answered) <text>",
                part ->
                        follows(wrote(part[1], part[2]), part[4], found(part[5], part[6]))
                                && ofKey().filter(call ->
                                                call.is("read") && shows(part[2], call.found()))
                                        .allMatch(call ->
                                                part[3].equals("read again")
                                                        && call.invoked()
                                                                < evidence.getLast().returned()));
        anomalies.add(
                "<who> wrote <text>, which nobody ever read: <time> later <who> still replaced <text> with <text>",
                part ->
                        follows(
                                        wrote(part[1], part[2]),
                                        part[3],
                                        found(part[4], part[5]).and(wrote(part[4], part[6])))
                                && ofKey().noneMatch(call ->
                                        call.is("read") && shows(part[2], call.found())));
        anomalies.add(
                "<who> replaced <text> with <text>, and <who> replaced the same \\2 with <text>",
                part ->
                        inEvidence(found(part[1], part[2]).and(wrote(part[1], part[3])))
                                && inEvidence(
                                        found(part[4], part[2]).and(wrote(part[4], part[5]))));
        anomalies.add(
                "<who> (added|read) <text>, and <time> later <who> read the list without it",
                part ->
                        follows(
                                part[2].equals("added")
                                        ? wrote(part[1], part[3])
                                        : readElement(part[1], part[3], 1),
                                part[4],
                                readElement(part[5], part[3], 0)));
        anomalies.add(
                "<who> read a list with <text> twice, which <who> added once",
                part ->
                        inEvidence(readElement(part[1], part[2], 2))
                                && isOnlyWriter(part[2], call -> call.isBy(part[3])));
        anomalies.add(
                "<who> read a list with <text>, which <who> failed to add",
                part ->
                        inEvidence(readElement(part[1], part[2], 1))
                                && isOnlyWriter(
                                        part[2], call -> call.isBy(part[3]) && call.hasFailed()));
        anomalies.add(
                "<who> (?:read|answered) <text>, which only the (\\w+) of <who> wrote, and that had failed: either .*",
                part ->
                        inEvidence(found(part[1], part[2]))
                                && isOnlyWriter(
                                        part[2],
                                        call ->
                                                call.is(part[3])
                                                        && call.isBy(part[4])
                                                        && call.hasFailed()));
        anomalies.add(
                "<who> (?:read|answered) <text>(?: \\(#\\w+\\))?, which nobody wrote",
                part ->
                        inEvidence(
                                found(part[1], part[2])
                                        .and(read ->
                                                ofKey().noneMatch(call ->
                                                        call.written().equals(read.found())))));
        anomalies.add(
                "<who> declared <text>, though <who> had read <text>",
                part ->
                        inEvidence(
                                wrote(part[1], part[2])
                                        .and(declare ->
                                                inEvidence(
                                                        found(part[3], part[4])
                                                                .and(read ->
                                                                        read.returned()
                                                                                <= declare
                                                                                        .returned())))));
        anomalies.add(
                "these <n> operations are not linearizable: <text>",
                part ->
                        evidence.size() == parseLong(part[1])
                                && Stream.of(part[2].split("; ", -1))
                                        .allMatch(words -> inEvidence(named(words))));
    }

    private void addCommits() {
        breaches.add(
                "at index <n>, <text>, but <text>",
                part ->
                        !part[2].equals(part[3])
                                && recorded(part[1], part[2])
                                && recorded(part[1], part[3]));
        breaches.add(
                OPERATION + " was acknowledged; (at index <n>, <text>, but .*)",
                part ->
                        inEvidence(
                                        named(part[1])
                                                .and(call ->
                                                        call.isOk()
                                                                && run.hasApplied(
                                                                        "command",
                                                                        call.command(),
                                                                        "index",
                                                                        part[3])))
                                && breaches.isTrue(part[2]));
        breaches.add(
                OPERATION + " was acknowledged, but no node ever applied it",
                part ->
                        inEvidence(
                                named(part[1])
                                        .and(call ->
                                                call.isOk()
                                                        && !run.hasApplied(
                                                                "command", call.command()))));
        breaches.add(
                OPERATION
                        + " was acknowledged as done, but index <n> had no effect on <node>: <text>",
                part ->
                        inEvidence(
                                named(part[1])
                                        .and(call ->
                                                call.isOk()
                                                        && run.hasApplied(
                                                                "command",
                                                                call.command(),
                                                                "index",
                                                                part[2],
                                                                "node",
                                                                part[3],
                                                                "result",
                                                                part[4]))));
        breaches.add(
                OPERATION + " failed \\(<text>\\), but it took effect at index <n>",
                part ->
                        inEvidence(
                                named(part[1])
                                        .and(call ->
                                                call.hasFailed()
                                                        && has(call.response(), "error", part[2])
                                                        && run.hasApplied(
                                                                "command",
                                                                call.command(),
                                                                "index",
                                                                part[3],
                                                                "applied",
                                                                true))));
        breaches.add(
                "<text> took effect at index <n> and again at index <n>",
                part ->
                        Stream.of(part[2], part[3])
                                .allMatch(index ->
                                        run.applied("index", index, "applied", true).stream()
                                                .anyMatch(entry ->
                                                        shows(part[1], RawRun.command(entry)))));
        breaches.add(
                "<node> had applied index <n> in its life <n>, but its life <n> found a log that ends at index <n>",
                part ->
                        run.hasApplied("node", part[1], "index", part[2], "incarnation", part[3])
                                && run.hasEvent(
                                        "node",
                                        part[1],
                                        "incarnation",
                                        part[4],
                                        "lastIndex",
                                        part[5]));
        breaches.add(
                "<node> had applied index <n> when it installed a snapshot that ends at index <n>",
                part ->
                        run.applied("node", part[1], "kind", "snapshot", "index", part[3]).stream()
                                .anyMatch(snapshot ->
                                        has(
                                                run.applied.get(run.applied.indexOf(snapshot) - 1),
                                                "index",
                                                part[2])));
        breaches.add(
                "<node> led term <n> and applied up to index <n>, of term <n>, but nothing of its own term",
                part ->
                        run.led(part[1], part[2])
                                && run.hasApplied(
                                        "node", part[1], "index", part[3], "term", part[4]));
        breaches.add(
                "<node> led term <n> of the members <text> and committed up to index <n>, but only <text> had stored that index",
                part ->
                        run.led(part[1], part[2])
                                && run.hasEvent("node", part[1], "members", part[3])
                                && run.hasApplied("node", part[1], "index", part[4])
                                && Stream.of(part[3].replaceFirst(",.*", "").split(" ", -1))
                                        .filter(voter -> !part[5].contains(voter))
                                        .allMatch(voter ->
                                                confirmed(voter, part[2]) < parseLong(part[4])));
    }

    /// What a node had confirmed to the leader of a term when it left that term.
    private long confirmed(String node, String term) {
        List<JsonNode> terms = run.events("node", node, "event", "term");
        for (int i = 1; i < terms.size(); i++) {
            if (has(terms.get(i - 1), "term", term)) {
                return terms.get(i).path("confirmed").asLong();
            }
        }
        return 0;
    }

    private boolean recorded(String index, String clause) {
        Statements form = new Statements();
        form.add(
                "<node>(?: in its life <n>)? (?:applied|loaded a) <text> of term <n>( without effect)?(?: and had the state (\\w+))?",
                part ->
                        run.applied("node", part[1], "index", index, "term", part[4]).stream()
                                .anyMatch(entry ->
                                        shows(part[3], RawRun.command(entry))
                                                && (part[2].isEmpty()
                                                        || has(entry, "incarnation", part[2]))
                                                && (part[5].isEmpty()
                                                        || has(entry, "applied", false))
                                                && (part[6].isEmpty()
                                                        || has(entry, "digest", part[6]))));
        return form.isTrue(clause);
    }

    private void addElections() {
        breaches.add(
                "<node> and <node> were both leader in term <n>",
                part -> run.led(part[1], part[3]) && run.led(part[2], part[3]));
        breaches.add(
                "<node> voted for <node> in term <n> and then for <node> in the same term",
                part ->
                        voters(part[2], part[3]).contains(part[1])
                                && voters(part[4], part[3]).contains(part[1]));
        breaches.add(
                "<node> voted for <node> in term <n>, but found no vote in that term when it started again: it could vote twice",
                part ->
                        voters(part[2], part[3]).contains(part[1])
                                && run.hasEvent(
                                        "node", part[1], "event", "started", "term", part[3],
                                        "vote", "null"));
        breaches.add(
                "<node> had (?:voted|saved its term) in term <n>, but started again in term <n>",
                part ->
                        run.events("node", part[1], "event", "vote", "term", part[2]).stream()
                                .anyMatch(vote ->
                                        run.hasEvent(
                                                "node",
                                                part[1],
                                                "event",
                                                "started",
                                                "term",
                                                part[3],
                                                "incarnation",
                                                vote.path("incarnation").asInt() + 1)));
        breaches.add(
                "<node> led term <n> of the members <text>, but only <text> had voted for it",
                part ->
                        run.led(part[1], part[2])
                                && run.hasEvent("node", part[1], "members", part[3])
                                && String.join(" and ", voters(part[1], part[2])).equals(part[4]));
    }

    private void addMemberships() {
        breaches.add(
                "<node> led term <n> and began at index <n> to change the members to <text>, but had applied (?:nothing of its term, )?only up to index <n>(?:, and the change before it, to <text>, stood at index <n>)?",
                part ->
                        run.led(part[1], part[2])
                                && run.hasEvent(
                                        "node", part[1], "term", part[2], "index", part[3],
                                        "members", part[4], "applied", part[5])
                                && (part[6].isEmpty()
                                        ? !run.hasApplied(
                                                "node", part[1], "index", part[5], "term", part[2])
                                        : run.hasEvent(
                                                "node", part[1], "members", part[6], "index",
                                                part[7])));
        breaches.add(
                "<node> used the members <text> from the entry at index <n> of term <n>, but had applied (\\w+) of term <n> there",
                part ->
                        run.hasEvent(
                                        "node", part[1], "members", part[2], "index", part[3],
                                        "term", part[4])
                                && run.hasApplied(
                                        "node", part[1], "index", part[3], "kind", part[5], "term",
                                        part[6]));
    }

    private List<String> voters(String candidate, String term) {
        return run.events("vote", candidate, "term", term).stream()
                .map(event -> event.path("node").asText())
                .distinct()
                .toList();
    }

    private boolean inEvidence(Predicate<Call> wanted) {
        return evidence.stream().anyMatch(wanted);
    }

    private boolean follows(Predicate<Call> earlier, String gap, Predicate<Call> later) {
        return inEvidence(
                earlier.and(first ->
                        inEvidence(
                                later.and(second ->
                                        isTime(gap, second.invoked() - first.returned())))));
    }

    private Stream<Call> ofKey() {
        return run.calls.stream()
                .filter(call ->
                        call.request()
                                .path("key")
                                .equals(evidence.getFirst().request().path("key")));
    }

    private boolean isOnlyWriter(String value, Predicate<Call> writer) {
        List<Call> writers = ofKey().filter(call -> shows(value, call.written())).toList();
        return writers.size() == 1 && writer.test(writers.getFirst());
    }

    private static Predicate<Call> found(String who, String value) {
        return call -> call.isBy(who) && call.isOk() && shows(value, call.found());
    }

    private static Predicate<Call> wrote(String who, String value) {
        return call -> call.isBy(who) && call.isOk() && shows(value, call.written());
    }

    private static Predicate<Call> readElement(String who, String element, int times) {
        return call ->
                call.isBy(who)
                        && call.is("read")
                        && call.isOk()
                        && call.found().valueStream().filter(each -> shows(element, each)).count()
                                == times;
    }

    /// @param words `process 4's write of k=5 at n1`
    private static Predicate<Call> named(String words) {
        return call -> {
            JsonNode request = call.request();
            String value =
                    switch (request.path("f").asText()) {
                        case "read" -> "=" + RawRun.text(call.found());
                        case "cas" ->
                                "=" + RawRun.text(call.found()) + "→" + RawRun.text(call.written());
                        case "delete" -> "";
                        default -> "=" + RawRun.text(call.written());
                    };
            String refused = call.is("cas") && call.hasFailed() ? "refused " : "";
            return shows(
                    words,
                    "process %s's %s%s of %s%s at %s"
                            .formatted(
                                    request.path("process"),
                                    refused,
                                    request.path("f").asText(),
                                    request.path("key").asText(),
                                    value,
                                    request.path("node").asText()));
        };
    }
}
