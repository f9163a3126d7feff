package dev.ordeal;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// `public-api.txt` lists the [API that the user docs show][DocumentedApi]. What is listed stays, even if a page stops naming it, and an
/// interface gets no new abstract method, which existing implementations would lack. Before a release, `-Drewrite` adds what is new.
final class PublicApiTest {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Path LIST =
            HOME.resolve("modules/lab/src/test/resources/dev/ordeal/public-api.txt");

    @Test
    void whatTheDocsHaveShownStays() throws Exception {
        SortedSet<String> listed = new TreeSet<>(Files.readAllLines(LIST));
        if (System.getProperty("rewrite") != null) {
            listed.addAll(DocumentedApi.read(HOME).describe());
            Files.write(LIST, listed);
        }
        assertThat(listed).anyMatch(line -> line.contains("dev.ordeal.junit.Ordeal.run("));
        Set<String> today = describeTypesOf(listed);

        assertThat(listed.stream().filter(line -> !today.contains(line)))
                .as("gone, although users' code may rely on it")
                .isEmpty();
        assertThat(findNewAbstractMethods(listed, today))
                .as("methods that users' implementations lack: give them a default")
                .isEmpty();
    }

    @Test
    void aNewAbstractMethodOfAPortIsNoticed() throws Exception {
        List<String> listed = Files.readAllLines(LIST);
        List<String> open =
                listed.stream().filter(line -> line.contains("system.TestedSystem.open(")).toList();
        assertThat(open).singleElement().asString().contains(" throws ");
        Set<String> before = new TreeSet<>(listed);
        open.forEach(before::remove);

        assertThat(findNewAbstractMethods(before, describeTypesOf(listed))).isEqualTo(open);
    }

    @Test
    void onlyWhatCodeNamesIsPromisedWithTheTypesOfItsSignature() throws Exception {
        SortedSet<String> lines =
                new DocumentedApi("new Judge().check(\"judge\"); --judge // Workload").describe();

        assertThat(lines)
                .contains("public dev.ordeal.checker.Judge()")
                .anyMatch(line -> line.contains("Judge.check("))
                .anyMatch(line -> line.endsWith(" dev.ordeal.checker.Finding"))
                .noneMatch(line -> line.contains("Judge.judge(") || line.contains("Workload"));
    }

    /// Returns the lines of all members that the listed types have today.
    private static Set<String> describeTypesOf(Collection<String> listed)
            throws ClassNotFoundException {
        Set<String> lines = new TreeSet<>();
        for (String name : findTypeNames(listed, "(?:class|interface|enum|record) ")) {
            Class<?> type = Class.forName(name, false, PublicApiTest.class.getClassLoader());
            lines.addAll(ApiSignatures.describe(type, member -> true));
        }
        return lines;
    }

    /// Returns the abstract methods that are new in an interface which users may have implemented: one with a listed abstract method.
    private static List<String> findNewAbstractMethods(
            Collection<String> listed, Set<String> today) {
        Set<String> interfaces = findTypeNames(listed, "abstract interface ");
        Set<String> ports =
                listed.stream()
                        .filter(PublicApiTest::isAbstractMethod)
                        .map(PublicApiTest::findOwner)
                        .filter(interfaces::contains)
                        .collect(toSet());
        return today.stream()
                .filter(line ->
                        isAbstractMethod(line)
                                && !listed.contains(line)
                                && ports.contains(findOwner(line)))
                .toList();
    }

    private static boolean isAbstractMethod(String line) {
        return line.startsWith("public abstract ") && line.contains("(");
    }

    private static String findOwner(String method) {
        return method.replaceFirst("\\.\\w+\\(.*", "").replaceFirst(".* ", "");
    }

    private static Set<String> findTypeNames(Collection<String> lines, String keywords) {
        Pattern declaration = Pattern.compile(keywords + "(dev\\.ordeal[\\w.$]+)");
        return lines.stream()
                .flatMap(line -> declaration.matcher(line).results())
                .map(found -> found.group(1))
                .collect(toSet());
    }
}
