package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `--upgrade-from` for an application without checks, whose old version is the only commit of a repository.
final class UpgradeIT {
    private static final String OPTIONS =
            " --system DIR/ordeal.yaml --results DIR/results --seed 1 --upgrade-from ";
    private static final String RUN = "run operations --time 3s --rate 4" + OPTIONS;
    private static final String EXPLORE = "explore operations" + OPTIONS;
    private static final String NEEDS_UPGRADE = "It needs the upgrade";
    private static final String WORKER =
            "  worker: {start: [python3, notes.py, worker], after: [store]}\n";

    @TempDir private Path directory;
    @TempDir private Path ofStore;
    private DescribedService project;

    @BeforeEach
    void commitOldVersion() throws IOException {
        new DescribedService(ofStore).write("notes.py", "");
        project = new DescribedService(directory);
        describe(WORKER);
        change("");
        shell(
                "git init -q -b main && git add . && git -c user.name=test -c user.email=test@example.com commit -q -m old");
    }

    /// The store keeps its data in memory, so it must not be restarted.
    private void describe(String worker) throws IOException {
        project.write(
                "notes.py",
                """
                name: notes
                settle: 2s
                operations:
                  write: {http: "POST /{key}", body: ["{value}"]}
                  note: {at: end, http: "GET /{key}"}
                services:
                  store: {start: [python3, %s/notes.py, store], ports: {http: 7000}}
                  api: {start: [python3, notes.py, api, "{data}"], count: 2, ports: {client: 8000}, after: [store]}
                """
                                .formatted(ofStore)
                        + worker);
    }

    private void change(String name) throws IOException {
        Files.writeString(directory.resolve("change"), name);
    }

    private String shell(String line) throws IOException {
        return Commands.run(List.of("sh", "-c", line), directory);
    }

    @Test
    @Tag("landing")
    void addedAndDroppedFieldsAreValidAndTheWorkingTreeStays() throws IOException {
        change("harmless");

        assertThat(project.ordeal(0, RUN + "main --faults upgrade:rolling"))
                .contains("2 requests worked in 2 mixed states");
        assertThat(shell("git status --short -uno")).isEqualTo("M change");
        assertThat(
                        VersionChange.allIn(
                                Histories.readWritten(
                                        directory.resolve("results/latest/history.jsonl"))))
                .filteredOn(change -> change.version().equals("new version"))
                .flatMap(VersionChange::nodes)
                .containsExactlyInAnyOrder("api-1", "api-2", "worker");
    }

    @Test
    void aJobOfTheOldVersionIsLostAndTheFindingIsKeptUntilItsFix() throws IOException {
        change("renames-argument");
        String retest = "retest DIR/kept.json --results DIR/results";

        assertThat(project.ordeal(1, EXPLORE + "main --faults upgrade:all --tries 2"))
                .contains("note/state is \"queued\"", NEEDS_UPGRADE, "needs a deployment");
        assertThat(project.ordeal(1, "check DIR/results/latest")).contains(NEEDS_UPGRADE);
        project.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        String commit = shell("git rev-parse main");
        shell("git -c user.name=test -c user.email=test@example.com commit -q -a -m new");
        assertThat(project.ordeal(1, retest)).contains("still there, in the replay");

        change("harmless");
        assertThat(project.ordeal(0, retest)).contains("not found again in 4 tries");

        Path kept = directory.resolve("kept.json");
        Files.writeString(
                kept, Files.readString(kept).replace(commit, "1".repeat(commit.length())));
        assertThat(List.of(project.ordeal(2, retest), project.ordeal(2, "replay DIR/kept.json")))
                .allMatch(text -> text.contains("UNDECIDED: the old version is not available"));
    }

    @Test
    void aFormatThatOldInstancesCannotReadOnlyMattersIfTheyMeetIt() throws IOException {
        change("new-format");

        assertThat(project.ordeal(1, RUN + "main --faults upgrade:rolling"))
                .contains(
                        "note works on both versions, but fails after the upgrade of",
                        "HTTP 500",
                        NEEDS_UPGRADE);
        project.ordeal(0, RUN + "main --faults upgrade:all");
    }

    @Test
    void dataThatTheNewVersionDoesNotFindIsLost() throws IOException {
        change("moves-notes");

        assertThat(project.ordeal(1, RUN + "main --faults upgrade:all"))
                .contains("was acknowledged by the old version", NEEDS_UPGRADE);
    }

    @Test
    void aRequestMustWorkOnTheObjectsOfTheOldVersion() throws IOException {
        change("counts-edits");
        String failure =
                "write works on each version alone, but fails on objects from before the deployment";

        assertThat(project.ordeal(1, EXPLORE + "main --faults upgrade:all --tries 1"))
                .contains(
                        "the upgrade replaces api, worker; unchanged and not replaced: store",
                        failure,
                        NEEDS_UPGRADE);
        assertThat(project.ordeal(1, "check DIR/results/latest")).contains(failure);
    }

    @Test
    void aNodeMustStartOnTheOldData() throws IOException {
        change("refuses-data");

        assertThat(project.ordeal(1, RUN + "main --faults upgrade:all"))
                .contains("unknown layout of the data directory", NEEDS_UPGRADE);
    }

    @Test
    void aRollbackRestoresAServiceThatWasRenamed() throws IOException {
        describe(WORKER.replaceFirst("worker", "publisher"));

        assertThat(project.ordeal(0, RUN + "main --faults upgrade:rollback"))
                .contains("worked in 11 mixed states");
    }

    @Test
    void aSearchAlsoUpgradesUnderOtherFaults() throws IOException {
        change("harmless");

        assertThat(project.ordeal(0, EXPLORE + "main --tries 9"))
                .contains("Compared upgrades: 4 of 4 done")
                .containsPattern("Faults: .*kill.*upgrade");
    }

    @Test
    void aNamedFaultThatNeverStrikesBesideTheUpgradeIsMissed() throws IOException {
        change("harmless");

        assertThat(
                        project.ordeal(
                                2,
                                RUN
                                        + "main --faults upgrade:all,pause:store,pause:worker --pace 1s,30s"))
                .containsPattern("pause:(store|worker) was requested, but never took effect");
    }

    @Test
    void equalVersionsProveNothing() {
        assertThat(project.ordeal(2, RUN + "main"))
                .contains("no service differs between the two versions");
    }

    @Test
    @Tag("landing")
    void equalVersionsCanBeSkipped() throws IOException {
        shell("echo '# Notes' > README.md");
        assertThat(project.ordeal(0, EXPLORE + "main --skip-unchanged")).startsWith("skipped: ");

        assertThat(project.ordeal(0, RUN + "DIR/ordeal.yaml --skip-unchanged --json"))
                .contains("\"verdict\":\"skipped\"");
        assertThat(directory.resolve("results")).doesNotExist();
        assertThat(project.ordeal(254, "run operations --system DIR/ordeal.yaml --skip-unchanged"))
                .contains("needs --upgrade-from");
    }

    @Test
    @Tag("landing")
    void whatCannotBeHadIsRefusedBeforeAnythingStarts() throws IOException {
        assertThat(project.ordeal(254, RUN + "mian")).contains("has no revision \"mian\"");
        assertThat(project.ordeal(254, RUN + "DIR/old.yaml")).contains("there is no file");
        assertThat(project.ordeal(254, "run operations --system DIR/ordeal.yaml --faults upgrade"))
                .contains("needs --upgrade-from");
        shell("git rev-parse main > .git/shallow");
        assertThat(project.ordeal(254, EXPLORE + "main~1")).contains("It is a shallow clone");
        assertThat(directory.resolve("results")).doesNotExist();
    }
}
