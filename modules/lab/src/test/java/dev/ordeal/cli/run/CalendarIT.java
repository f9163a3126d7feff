package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cookie log-in, TLS and Python in virtual time, while libfaketime moves the tool's real date three years ahead.
final class CalendarIT {
    private static final Path SOURCES =
            Path.of(System.getProperty("ordeal.home"), "modules/lab/src/test/resources/calendar");
    private static final String RUN =
            "run operations --system ordeal.yaml --time 3s --rate 8 --clients 1 --keys 1 --seed 1";
    private static final int DAYS_AHEAD = 3 * 366;

    @TempDir private Path folder;

    @BeforeEach
    void copyTheApplication() throws IOException {
        var _ = Commands.run(List.of("cp", "-r", SOURCES + "/.", "."), folder);
    }

    /// The variables for a program whose clock is set or moved by this text.
    private static Map<String, String> clock(String time) {
        return Map.of(
                "LD_PRELOAD", FakeTime.library().orElseThrow().toString(),
                "FAKETIME", time,
                "FAKETIME_NO_CACHE", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1");
    }

    private void makeCertificateOn(LocalDate day) throws IOException {
        String command =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=vault -addext subjectAltName=DNS:vault -keyout vault.key -out vault.pem";
        ProcessBuilder openssl = new ProcessBuilder(command.split(" ")).redirectErrorStream(true);
        openssl.environment().putAll(clock(day + " 12:00:00"));
        var _ = Commands.run(openssl, folder, Duration.ofMinutes(1));
        Files.setLastModifiedTime(
                folder.resolve("vault.pem"),
                FileTime.from(day.atTime(12, 0).toInstant(ZoneOffset.UTC)));
    }

    private String inThreeYears(String line) throws Exception {
        return NewJvm.ordeal(folder, clock("+" + DAYS_AHEAD + "d"), List.of(line.split(" ")));
    }

    private String latest(String file) throws IOException {
        return Files.readString(folder.resolve("results/latest").resolve(file));
    }

    @Test
    void aRunIsTheSameOnAnyDate() throws Exception {
        makeCertificateOn(LocalDate.of(2027, 1, 1));
        assertThat(NewJvm.ordeal(folder, List.of(RUN.split(" ")))).endsWith("exit code 0");
        String history = latest("history.jsonl");
        OffsetDateTime firstStart = startOfLatest();

        assertThat(inThreeYears(RUN)).endsWith("exit code 0");

        assertThat(startOfLatest()).isAfter(firstStart.plusDays(DAYS_AHEAD - 1));
        assertThat(latest("history.jsonl"))
                .isEqualTo(history)
                .contains("2027-01-15 fresh", "2027-01-15 stale");
    }

    private OffsetDateTime startOfLatest() {
        return OffsetDateTime.parse(
                RunDirectory.open(folder.resolve("results/latest")).facts().startedAt());
    }

    @Test
    void aNewCertificateNeedsTheDateOfTheDescription() throws Exception {
        LocalDate today = LocalDate.now(ZoneOffset.UTC).plusDays(DAYS_AHEAD);
        String line = "date: " + today.plusDays(1);
        Path description = folder.resolve("ordeal.yaml");
        String undated = Files.readString(description);
        makeCertificateOn(today);
        assertThat(inThreeYears(RUN))
                .contains("vault.pem is newer", line)
                .endsWith("exit code 255");

        Files.writeString(description, undated + line);
        assertThat(inThreeYears(RUN)).endsWith("exit code 0");
        assertThat(latest("history.jsonl")).contains(today.plusDays(1) + " fresh");
        Files.copy(folder.resolve("results/latest/plan.json"), folder.resolve("plan.json"));

        // A replay keeps the date of its plan.
        Files.writeString(description, undated + "date: " + today.plusDays(201));
        assertThat(inThreeYears("replay plan.json")).endsWith("exit code 0");

        // A retest takes that of the description, on which a renewed certificate is valid.
        makeCertificateOn(today.plusDays(200));
        assertThat(inThreeYears("retest plan.json --tries 1")).endsWith("exit code 0");
    }
}
