package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `.ci/night` and `.ci/tier` in a small repository, whose groups replace ours.
@Tag("landing")
final class TierScriptsIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

    @TempDir Path repository;

    private List<String> runShell(String script, int exitCode) throws Exception {
        ProcessBuilder bash =
                new ProcessBuilder("bash", "-ec", script)
                        .directory(repository.toFile())
                        .redirectErrorStream(true);
        bash.environment().put("OURS", HOME.toString());
        String output = NewJvm.outputOf(bash.start());
        String lastLine = "exit code " + exitCode;
        assertThat(output).endsWith(lastLine);
        return output.substring(0, output.length() - lastLine.length()).strip().lines().toList();
    }

    private void writeClass(String name, String classTag, String methodTag) throws IOException {
        Path sources = Files.createDirectories(repository.resolve("core/src/test/java/dev"));
        Files.writeString(
                sources.resolve(name + ".java"),
                "@Tag(\"%s\")\nclass %s {\n    @Tag(\"%s\")\n}\n"
                        .formatted(classTag, name, methodTag)
                        .replace("@Tag(\"\")", ""));
    }

    @BeforeEach
    void createRepository() throws Exception {
        runShell(
                """
                mkdir .ci && cp "$OURS"/.ci/{night,steps,tier} .ci
                cat - <(sed '/^group_other-/,/^}/b; /^group_/,/^}/d' "$OURS/.ci/night") > .ci/night <<'END'
                #!/usr/bin/env bash
                group_passing() { # release: names a class
                  echo NamedIT
                }
                group_failing() { # release: fails
                  step "a step" false
                }
                group_long() { # soak: passes
                  true
                }
                END
                echo '#!/bin/sh' | tee .ci/install > .ci/newest-jdk
                chmod +x .ci/install .ci/newest-jdk
                """,
                0);
    }

    @Test
    void aTagAlonePutsAClassIntoItsTier() throws Exception {
        writeClass("QuickTest", "", "");
        writeClass("LandingIT", "landing", "");
        writeClass("NamedIT", "", "");
        writeClass("UntaggedIT", "", "");
        writeClass("PartlySlowIT", "landing", "docker");
        writeClass("SlowTest", "nightly", "");
        writeClass("SoakIT", "soak", "docker");
        writeClass("PartlyLuckyIT", "", "benchmark");
        writeClass("LuckyTest", "benchmark", "");

        assertThat(runShell(".ci/night --classes other-release", 0))
                .containsExactly("PartlyLuckyIT", "PartlySlowIT", "SlowTest", "UntaggedIT");
        assertThat(runShell(".ci/night --classes other-soak", 0)).containsExactly("SoakIT");
        assertThat(runShell(".ci/night --classes other-benchmark", 0))
                .containsExactly("LuckyTest", "PartlyLuckyIT");
    }

    @Test
    void aTierRunsAllOfItsGroupsAndFailsIfOneFails() throws Exception {
        writeClass("NamedIT", "", "");
        runShell(
                "git init -q && git add . && git -c user.name=test -c user.email=test@localhost commit -qm first",
                0);

        assertThat(runShell(".ci/tier release", 1)).endsWith("  failing");
        assertThat(runShell("ls .ordeal/tiers", 0))
                .containsExactlyInAnyOrder("failing.log", "other-release.log", "passing.log");
        runShell(".ci/tier soak", 0);
        runShell(".ci/tier misspelt", 2);
    }
}
