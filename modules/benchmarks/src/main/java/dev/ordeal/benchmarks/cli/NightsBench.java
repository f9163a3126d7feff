package dev.ordeal.benchmarks.cli;

import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `./ordeal bench nights`: shows whether a nightly run gets slower as its results directory ages.
@Command(
        name = "nights",
        description =
                "Plays a year of small nightly runs, and compares the bookkeeping of the last nights with that of the nights up to the thirtieth.",
        mixinStandardHelpOptions = true)
public final class NightsBench implements Callable<Integer> {
    private static final int EARLY = 30;
    private static final int SAMPLES = 9;

    @Spec private CommandSpec command;

    @Override
    public Integer call() throws IOException {
        Path folder = Files.createTempDirectory("ordeal-nights");
        try {
            compare(folder.resolve("month"), folder.resolve("year"));
        } finally {
            Folders.delete(folder);
        }
        return 0;
    }

    /// The two directories take turns, so that both get the same warm JVM and the same load on the machine.
    private void compare(Path month, Path year) throws IOException {
        YearOfNights nights = new YearOfNights();
        for (int night = 1; night <= YearOfNights.NIGHTS - SAMPLES; night++) {
            nights.play(night, year);
            if (night <= EARLY - SAMPLES) {
                nights.play(night, month);
            }
        }
        double[] early = new double[SAMPLES];
        double[] late = new double[SAMPLES];
        for (int left = SAMPLES - 1; left >= 0; left--) {
            early[left] = bookkeepingMillis(nights, EARLY - left, month);
            late[left] = bookkeepingMillis(nights, YearOfNights.NIGHTS - left, year);
        }
        PrintWriter out = command.commandLine().getOut();
        out.println("machine: " + Machine.description());
        out.printf(
                Locale.ROOT,
                "time outside the campaigns, median of %d nights: %.0f ms up to night %d, %.0f ms up to night %d, ratio %.2f%n",
                SAMPLES,
                median(early),
                EARLY,
                median(late),
                YearOfNights.NIGHTS,
                median(late) / median(early));
        out.printf(
                Locale.ROOT,
                "size of the results: %.1f MB and %.1f MB%n",
                Folders.size(month) / 1e6,
                Folders.size(year) / 1e6);
    }

    private static double bookkeepingMillis(YearOfNights nights, int number, Path results)
            throws IOException {
        long began = System.nanoTime();
        Night night = nights.play(number, results);
        return (System.nanoTime() - began) / 1e6 - 1e3 * night.campaigns().getFirst().seconds();
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
