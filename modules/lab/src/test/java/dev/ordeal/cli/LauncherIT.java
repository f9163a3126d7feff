package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.nemesis.cluster.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the script `ordeal`, which builds before the first command, and that of the release archive.
@Tag("landing")
final class LauncherIT {
    private static final Path BIN = Path.of("dist/archive/bin");
    private static final String JVM_SCRIPT =
            Path.of("../..").resolve(BIN).resolve("jvm.sh").toAbsolutePath().toString();

    @TempDir Path folder;

    /// Another program takes the place of Maven: it only says that it runs.
    @Test
    void signalDuringTheBuildEndsMavenToo() throws Exception {
        Path home = checkout();
        Path maven = Files.createDirectories(folder.resolve("bin")).resolve("mvn");
        Files.writeString(
                maven,
                """
                #!/bin/sh
                case $* in *--version) exec echo Apache Maven 3.10.0 ;; esac
                echo process $$
                exec sleep 600
                """);
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));

        ProcessBuilder builder =
                new ProcessBuilder("sh", home.resolve("ordeal").toString(), "--version")
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("said").toFile());
        builder.environment().merge("PATH", maven.getParent() + ":", (path, first) -> first + path);
        builder.environment().put("MAVEN_USER_HOME", folder.toString());
        Process tool = builder.start();
        try {
            Path log = home.resolve(".ordeal/build.log");
            while (!Files.exists(log) || !Files.readString(log).endsWith("\n")) {
                assertThat(tool.waitFor(20, TimeUnit.MILLISECONDS)).as("it ended early").isFalse();
            }
            Path built = home.resolve(".ordeal").resolve(remains(home).getFirst());
            assertThat(Files.getPosixFilePermissions(built))
                    .as("other users run it too")
                    .isEqualTo(Files.getPosixFilePermissions(home.resolve(".ordeal")));
            String pid = Files.readString(log).strip().replace("process ", "");
            ProcessHandle building = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
            tool.destroy();
            try {
                assertThat(tool.waitFor(60, TimeUnit.SECONDS)).isTrue();
                assertThat(tool.exitValue()).isEqualTo(143);
                building.onExit().get(60, TimeUnit.SECONDS);
            } finally {
                building.destroyForcibly();
            }
            assertThat(remains(home)).isEmpty();
        } finally {
            tool.destroyForcibly().waitFor();
        }
    }

    /// As in a checkout that another user has built. A folder in the place of the lock refuses even root.
    @Test
    void whoCannotBuildIsToldSo() throws Exception {
        Path home = checkout();
        Files.createDirectories(home.resolve(".ordeal/lock"));
        Process tool =
                new ProcessBuilder("sh", home.resolve("ordeal").toString(), "--version")
                        .redirectErrorStream(true)
                        .start();
        assertThat(new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(
                        "ordeal: cannot write to %s, which another user has made: build as that user, or in a checkout of your own\n"
                                .formatted(home.toRealPath().resolve(".ordeal")));
        assertThat(tool.waitFor()).as("2 means undecided").isEqualTo(255);
    }

    @Test
    @Tag("nightly")
    void theReleaseArchivesItsClassesAtTheFirstCheck() throws IOException {
        Path release = folder.resolve("the release");
        copyFiles(Path.of("../..").resolve(BIN), release.resolve("bin"));
        copyFiles(Path.of("target/lib"), release.resolve("lib"));
        Files.copy(Path.of("target/ordeal.jar"), release.resolve("lib/ordeal.jar"));
        Path cache = folder.resolve("cache");

        assertThat(check(release, cache, "-Xlog:class+load"))
                .contains("VALID", "cli.Ordeal source: shared objects file");
        assertThat(check(release, cache, "-Xshare:off")).contains("VALID");
        assertThat(cache.resolve("ordeal/classes").toFile().list()).hasSize(1);
        assertThat(check(release, Path.of("/dev/null"), ""))
                .as("without a cache")
                .contains("VALID");
    }

    @Test
    void anArchiveForAnotherProcessorSaysSo() throws IOException {
        copyFiles(Path.of("../..").resolve(BIN), folder.resolve("bin"));
        Path bin = Files.createDirectories(folder.resolve("runtime/bin"));
        Files.createSymbolicLink(
                bin.resolve("java"), Path.of(System.getProperty("java.home"), "bin", "java"));
        Files.writeString(
                bin.resolveSibling("release"), "JAVA_VERSION=\"25\"\nOS_ARCH=\"s390x\"\n");
        ProcessBuilder version = new ProcessBuilder("sh", folder + "/bin/ordeal", "--version");
        version.environment().remove("ORDEAL_JAVA_HOME");

        assertThat(Command.run(version).said()).contains("this archive is for Linux s390x");
    }

    @Test
    void userOptionsReplaceOnlyTheTuningThatTheyConflictWith() throws IOException {
        assertThat(jvmFlags("explore", "ORDEAL_JAVA_OPTS", "-XX:MaxRAMPercentage=50"))
                .contains("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
        assertThat(jvmFlags("sim", "ORDEAL_JAVA_OPTS", "-XX:ParallelGCThreads=1"))
                .contains("-XX:+UseParallelGC", "-XX:InlineSmallCode=1000");
        assertThat(jvmFlags("explore", "ORDEAL_JAVA_OPTS", "-XX:+UseG1GC"))
                .contains("-XX:TieredStopAtLevel=1", "-XX:+UseG1GC")
                .doesNotContain("UseSerialGC");
        assertThat(jvmFlags("explore", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=4"))
                .contains("-XX:+UseSerialGC")
                .doesNotContain("TieredStopAtLevel=1");
    }

    @Test
    void onlyShortHistoriesAreCheckedWithoutAProfile() throws IOException {
        Files.write(folder.resolve("short.jsonl"), new byte[1_000]);
        String check = "check " + folder + " --model register";
        assertThat(jvmFlags(check, "ORDEAL_JAVA_OPTS", "-XX:+UnlockDiagnosticVMOptions"))
                .contains("-XX:-C1ProfileCalls")
                .doesNotContain("TieredStopAtLevel");
        for (String longer : List.of(check + " --time-limit 1h", check + " -", "check a-run")) {
            assertThat(jvmFlags(longer, "ORDEAL_JAVA_OPTS", "")).doesNotContain("C1ProfileCalls");
        }
        for (int copy = 0; copy < 20; copy++) {
            Files.write(folder.resolve(copy + ".jsonl"), new byte[1_000]);
        }
        assertThat(jvmFlags(check, "ORDEAL_JAVA_OPTS", "")).contains("-XX:TieredStopAtLevel=1");
        Files.write(folder.resolve("long.jsonl"), new byte[10_000_000]);
        assertThat(jvmFlags(check, "ORDEAL_JAVA_OPTS", "")).doesNotContain("C1ProfileCalls");
    }

    @ParameterizedTest
    @CsvSource({"'', gr\\303\\266sse.jsonl", "LC_ALL=C, history.jsonl"})
    void textBeyondAsciiSurvivesWithoutAUtf8Locale(String locale, String escapedName)
            throws Exception {
        Files.writeString(
                folder.resolve("written"),
                """
                {"process":0,"type":"invoke","f":"read","key":"größe"}
                {"process":0,"type":"ok","f":"read","key":"größe","value":"é"}
                """);
        // The shell names the file, because this JVM may have no locale either.
        String script =
                """
                home=. jdk=$1 jdk_full=25 file=$(printf "$3")
                unset LANG LC_ALL LC_CTYPE
                [ -z "$4" ] || export "$4"
                mv written "$file" && . "$0" && start "$2" none check "$file" --model register --json
                """;
        Process shell =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                script,
                                JVM_SCRIPT,
                                System.getProperty("java.home"),
                                NewJvm.ORDEAL_JAR.toString(),
                                escapedName,
                                locale)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();

        assertThat(NewJvm.outputOf(shell))
                .contains("phantom read of größe: process 0 read é")
                .endsWith("exit code 1");
    }

    /// The flags of the JVM that the launcher starts for a command, if this variable has these options.
    private static String jvmFlags(String command, String variable, String options)
            throws IOException {
        String script =
                """
                home=. jdk=$1 jdk_full=25
                ORDEAL_JAVA_OPTS="$ORDEAL_JAVA_OPTS -XX:+PrintCommandLineFlags -version"
                . "$0" && start . none $2
                """;
        String jdk = System.getProperty("java.home");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script, JVM_SCRIPT, jdk, command);
        shell.environment().remove("ORDEAL_JAVA_OPTS");
        shell.environment().put(variable, options);
        return Command.run(shell).said();
    }

    private String check(Path release, Path cache, String options) throws IOException {
        Path history =
                Files.writeString(
                        folder.resolve("history.jsonl"),
"""
{"process":0,"type":"invoke","f":"write","value":1}
{"process":0,"type":"ok","f":"write"}
{"process":1,"type":"invoke","f":"read"}
{"process":1,"type":"ok","f":"read","value":1}
""");
        ProcessBuilder check =
                new ProcessBuilder(
                        "sh",
                        release + "/bin/ordeal",
                        "check",
                        "--model",
                        "register",
                        history.toString());
        check.environment().put("ORDEAL_JAVA_HOME", System.getProperty("java.home"));
        check.environment().put("XDG_CACHE_HOME", cache.toString());
        check.environment().put("ORDEAL_JAVA_OPTS", options);
        return Command.run(check).said();
    }

    private Path checkout() throws IOException {
        Path home = Files.createDirectories(folder.resolve("home"));
        Files.copy(Path.of("../..", "ordeal"), home.resolve("ordeal"));
        copyFiles(Path.of("../..").resolve(BIN), home.resolve(BIN));
        Files.copy(Path.of("../..", "dist/find-jdk.sh"), home.resolve("dist/find-jdk.sh"));
        Files.copy(Path.of("../..", "mvnw"), home.resolve("mvnw"));
        copyFiles(Path.of("../..", ".mvn/wrapper"), home.resolve(".mvn/wrapper"));
        return home;
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private static List<String> remains(Path home) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(".ordeal"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("app."))
                    .toList();
        }
    }
}
