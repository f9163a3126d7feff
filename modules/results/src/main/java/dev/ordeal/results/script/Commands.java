package dev.ordeal.results.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.applicationchecks.declared.RequestTemplates.Kept;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Part;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Step;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.script.Placeholders.Encoding;
import dev.ordeal.results.script.Placeholders.Value;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The lines of a script, with a `curl` command for each request.
final class Commands {
    /// A larger file of the user is not embedded.
    private static final int MAX_BASE64 = 20_000;

    final List<String> lines = new ArrayList<>();
    final Placeholders placeholders = new Placeholders();

    /// The variables with the addresses of the servers, by the names and ports that these had in the run.
    final Map<String, String> bases = new LinkedHashMap<>();

    private final Map<String, Integer> fileCounts = new HashMap<>();

    void comment(String text) {
        lines.add("# " + Printable.line(Secrets.KNOWN.masked(text)));
    }

    /// A name that no other file of the script has.
    String newFile(String name) {
        String safe = name.replaceAll("\\W", "_");
        return safe + "_" + fileCounts.merge(safe, 1, Integer::sum);
    }

    void query(String statement, Map<String, Value> values, String after) {
        placeholders.inputs.putIfAbsent("SQL", "");
        lines.add(
                "sql "
                        + placeholders.fill(new Word(), "", statement, Encoding.SQL, values)
                        + after);
    }

    /// Adds a request, and the commands that store what it keeps.
    ///
    /// @param jar the file with the cookies of its user
    /// @param response the name of the files with its response
    /// @return what it keeps
    Map<String, Value> send(
            Step step, String server, String jar, String response, Map<String, Value> values) {
        if (!step.reading().remark().isEmpty()) {
            comment("In the run, this request " + step.reading().remark() + ".");
        }
        List<String> words =
                beginCommand(
                        step,
                        address(step.target(), server, values),
                        "$(options %s %s)".formatted(jar, response));
        step.headers()
                .forEach((name, text) -> {
                    // The credentials fill this header, and an empty one would override them.
                    if (step.credentials().isEmpty() || !name.equalsIgnoreCase("Authorization")) {
                        words.add("-H " + header(name, text, values));
                    }
                });
        if (!step.credentials().isEmpty()) {
            String[] both = step.credentials().split(":", 2);
            Word user = placeholders.fill(new Word(), "", both[0], Encoding.TEXT, values).text(":");
            words.add(
                    "-u " + named(user, "password", both[both.length - 1], Encoding.TEXT, values));
        }
        step.body().parts().forEach(part -> words.add(part(part, values)));
        if (!step.body().text().isEmpty()) {
            words.add(
                    "--data-raw "
                            + placeholders.fill(
                                    new Word(), "", step.body().text(), encoding(step), values));
        }
        lines.add(String.join(" ", words));
        Map<String, Value> kept = new LinkedHashMap<>();
        step.reading().kept().forEach(value -> kept.put(value.name(), keep(value, jar, response)));
        return kept;
    }

    /// Returns the words of a request before its headers. With `-X`, curl would keep the method after a 303, so the script follows
    /// such a redirect itself.
    private static List<String> beginCommand(Step step, String url, String options) {
        int redirects = step.reading().redirects();
        String method = step.method().matches("[A-Z]+") ? step.method() : Word.of(step.method());
        boolean hasBody = !step.body().text().isEmpty() || !step.body().parts().isEmpty();
        boolean isImplied = method.equals("HEAD") || method.equals(hasBody ? "POST" : "GET");
        if (redirects > 0 && !isImplied) {
            return new ArrayList<>(List.of("follow " + redirects, method, url, options));
        }
        List<String> words = new ArrayList<>(List.of("curl", options));
        if (redirects > 0) {
            words.add("-L --max-redirs " + redirects);
        }
        if (method.equals("HEAD")) {
            words.add("-I");
        } else if (redirects == 0) {
            words.add("-X " + method);
        }
        words.add(url);
        return words;
    }

    private static Encoding encoding(Step step) {
        return step.body().isJsonValue()
                ? Encoding.JSON_VALUE
                : step.headers().entrySet().stream()
                        .filter(header -> header.getKey().equalsIgnoreCase("Content-Type"))
                        .map(header -> Encoding.ofType(header.getValue()))
                        .findFirst()
                        .orElse(Encoding.TEXT);
    }

    /// A kept URL loses its host, so that no response can send the script elsewhere.
    private String address(String target, String server, Map<String, Value> values) {
        String base =
                bases.computeIfAbsent(
                        server, first -> bases.isEmpty() ? "BASE" : "BASE_" + (bases.size() + 1));
        Word word = new Word().expansion("${" + base + "}");
        int link = target.startsWith("{") ? target.indexOf('}') + 1 : 0;
        if (link > 0) {
            placeholders.fill(word.text("/"), "", target.substring(0, link), Encoding.LINK, values);
        }
        return placeholders.fill(word, "", target.substring(link), Encoding.URL, values).toString();
    }

    private Word header(String name, String text, Map<String, Value> values) {
        if (text.isEmpty()) {
            return new Word().text(name + ";");
        }
        if (!text.contains("{")) {
            Secrets.KNOWN.addVariable(
                    name.equalsIgnoreCase("Cookie") ? "session" : name.replace('-', '_'), text);
        }
        return placeholders.fill(
                new Word().text(name + ": "), name + ": ", text, Encoding.TEXT, values);
    }

    /// For a value whose name stands elsewhere in the command.
    private Word named(
            Word word, String name, String text, Encoding encoding, Map<String, Value> values) {
        return placeholders.fill(word, "\"" + name + "\": \"", text, encoding, values);
    }

    /// `-F` would take a text that begins with `@` or `<` for the name of a file, so every content comes from a file of the script.
    private String part(Part part, Map<String, Value> values) {
        Word field =
                placeholders.fill(new Word(), "", part.name(), Encoding.TEXT, values).text("=");
        Encoding encoding = Encoding.ofType(part.contentType());
        if (part.filename().isEmpty() && part.contentType().isEmpty() && part.base64().isEmpty()) {
            return "--form-string " + named(field, part.name(), part.text(), encoding, values);
        }
        String file = newFile("part");
        String content = new String(Base64.getDecoder().decode(part.base64()), ISO_8859_1);
        if (part.base64().isEmpty()) {
            lines.add(
                    "printf %s "
                            + named(new Word(), part.name(), part.text(), encoding, values)
                            + " > "
                            + file);
        } else if (part.base64().length() <= MAX_BASE64
                && Secrets.KNOWN.masked(content).equals(content)) {
            lines.add("echo " + Word.of(part.base64()) + " | base64 -d > " + file);
        } else {
            String path = placeholders.input("FILE", "the file that is uploaded as " + part.name());
            lines.add("(cd \"$here\" && cat \"$%s\") > %s".formatted(path, file));
        }
        field.text((part.filename().isEmpty() ? "<" : "@") + file);
        if (!part.filename().isEmpty()) {
            placeholders
                    .fill(field.text(";filename=\""), "", part.filename(), Encoding.IN_JSON, values)
                    .text("\"");
        }
        return "-F "
                + field.text(part.contentType().isEmpty() ? "" : ";type=" + part.contentType());
    }

    private Value keep(Kept kept, String jar, String response) {
        String place = Word.of(kept.place());
        String source =
                switch (kept.source()) {
                    case "JSON" -> "pointer " + response + " " + place;
                    case "HEADER" -> "header " + response + " " + place;
                    case "COOKIE" -> "cookie " + jar + " " + place;
                    default -> "body " + response;
                };
        String file = newFile(kept.name());
        lines.add(
                source
                        + (kept.pattern().isEmpty()
                                ? ""
                                : " | match "
                                        + Word.of(Secrets.KNOWN.withoutKnownValues(kept.pattern())))
                        + " | keep "
                        + file);
        return new Value.Stored(file);
    }
}
