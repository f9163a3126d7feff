package dev.ordeal.benchmarks.cli;

import dev.ordeal.cli.Main;
import dev.ordeal.results.night.Night;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// Small nightly runs of our service in `ordeal sim`, in which three planted bugs come and go, and one returns.
final class YearOfNights {
    static final int NIGHTS = 365;
    static final int KEPT_RUNS = 25;

    /// The nights with a planted bug, counted from 1.
    record Spell(String bug, int firstNight, int lastNight) {}

    static final List<Spell> SPELLS =
            List.of(
                    new Spell("follower-read", 10, 16),
                    new Spell("ack-on-append", 90, 95),
                    new Spell("apply-on-append", 200, 204),
                    new Spell("follower-read", 300, 303));

    private final CommandLine ordeal = Main.commandLine();

    private static String suite(String options) {
        return """
        keep: {runs: %s, per_bug: 3}
        campaigns: {small: {run: register, cluster: sim, load: plain, nodes: 3, keys: 1, rate: 50, time: 1s, runs: 2%s}}
        """
                .formatted(KEPT_RUNS, options);
    }

    static Optional<Spell> spellOf(int night) {
        return SPELLS.stream()
                .filter(spell -> spell.firstNight <= night && night <= spell.lastNight)
                .findFirst();
    }

    /// Runs `ordeal nightly` for the night with this number.
    Night play(int night, Path results) throws IOException {
        String bug = spellOf(night).map(spell -> ", bug: " + spell.bug).orElse("");
        Path suite =
                Files.writeString(
                        Files.createDirectories(results).resolve("suite.yaml"), suite(bug));
        String date = LocalDate.of(2026, 12, 31).plusDays(night).toString();
        StringWriter output = new StringWriter();
        int exitCode =
                ordeal.setOut(new PrintWriter(output))
                        .setErr(new PrintWriter(output))
                        .execute(
                                "nightly",
                                suite.toString(),
                                "--date=" + date,
                                "--revision=r" + night,
                                "--results=" + results);
        return Night.read(results, date)
                .filter(ended -> ended.exitCode() == exitCode)
                .orElseThrow(() -> new IllegalStateException(output.toString()));
    }
}
