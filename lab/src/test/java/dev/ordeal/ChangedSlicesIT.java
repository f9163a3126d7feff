package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `.ci/night --changed` in a small repository with two slices.
@Tag("landing")
final class ChangedSlicesIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

    @TempDir Path repository;

    private String shell(String script) throws Exception {
        ProcessBuilder bash =
                new ProcessBuilder("bash", "-ec", script)
                        .directory(repository.toFile())
                        .redirectErrorStream(true);
        bash.environment().remove("ORDEAL_NIGHT_LOG");
        bash.environment().put("OURS", HOME.toString());
        String output = NewJvm.outputOf(bash.start());
        assertThat(output).endsWith("exit code 0");
        return output.replace("exit code 0", "").strip();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    git commit -qam passes; rm -r .ordeal                           | ''
                    echo x > core/src/main/disk/A.java                              | one
                    touch core/src/main/disk/New.java                               | one
                    git rm -q TwoIT.java; git commit -qm gone                       | two
                    sed -i s/TwoIT/'TwoIT again'/ .ci/night                         | two
                    sed -i 's/^one [^ ]*/one 0123456789/' .ci/night-passes          | one
                    ! FAIL=yes .ci/night one                                        | one
                    echo x > core/src/main/disk/A.java; .ci/night --changed         | one
                    echo x > TwoIT.java; git commit -qam x; .ci/night --changed     | ''
                    """)
    void aSliceIsDueUntilItHasPassedOnTheFilesOfToday(String change, String due) throws Exception {
        shell(
                """
                cp -R "$OURS/.ci" . && rm .ci/night-passes
                cat - <(sed '/^slice_/,/^}/d' "$OURS/.ci/night") > .ci/night <<'END'
                #!/usr/bin/env bash
                slice_one() { # the first
                  covers core:disk
                  step test [ -z "${FAIL:-}" ]
                }
                slice_two() { # the second
                  covers .ci/install
                  step test echo TwoIT
                }
                END
                echo '#!/bin/sh' | tee .ci/install > .ci/newest-jdk
                mkdir -p core/src/main/disk && touch core/src/main/disk/A.java TwoIT.java .ci/night-passes
                git init -q && git config user.name Test && git config user.email test@localhost
                git add . && git commit -qm first
                .ci/night --changed
                """);

        shell(change);

        assertThat(shell(".ci/night --changed --list 2>/dev/null | cut -d ' ' -f 1"))
                .isEqualTo(due);
    }

    @Test
    void everyPathThatOurSlicesCoverExists() throws Exception {
        shell(
                """
                cd "$OURS" && mapfile -t paths < <(.ci/night --paths | sort -u)
                [ ${#paths[@]} -gt 100 ]
                git ls-files --cached --others --exclude-standard --error-unmatch -- "${paths[@]}" > /dev/null
                """);
    }
}
