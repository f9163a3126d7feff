package dev.ordeal.junit;

import static dev.ordeal.workloads.session.Program.quoted;

import dev.ordeal.nemesis.ssh.SshTarget;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The command that runs one test again with the properties of this build, in the directory of its module.
///
/// @param settings Ordeal's own properties, such as `ordeal.seed`
record RerunCommand(
        Class<?> testClass,
        String method,
        Map<String, String> settings,
        TestProperties properties) {

    static RerunCommand of(Class<?> testClass, String method) {
        RerunCommand command = new RerunCommand(testClass, method, Map.of(), BuildProperties.get());
        // Stored plans and properties name no host.
        String hosts = System.getProperty(SshTarget.PROPERTY);
        return hosts == null ? command : command.with(SshTarget.PROPERTY, hosts);
    }

    RerunCommand with(String setting, Object value) {
        Map<String, String> more = new LinkedHashMap<>(settings);
        more.put(setting, value.toString());
        return new RerunCommand(testClass, method, more, properties);
    }

    RerunCommand withProperties(TestProperties others) {
        return new RerunCommand(testClass, method, settings, others);
    }

    /// Formats it for the build tool that runs this JVM.
    String format() {
        return TestJvm.isOfGradle() ? formatForGradle(findGradle()) : formatForMaven();
    }

    String formatForMaven() {
        String selector = testClass.getName() + "#" + method;
        List<String> words = new ArrayList<>(List.of("mvn", "test"));
        words.add("-Dtest=" + (selector.contains("$") ? quoted(selector) : selector));
        settings.forEach((name, value) -> words.add("-D" + name + "=" + quoted(value)));
        properties
                .valuesIn(JavaTest.projectDirectory())
                .forEach((name, value) -> words.add(quoted("-D" + name + "=" + value)));
        for (String secret : properties.secrets()) {
            words.add(
                    "%s=\"$%s\""
                            .formatted(quoted("-D" + secret), TestProperties.variableOf(secret)));
        }
        return String.join(" ", words);
    }

    /// Gradle passes its environment to the tests, but no `-D` option. Without `--rerun`, it would skip a test that has passed.
    String formatForGradle(String gradle) {
        List<String> words = new ArrayList<>();
        settings.forEach(
                (name, value) -> words.add(TestProperties.variableOf(name) + "=" + quoted(value)));
        if (!properties.equals(TestProperties.NONE)) {
            words.add(TestProperties.VARIABLE + "=" + quoted(BuildProperties.encode(properties)));
        }
        words.addAll(
                List.of(
                        quoted(gradle),
                        "test",
                        "--rerun",
                        "--tests",
                        quoted(testClass.getName() + "." + method)));
        return String.join(" ", words);
    }

    /// Returns the project's wrapper if it has one.
    private static String findGradle() {
        Path module = JavaTest.projectDirectory();
        return Stream.iterate(module, Objects::nonNull, Path::getParent)
                .map(directory -> directory.resolve("gradlew"))
                .filter(Files::isExecutable)
                .findFirst()
                .map(wrapper -> module.relativize(wrapper).toString())
                .map(wrapper -> wrapper.contains("/") ? wrapper : "./" + wrapper)
                .orElse("gradle");
    }
}
