package dev.ordeal.workloads.workload;

import dev.ordeal.results.record.Secrets;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The system properties with which a build ran a [JavaTest], as records and regression files store them.
///
/// @param values with `{project}` in place of the project's directory
/// @param secrets the names of those whose values are left out
public record TestProperties(SortedMap<String, String> values, SortedSet<String> secrets) {
    public static final TestProperties NONE = new TestProperties(new TreeMap<>(), new TreeSet<>());

    /// The variable that sets properties where `-D` does not reach the tests, as with Gradle. It has the form of a URL's query. A name
    /// without a value takes that from its [own variable][#variableOf].
    public static final String VARIABLE = "ORDEAL_PROPERTIES";

    private static final String PROJECT = "{project}";

    public TestProperties {
        values = new TreeMap<>(values == null ? Map.of() : values);
        secrets = new TreeSet<>(secrets == null ? List.of() : secrets);
    }

    /// Leaves out the values of the secrets among these properties, and has all output mask them.
    public static TestProperties of(Map<String, String> properties, Path project) {
        System.getenv().forEach(Secrets.KNOWN::addVariable);
        SortedMap<String, String> values = new TreeMap<>();
        SortedSet<String> secrets = new TreeSet<>();
        properties.forEach((name, value) -> {
            if (isSecret(name, value)) {
                Secrets.KNOWN.addVariable(variableOf(name), value);
                secrets.add(name);
            } else {
                values.put(name, value.replace(project + "/", PROJECT + "/"));
            }
        });
        return new TestProperties(values, secrets);
    }

    private static boolean isSecret(String name, String value) {
        Secrets found = new Secrets();
        found.addVariable(variableOf(name), value);
        return !value.matches("|true|false")
                && (!found.isEmpty() || !Secrets.KNOWN.masked(value).equals(value));
    }

    /// Returns the environment variable that stands for a property: `DB_PASSWORD` for `db.password` or `dbPassword`.
    public static String variableOf(String property) {
        return property.replaceAll("(?<=[a-z])(?=[A-Z])|\\W|^(?=\\d)", "_")
                .toUpperCase(Locale.ROOT);
    }

    /// Returns the values for a project in this directory.
    public SortedMap<String, String> valuesIn(Path project) {
        SortedMap<String, String> resolved = new TreeMap<>(values);
        resolved.replaceAll((name, value) -> value.replace(PROJECT + "/", project + "/"));
        return resolved;
    }

    /// Returns these properties with further ones, which replace those of the same names.
    public TestProperties with(Map<String, String> overrides) {
        TestProperties changed = new TestProperties(values, secrets);
        changed.values.putAll(overrides);
        changed.secrets.removeAll(overrides.keySet());
        return changed;
    }

    /// Formats these properties as the value of [#VARIABLE].
    public String formatAsQuery() {
        return Stream.concat(
                        values.entrySet().stream()
                                .map(entry ->
                                        escape(entry.getKey()) + "=" + escape(entry.getValue())),
                        secrets.stream().map(TestProperties::escape))
                .collect(Collectors.joining("&"));
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /// Returns the names of those that are not set in this JVM.
    public List<String> findUnset() {
        return Stream.concat(values.keySet().stream(), secrets.stream())
                .filter(name -> System.getProperty(name) == null)
                .toList();
    }
}
