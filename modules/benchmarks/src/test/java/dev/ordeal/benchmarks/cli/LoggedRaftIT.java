package dev.ordeal.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Raft server in C gets the checks `commit` and `election` from lines of its log.
final class LoggedRaftIT {
    private static final String INVARIANTS =
            """
            invariants:
              one log: {applied: 'applies (?<index>\\d+) of term (?<term>\\d+): (?<key>[^=]*)=(?<value>.*)', once: true}
              one leader: {leads: 'leads in term (\\d+)'}
              own vote: {votes: 'campaigns in term (\\d+)'}
              elections:
                term: '(?:starts|steps down) in term (\\d+)'
                votes: 'votes for (?P<candidate>\\w+) in term (?P<term>\\d+)'
                starts: 'recovers term (?<term>\\d+) and its vote for (?<candidate>\\w+)'
            """;

    @TempDir private Path folder;

    private String run(String bug, String... options) throws Exception {
        Path description = BenchmarkProgram.named("raft").describe(bug, folder);
        Files.writeString(
                description,
                Files.readString(description).replace("{BUG:", "{LOG_ENTRIES: \"1\", BUG:")
                        + INVARIANTS);
        String command =
                "run register --cluster virtual --faults power --time 8s --rate 50 --seed 1 --system "
                        + description;
        return NewJvm.ordeal(
                folder, Stream.concat(Stream.of(command.split(" ")), Stream.of(options)).toList());
    }

    @Test
    void restartsAndSnapshotsAreValidUntilALogOfTheRecordIsLost() throws Exception {
        assertThat(run(BenchmarkProgram.NONE))
                .containsPattern("VALID: .*commit, election")
                .endsWith("exit code 0");

        Files.delete(folder.resolve("results/latest/nodes/n2/logged.jsonl"));
        assertThat(NewJvm.ordeal(folder, List.of("check", "results/latest")))
                .contains("nodes/n2/logged.jsonl is missing")
                .endsWith("exit code 2");
    }

    @Test
    void aForgottenVoteShowsAtTheNextStart() throws Exception {
        assertThat(run("vote-not-saved"))
                .contains("a node forgot its vote in a restart")
                .endsWith("exit code 1");
    }

    @Test
    void aMissingFsyncShowsTheLogsSideBySide() throws Exception {
        assertThat(run("no-sync", "--ignore", "linearizable register"))
                .containsPattern("The nodes' records first differ at index \\d+")
                .containsPattern("term \\d+, led by n\\d")
                .endsWith("exit code 1");
    }
}
