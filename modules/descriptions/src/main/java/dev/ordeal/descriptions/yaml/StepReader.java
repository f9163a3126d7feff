package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.operations.Call;
import dev.ordeal.descriptions.operations.Flow;
import dev.ordeal.descriptions.operations.HttpCall;
import dev.ordeal.descriptions.operations.Keep;
import dev.ordeal.descriptions.operations.Twice;
import dev.ordeal.descriptions.operations.Variables;
import dev.ordeal.nemesis.system.TypedPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Reads the keys that make a flow of requests: `steps`, `keep`, `changes` and `twice`.
///
/// @param drawn the variables that the operation gets from its workload
/// @param preparesSession whether it is a log-in or `setup`
record StepReader(List<String> drawn, boolean preparesSession) {
    private static final List<String> KEYS_OF_STEP =
            List.of(
                    "http",
                    "headers",
                    "basic_auth",
                    "body",
                    "form",
                    "multipart",
                    "graphql",
                    "compression",
                    "redirects",
                    "pages",
                    "until",
                    "retry",
                    "retry_interval",
                    "ok",
                    "absent",
                    "refused",
                    "fail",
                    "result",
                    "decode",
                    "version",
                    "keep",
                    "changes",
                    "twice");

    /// An operation without `steps` is its own only step.
    static List<Section> sections(Section operation) {
        return operation.has("steps") ? operation.sections("steps") : List.of(operation);
    }

    Call single(Section operation, HttpCall call) {
        Flow flow = new Flow(List.of(step(operation, call)));
        return flow.equals(Flow.of(call)) ? call : flow;
    }

    Flow flow(Section operation, List<Section> sections, CallReader first) {
        KEYS_OF_STEP.forEach(key ->
                operation.refuse(
                        key, key + " belongs to a request: move it into one of the steps"));
        operation.refuse("sql", "an operation cannot have both steps and sql: remove one of them");
        List<Flow.Step> steps = new ArrayList<>();
        CallReader reader = first;
        for (Section section : sections) {
            section.refuse(
                    "sql", "a step must be an HTTP request: move the SQL to a separate operation");
            if (new Flow(steps).selectsResult()) {
                section.refuse(
                        "result", "only one step can have a result: use keep for further values");
            }
            section.require("http");
            Flow.Step step =
                    step(
                            section,
                            reader.http(section, section.optionalText("http").orElse("GET /")));
            section.nothingElse();
            if (step.changes()) {
                sections.subList(0, steps.size())
                        .forEach(earlier ->
                                earlier.refuse(
                                        "absent",
                                        "absent would end the flow as successful, and skip a later step that changes data: list the status under ok, refused or fail"));
            }
            steps.add(step);
            reader = reader.with(section.section("keep").map(Section::keys).orElse(Set.of()));
        }
        return new Flow(steps);
    }

    private Flow.Step step(Section step, HttpCall call) {
        if (preparesSession) {
            step.refuse(
                    "twice",
                    "a log-in and setup are not in the history, so nothing would check the duplicate request: leave out twice");
            if (step.isMap(Flow.RESULT)) {
                step.refuse(Flow.RESULT, "a log-in and setup have no result: use keep");
            }
        }
        Map<String, Keep> keep = step.map("keep", this::keep);
        if (step.isMap(Flow.RESULT)) {
            keep.put(Flow.RESULT, keepFrom(step.section(Flow.RESULT).orElseThrow()));
            step.refuse("decode", "decode needs a result that is a JSON pointer");
        }
        boolean changes = step.flag("changes").orElse(!call.isSafe());
        for (String key : FollowingReader.REPEATING) {
            if (changes) {
                step.refuse(
                        key,
                        key
                                + " sends the request many times, so it must be a read: use GET, or add  changes: false");
            } else if (step.has("twice")) {
                step.refuse(
                        key,
                        "a request cannot have both twice and %s: remove one of them"
                                .formatted(key));
            }
        }
        return new Flow.Step(
                call, keep, changes, step.choice("twice", Twice.class).orElse(Twice.NEVER));
    }

    private Keep keep(Section all, String name) {
        if (!name.matches("[A-Za-z]\\w*")) {
            all.problem(
                    name,
                    "the name of a kept value must consist of letters, digits and _: rename \"%s\""
                            .formatted(name));
        } else if (drawn.contains(name) || List.of(Variables.CLIENT, Flow.RESULT).contains(name)) {
            all.problem(
                    name,
                    "%s is already a placeholder: keep the value under another name"
                            .formatted(name));
        }
        if (all.isMap(name)) {
            return keepFrom(all.section(name).orElseThrow());
        }
        String place = all.text(name);
        if (!place.matches("/.*|[\\w-]+")) {
            all.problem(
                    name,
                    "a kept value must come from a JSON pointer such as /id, a header such as Location, {cookie: NAME} or {pattern: 'id=(\\d+)'}; not \"%s\""
                            .formatted(place));
        }
        return new Keep(place.startsWith("/") ? Keep.Source.JSON : Keep.Source.HEADER, place, null);
    }

    private static Keep keepFrom(Section section) {
        Pattern pattern =
                section.optionalText("pattern")
                        .flatMap(typed -> pattern(section, typed))
                        .orElse(null);
        Keep keep = new Keep(Keep.Source.BODY, "", pattern);
        for (Keep.Source source :
                List.of(Keep.Source.JSON, Keep.Source.HEADER, Keep.Source.COOKIE)) {
            String key = source.name().toLowerCase(Locale.ROOT);
            if (keep.source() != Keep.Source.BODY) {
                section.refuse(
                        key,
                        "a value can come from only one of json, header and cookie: leave out "
                                + key);
            }
            keep =
                    section.optionalText(key)
                            .map(place -> new Keep(source, place, pattern))
                            .orElse(keep);
        }
        if (keep.source() == Keep.Source.JSON && !keep.place().matches("(/.*)?")) {
            section.problem(
                    "json",
                    "json must be a JSON pointer such as /items/0/id, not \"%s\""
                            .formatted(keep.place()));
        }
        if (section.keys().isEmpty()) {
            section.problem(
                    "pattern", "say where the value is, with json, header, cookie or pattern");
        }
        section.nothingElse();
        return keep;
    }

    private static Optional<Pattern> pattern(Section section, String typed) {
        try {
            Pattern pattern = TypedPattern.compile(typed);
            if (pattern.matcher("").groupCount() == 1) {
                return Optional.of(pattern);
            }
            section.problem(
                    "pattern",
                    "pattern needs exactly one capturing group, around the value; write other groups as (?:…)");
        } catch (PatternSyntaxException e) {
            section.problem(
                    "pattern", "pattern is not a regular expression: " + e.getDescription());
        }
        return Optional.empty();
    }
}
