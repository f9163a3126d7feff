package dev.ordeal.cli.init;

import static java.util.Map.entry;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The index of all keys of `ordeal.yaml` is made from the schema; `-Drewrite` writes it. A key links to the first of its sections that
/// names it, so a key that the manual does not name fails the test.
final class KeyIndexTest {
    private static final Path PAGE = Path.of("../../docs/reference/ordeal-yaml.md");
    private static final String HEAD = "| key | meaning | keys inside |\n|---|---|---|\n";

    /// The sections for top-level keys without an entry below.
    private static final String GENERAL_SECTIONS =
            "../your-system.md#the-description nodes.md#the-cluster-and-the-date nodes.md#your-variables explore.md#what-a-description-can-add ../faults.md#stop fault-details.md#damaged-files";

    private static final String REQUEST_SECTIONS =
            "../applications/operations.md#http ../applications/http-apis.md#common-settings ../applications/http-apis.md#kept-values ../applications/http-apis.md#redirects-pages-and-polling ../applications/http-apis.md#graphql"
                    + " ../applications/http-apis.md#steps ../applications/http-apis.md#sending-a-request-twice ../applications/operations.md#for-the-built-in-workloads";

    /// The sections that explain a top-level key, and the keys inside it.
    private static final Map<String, String> SECTIONS =
            Map.ofEntries(
                    entry("ssh", "hosts.md#programs"),
                    entry("attach", "attach.md#a-system-that-is-already-running"),
                    entry("deduplicates", "valid-rules.md#retries"),
                    entry("availability", "valid-rules.md#availability-during-faults"),
                    entry(
                            "checks",
                            "../applications/checks-without-code.md ../applications/checks-without-code.md#where-the-rows-come-from ../applications/checks-without-code.md#checks-that-cannot-fail ../applications/checks-without-code.md#late-work"),
                    entry(
                            "compose",
                            "../applications/compose.md attach.md#a-compose-project-on-the-engine"),
                    entry("chores", "explore.md#what-a-description-can-add your-faults.md#steps"),
                    entry("claims", "running.md#workloads"),
                    entry("database", "../applications/checks-without-code.md#the-database"),
                    entry("docker", "nodes.md#services"),
                    entry("failover", "valid-rules.md#systems-without-a-failover"),
                    entry("never_elected", "nodes.md#learners-and-nodes-that-never-lead"),
                    entry("faults", "your-faults.md your-faults.md#steps"),
                    entry(
                            "http",
                            "../applications/http-apis.md#common-settings ../applications/http-apis.md#https"),
                    entry("invariants", "log-patterns.md"),
                    entry("bootstrap", "nodes.md#bootstrap-and-join"),
                    entry("join", "nodes.md#bootstrap-and-join"),
                    entry("lock_expiry", "running.md#locks"),
                    entry("may_lose_commits", "running.md#durability"),
                    entry("leader", "nodes.md#leaders-and-members"),
                    entry(
                            "log",
                            "nodes.md#failures-of-nodes nodes.md#what-the-program-asserts explore.md#catching-up"),
                    entry(
                            "members",
                            "nodes.md#leaders-and-members your-faults.md#replacing-and-wiping-a-node"),
                    entry(
                            "operations",
                            "../applications/operations.md ../applications/operations.md#for-the-built-in-workloads"),
                    entry(
                            "outside",
                            "../applications/outside.md ../applications/outside.md#routes"),
                    entry("secrets", "secrets.md#what-is-masked"),
                    entry(
                            "serial",
                            "../applications/serial.md ../applications/serial.md#exceptions ../applications/serial.md#rows-as-the-read"),
                    entry(
                            "services",
                            "nodes.md#services "
                                    + GENERAL_SECTIONS
                                    + " nodes.md#leaders-and-members your-faults.md your-faults.md#steps"),
                    entry("settle", "../applications/checks-without-code.md#late-work"),
                    entry(
                            "tests",
                            "../applications/tests-as-load.md ../applications/tests-as-load.md#in-the-image-of-a-service ../applications/tests-as-load.md#a-project-for-antithesis"));

    private final JsonNode schema;

    KeyIndexTest() throws IOException {
        try (InputStream file = SchemaCommand.class.getResourceAsStream("ordeal.schema.json")) {
            schema = new ObjectMapper().readTree(file);
        }
    }

    @Test
    void thePageHasEveryKeyOfTheSchema() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder expected = new StringBuilder(page.substring(0, page.indexOf(HEAD)) + HEAD);
        List<String> requestKeys = keysInside(schema.at("/definitions/step"));
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            String key = property.getKey();
            String sections = SECTIONS.getOrDefault(key, GENERAL_SECTIONS);
            List<String> inside = keysInside(property.getValue());
            boolean takesRequests = inside.contains("until");
            List<String> own =
                    inside.stream()
                            .filter(path ->
                                    !takesRequests
                                            || !(path.contains(".") || requestKeys.contains(path)))
                            .toList();
            expected.append(
                    "| %s | %s | %s |\n"
                            .formatted(
                                    link(key, sections),
                                    meaning(property.getValue()),
                                    links(own, sections)
                                            + (takesRequests ? ", and those of a request" : "")));
        }
        expected.append(
                "\nThe keys of a request: %s.\n".formatted(links(requestKeys, REQUEST_SECTIONS)));
        if (System.getProperty("rewrite") != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).hasContent(expected.toString());
    }

    /// The first sentence of its description.
    private String meaning(JsonNode property) {
        return property.has("description")
                ? property.path("description").asText().split("\\.( |$)", 2)[0]
                : meaning(referenced(property));
    }

    private JsonNode referenced(JsonNode node) {
        return schema.at(node.required("$ref").asText().substring(1));
    }

    /// Paths such as `pages.next`, without the names that the user chooses.
    private List<String> keysInside(JsonNode node) {
        List<String> paths = new ArrayList<>();
        for (Map.Entry<String, JsonNode> property : node.path("properties").properties()) {
            paths.add(property.getKey());
            keysInside(property.getValue())
                    .forEach(path -> paths.add(property.getKey() + "." + path));
        }
        Stream.of(
                        node.path("anyOf").valueStream(),
                        node.path("oneOf").valueStream(),
                        node.path("patternProperties").valueStream(),
                        Stream.of(node.path("additionalProperties"), node.path("items")),
                        node.has("$ref") ? Stream.of(referenced(node)) : Stream.<JsonNode>empty())
                .flatMap(parts -> parts)
                .filter(JsonNode::isObject)
                .forEach(part -> paths.addAll(keysInside(part)));
        return paths.stream().distinct().toList();
    }

    private static String links(List<String> paths, String sections) {
        return paths.stream().map(path -> link(path, sections)).collect(joining(", "));
    }

    /// A section names a key in inline code, or in YAML.
    private static String link(String path, String sections) {
        List<Pattern> keys =
                Stream.of(path.split("\\.", -1))
                        .map(key -> Pattern.compile("`%1$s`|(?<![\\w-])%1$s:".formatted(key)))
                        .toList();
        return Stream.of(sections.split(" ", -1))
                .filter(section -> keys.stream().allMatch(key -> key.matcher(text(section)).find()))
                .findFirst()
                .map(section -> "[`%s`](%s)".formatted(path, section))
                .orElseThrow(() -> new AssertionError(path + " is named in none of " + sections));
    }

    /// Up to the next heading. Without an anchor, it is the beginning of the page.
    private static String text(String section) {
        String[] fileAndAnchor = section.split("#", -1);
        try {
            String[] parts =
                    Files.readString(PAGE.resolveSibling(fileAndAnchor[0])).split("(?m)^##+ ", -1);
            return Stream.of(parts)
                    .filter(part ->
                            fileAndAnchor.length == 1
                                    || part.toLowerCase(Locale.ROOT)
                                            .replace(",", "")
                                            .replace(' ', '-')
                                            .startsWith(fileAndAnchor[1] + "\n"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("there is no section " + section));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
