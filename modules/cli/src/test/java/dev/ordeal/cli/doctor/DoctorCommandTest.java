package dev.ordeal.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.doctor.Requirement.State;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DoctorCommandTest {
    private final StringWriter out = new StringWriter();

    private int report(Requirement... symptoms) {
        return DoctorCommand.report(List.of(symptoms), new PrintWriter(out, true));
    }

    @Test
    void beginsWithWhatWorksAndExplainsWhatIsMissing() {
        assertThat(
                        report(
                                new Requirement("zookeeper", State.NOT_DOWNLOADED, "", "", ""),
                                new Requirement(
                                        "libfaketime",
                                        State.MISSING,
                                        "not installed",
                                        "apt-get",
                                        "clocks"),
                                new Requirement("JDK", State.MET, "Java 25", "", "")))
                .isZero();
        assertThat(out.toString())
                .isEqualTo(
                        """
                        Works on this machine:
                        ✓ JDK          Java 25

                        Downloaded on first use, or now with ordeal systems --download NAME:
                          zookeeper

                        Missing, and needed only for some runs:
                        - libfaketime  not installed
                                       needed for: clocks
                                       to fix:     apt-get

                        Ordeal can run on this machine.
                        """);
    }

    @Test
    void missingEssentialRequirementFails() {
        assertThat(report(new Requirement("disk", State.BLOCKING, "full", "make room", "runs")))
                .isEqualTo(255);
        assertThat(out.toString())
                .contains("No cluster can run until this is fixed:\n✕ disk  full");
    }

    @Test
    void checksThisMachine(@TempDir Path folder) {
        int exitCode =
                Main.commandLine()
                        .setOut(new PrintWriter(out, true))
                        .execute("doctor", "--results", folder.resolve("results").toString());
        assertThat(exitCode).as(out.toString()).isZero();
        for (String what :
                List.of(
                        "JDK",
                        "cores",
                        "disk",
                        "ports",
                        "Docker",
                        "namespaces",
                        "simulation",
                        "clocks",
                        "system etcd",
                        "python3")) {
            assertThat(out.toString()).containsPattern("(?m)^[✓-] " + Pattern.quote(what) + " ");
        }
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "doc                            | doctor",
                "run register --faults part     | partition",
                "run register --faults kill,pa  | kill,partition kill,pause",
                "run register --system et       | etcd",
                "run register --system pri      | primary-backup",
                "run register --system or       | ordeal.yaml",
                "run register --cluster net     | netns",
                "run register --bug backup-r    | backup-reads",
            })
    void bashCompletes(String typed, String words, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("ordeal.yaml"), "");
        Path script = folder.resolve("script");
        try (PrintWriter file = new PrintWriter(script.toFile(), StandardCharsets.UTF_8)) {
            Main.commandLine().setOut(file).execute("completion");
            file.printf(
                    "COMP_WORDS=(ordeal %s); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))%n_complete_ordeal%necho \"${COMPREPLY[@]}\"%n",
                    typed);
        }
        Process bash =
                new ProcessBuilder("bash", script.toString()).directory(folder.toFile()).start();
        byte[] answer = bash.getInputStream().readAllBytes();
        assertThat(new String(answer, StandardCharsets.UTF_8).strip()).isEqualTo(words);
    }
}
