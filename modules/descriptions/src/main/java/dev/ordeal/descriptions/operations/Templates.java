package dev.ordeal.descriptions.operations;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Turns described calls into the [RequestTemplates] of a record.
public final class Templates {
    private Templates() {}

    /// Takes the name and the port of the service that gets its requests.
    public static RequestTemplates.Template of(Call call, String server) {
        return new RequestTemplates.Template(
                server,
                Flow.of(call).steps().stream().map(Templates::step).toList(),
                call instanceof SqlCall sql ? sql.statements() : List.of());
    }

    private static RequestTemplates.Step step(Flow.Step step) {
        HttpCall call = step.call();
        RequestBody body = call.body();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(call.headers());
        body.defaultType().ifPresent(type -> headers.putIfAbsent(RequestBody.CONTENT_TYPE, type));
        boolean isJsonValue = !body.template().isTextual();
        return new RequestTemplates.Step(
                call.method(),
                call.path(),
                headers,
                call.credentials(),
                new RequestTemplates.Body(
                        isJsonValue ? body.template().toString() : body.template().asText(),
                        isJsonValue,
                        body.parts().stream().map(Templates::part).toList()),
                new RequestTemplates.Reading(
                        step.keep().entrySet().stream().map(Templates::kept).toList(),
                        call.reading().result(),
                        refusals(call),
                        call.following().redirects(),
                        remark(step)));
    }

    private static RequestTemplates.Part part(RequestBody.Part part) {
        return new RequestTemplates.Part(
                part.name(),
                Objects.requireNonNullElse(part.filename(), ""),
                part.contentType(),
                part.text(),
                part.file() == null ? "" : Base64.getEncoder().encodeToString(part.file().bytes()));
    }

    private static RequestTemplates.Kept kept(Map.Entry<String, Keep> named) {
        Keep keep = named.getValue();
        Pattern pattern = keep.pattern();
        return new RequestTemplates.Kept(
                named.getKey(),
                keep.source().name(),
                keep.place(),
                pattern == null ? "" : pattern.pattern());
    }

    private static List<String> refusals(HttpCall call) {
        List<String> texts = new ArrayList<>();
        for (Statuses.Rule rule : call.statuses().rules()) {
            boolean isNotDone =
                    rule.meaning() == Statuses.Meaning.REFUSED
                            || rule.meaning() == Statuses.Meaning.FAIL;
            if (isNotDone && !rule.text().isEmpty()) {
                texts.add(rule.text());
            }
        }
        if (call.reading().dialect() != HttpCall.Dialect.PLAIN) {
            texts.add("\"errors\":[{");
        }
        return texts;
    }

    private static String remark(Flow.Step step) {
        Following following = step.call().following();
        List<String> remarks = new ArrayList<>();
        if (following.polling() != null) {
            remarks.add("was repeated until its response had " + following.polling().until());
        }
        if (following.pages() != null) {
            remarks.add("read all further pages too");
        }
        if (step.call().body().isCompressed()) {
            remarks.add("was compressed with gzip");
        }
        if (step.twice() != Twice.NEVER) {
            remarks.add("may have been sent twice");
        }
        return String.join(", and ", remarks);
    }
}
