package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.descriptions.http.Payload;
import dev.ordeal.descriptions.operations.GraphQl;
import dev.ordeal.descriptions.operations.HttpCall;
import dev.ordeal.descriptions.operations.RequestBody;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the body of one request: `body`, `form`, `multipart` or `graphql`, and `compression`.
///
/// @param here the directory of the description, for the files of a multipart form
record BodyReader(Section request, Path here) {
    private static final List<String> KINDS = List.of("body", "form", "multipart", "graphql");
    private static final int MAX_FILE_BYTES = 16 << 20;

    /// In a query of GraphQL, braces after a colon or within a string are no selection.
    private static final Pattern MEANT_AS_PLACEHOLDER =
            Pattern.compile("(?::[\\s\\[]*|:[\\s\\[]*\"[^\"]*)\\{(\\w+)}");

    private enum Compression {
        GZIP
    }

    RequestBody read() {
        List<String> given = KINDS.stream().filter(request::has).toList();
        if (given.size() > 1) {
            request.problem(
                    given.getFirst(),
                    "a request cannot have both %s and %s: remove one of them"
                            .formatted(given.getFirst(), given.get(1)));
        }
        JsonNode body = request.json("body").orElse(TextNode.valueOf(""));
        Map<String, List<String>> form = request.map("form", Section::oneOrMore);
        List<RequestBody.Part> parts =
                request.map("multipart", this::parts).values().stream()
                        .flatMap(List::stream)
                        .toList();
        if (request.has("multipart") && parts.isEmpty()) {
            request.problem("multipart", "multipart needs at least one field");
        }
        JsonNode template =
                request.section("graphql")
                        .map(BodyReader::graphQl)
                        .orElse(request.has("form") ? TextNode.valueOf(encoded(form)) : body);
        return new RequestBody(
                template, parts, request.choice("compression", Compression.class).isPresent());
    }

    HttpCall.Dialect dialect(String path, RequestBody body) {
        if (!request.has("graphql")) {
            return GraphQl.isRequest(path, body.template())
                    ? HttpCall.Dialect.GRAPHQL
                    : HttpCall.Dialect.PLAIN;
        }
        return Pattern.compile("\\bmutation\\b")
                        .matcher(body.template().path("query").asText())
                        .find()
                ? HttpCall.Dialect.GRAPHQL
                : HttpCall.Dialect.GRAPHQL_QUERY;
    }

    private static String encoded(Map<String, List<String>> form) {
        return form.entrySet().stream()
                .flatMap(field ->
                        field.getValue().stream()
                                .map(value -> RequestBody.formField(field.getKey(), value)))
                .collect(Collectors.joining("&"));
    }

    /// The query is sent as it is, so `{id}` selects a field.
    private static JsonNode graphQl(Section section) {
        String query = section.text("query");
        Matcher placeholder = MEANT_AS_PLACEHOLDER.matcher(query);
        if (placeholder.find()) {
            section.problem(
                    "query",
                    "a query has no placeholders: write $%s in it, and add  variables: {%1$s: \"{%1$s}\"}"
                            .formatted(placeholder.group(1)));
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("query", query.replaceAll("\\{\\w+}", "{$0}"));
        section.json("variables").ifPresent(variables -> body.set("variables", variables));
        section.nothingElse();
        return body;
    }

    private List<RequestBody.Part> parts(Section form, String name) {
        if (form.isMap(name)) {
            return List.of(file(form, name, form.section(name).orElseThrow()));
        }
        if (form.json(name).orElseThrow().path(0).isObject()) {
            return form.sections(name).stream().map(each -> file(form, name, each)).toList();
        }
        return form.oneOrMore(name).stream()
                .map(text -> new RequestBody.Part(name, null, "", text, null))
                .toList();
    }

    private RequestBody.Part file(Section form, String name, Section part) {
        Optional<String> file = part.optionalText("file");
        Optional<String> data = part.optionalText("data");
        if (file.isPresent() == data.isPresent()) {
            form.problem(
                    name,
                    "a part needs either file or data: write  {file: photo.png}  or  {data: \"{value}\", filename: note.txt}");
        }
        String filename =
                part.optionalText("filename")
                        .or(() -> file.map(path -> path.replaceFirst(".*/", "")))
                        .orElse(null);
        String type =
                part.optionalText("content_type")
                        .or(() -> Optional.ofNullable(filename).map(BodyReader::typeOf))
                        .orElse("");
        if (type.chars().anyMatch(Character::isISOControl)) {
            part.problem("content_type", "content_type must be a single line");
        }
        part.nothingElse();
        return new RequestBody.Part(
                name,
                filename,
                type,
                data.orElse(""),
                file.map(path -> content(part, path)).orElse(null));
    }

    /// By the JDK's own table, so that it is the same on each machine.
    private static String typeOf(String filename) {
        return Objects.requireNonNullElse(
                URLConnection.guessContentTypeFromName(filename), "application/octet-stream");
    }

    private Payload content(Section part, String path) {
        try (InputStream in = Files.newInputStream(here.resolve(path))) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                part.problem("file", path + " has more than 16 MiB: upload a smaller file");
            }
            return new Payload(bytes.length + " bytes", bytes);
        } catch (IOException | InvalidPathException e) {
            part.problem("file", "there is no readable file \"%s\" in %s".formatted(path, here));
            return Payload.NONE;
        }
    }
}
