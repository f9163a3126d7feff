package dev.ordeal.lab.cli.swarm;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.ordeal.cli.run.Revisions;
import dev.ordeal.lab.swarm.SeedRange;
import dev.ordeal.lab.swarm.SeedWork;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;

/// Another revision of a checkout. Its own launcher builds and starts it in a copy, which stays for the next time.
public record OtherBuild(Path checkout, String revision) {
    public static OtherBuild of(String revision) {
        return new OtherBuild(Path.of(System.getProperty("ordeal.home", "")), revision);
    }

    /// How the work of this build differs from that of the other one in the same seeds, beyond chance.
    public List<String> differences(SeedRange seeds) throws IOException, InterruptedException {
        List<SeedWork> theirs = theirs(seeds);
        try {
            return SeedWork.differences(work(seeds), theirs);
        } catch (IllegalArgumentException e) {
            throw new RecordException(revision + " cannot be compared: " + e.getMessage(), e);
        }
    }

    static void write(SeedRange seeds, Path file) throws IOException, InterruptedException {
        JSON.writeValue(file.toFile(), work(seeds));
    }

    private static List<SeedWork> work(SeedRange seeds) throws InterruptedException {
        List<SeedWork> work = new ArrayList<>();
        Iterator<Campaign.Unit<SeedWork>> units =
                LongStream.rangeClosed(seeds.first(), seeds.last())
                        .<Campaign.Unit<SeedWork>>mapToObj(
                                seed -> () -> SeedWork.of(seeds.draw(seed)))
                        .iterator();
        new Threads().run(units, work::add);
        return work;
    }

    /// Carries out the seeds with the other build, which no other process may replace meanwhile.
    private List<SeedWork> theirs(SeedRange seeds) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(checkout.resolve(".ordeal/against"));
        Path copy = folder.resolve("copy");
        Path answer = folder.toAbsolutePath().resolve("work.json");
        List<String> command = new ArrayList<>(List.of("./ordeal"));
        command.addAll(SeedReport.arguments(seeds));
        command.addAll(List.of("--work", answer.toString()));
        try (FileChannel file = FileChannel.open(folder.resolve("lock"), CREATE, WRITE)) {
            // Ends with the file.
            var _ = file.lock();
            Revisions.checkOut(checkout, revision, copy);
            int exitCode =
                    new ProcessBuilder(command)
                            .directory(copy.toFile())
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start()
                            .waitFor();
            if (exitCode != 0) {
                boolean isOld = exitCode == ExitCode.BAD_ARGUMENTS.number();
                String why = isOld ? "cannot say how much work each seed was" : "failed";
                throw new RecordException(revision + " cannot be compared: its ordeal sim " + why);
            }
            return JSON.readValue(answer.toFile(), new TypeReference<>() {});
        }
    }
}
