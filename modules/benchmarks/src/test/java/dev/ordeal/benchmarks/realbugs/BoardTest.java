package dev.ordeal.benchmarks.realbugs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.cli.Main;
import dev.ordeal.results.record.OrdealBuild;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("landing")
final class BoardTest {
    private static final RealBug BUG = RealBugs.ALL.getFirst();
    private static final Side ALARM =
            new Side(
                    "a:weak",
                    3,
                    List.of(7.5, 0.5, 1.5),
                    List.of("set"),
                    "an element is lost",
                    4,
                    40,
                    1_200,
                    "./ordeal");
    private static final Side QUIET =
            new Side("a", 1, List.of(), List.of(), null, 1, 300, 9_000, "./ordeal");

    @TempDir Path folder;

    @Test
    void everyBugCanBeRunByThisBuild() {
        assertThat(RealBugs.ALL).extracting(RealBug::id).doesNotHaveDuplicates();
        for (RealBug bug : RealBugs.ALL) {
            for (Setting side : sides(bug)) {
                RunSpec spec = side.spec(7);
                assertThat(spec.checks()).as(bug.id()).isNotEmpty();
                // Parse the command that the board prints, without running it.
                List<String> words =
                        new ArrayList<>(List.of(side.command(7).split(" ")).subList(1, 3));
                assertThat(words).containsExactly("run", side.workload());
                assertThat(Main.commandLine().getSubcommands()).containsKey(words.getFirst());
            }
        }
    }

    private static List<Setting> sides(RealBug bug) {
        return Stream.of(bug.red(), bug.green()).filter(side -> side != null).toList();
    }

    @Test
    void commandHasSeparateOptionsForVersionAndMode() {
        Setting setting =
                new Setting("a@1.2:weak", "set", "kill", "process", 3, Duration.ofSeconds(20));
        assertThat(setting.command(5))
                .isEqualTo(
                        "./ordeal run set --system a --version 1.2 --mode weak --faults kill --cluster process --nodes 3 --time 20s --seed 5");
        assertThat(setting.of("a").command(5)).startsWith("./ordeal run set --system a --faults");
    }

    @Test
    void bugThatCannotBeTestedKeepsItsEarlierResult() throws IOException {
        Result seen = new Result(BUG.id(), "2026-12-18", ALARM, QUIET, null);
        Path file = folder.resolve("board.json");
        Board board = Board.read(file, "one").with(seen);
        board.write(file);
        Board later = Board.read(file, "two");
        assertThat(later.results()).containsExactly(seen);
        Result notRun = new Result(BUG.id(), "2026-12-19", null, null, "not installed");
        assertThat(later.with(notRun).results()).containsExactly(seen);
        assertThat(new Board("two", List.of()).with(notRun).results()).containsExactly(notRun);
    }

    @Test
    void aControlWithoutAVerdictLeavesItsRowUndecided() {
        Side silent = new Side("a", 1, List.of(), List.of(), "no answers", 1, 60, 0, "");
        var noVerdicts = new ExploredResult.Hunt(1, false, 9, 3, List.of(), 3);
        var oneVerdict = new ExploredResult.Hunt(1, false, 9, 3, List.of(), 2);

        assertThat(new Result(BUG.id(), "", ALARM, silent, null).undecided()).isTrue();
        assertThat(new Result(BUG.id(), "", ALARM, null, "not installed").undecided()).isTrue();
        assertThat(new Result(BUG.id(), "", ALARM, QUIET, null).undecided()).isFalse();
        assertThat(new ExploredResult("", List.of(), noVerdicts).undecided()).isTrue();
        assertThat(new ExploredResult("", List.of(), oneVerdict).undecided()).isFalse();
    }

    @Test
    void joinsSidesFromSeparateRuns() {
        Result red = new Result(BUG.id(), "2026-12-18", ALARM, null, null);
        Result green = new Result(BUG.id(), "2026-12-19", null, QUIET, null);
        assertThat(new Board("this machine", List.of()).with(red).with(green).results())
                .containsExactly(new Result(BUG.id(), "2026-12-19", ALARM, QUIET, null));
    }

    @Test
    void aRowNamesTheReleaseThatRanItsAffectedVersion() {
        Board earlier = new Board("this machine", List.of(), List.of(), Map.of(BUG.id(), "0.3.0"));

        assertThat(earlier.with(new Result(BUG.id(), "", null, QUIET, null)).page())
                .contains(") | 0.3.0 |");
        assertThat(earlier.with(new Result(BUG.id(), "", ALARM, null, null)).page())
                .contains(") | %s |".formatted(OrdealBuild.CURRENT.version()));
    }

    @Test
    void pageShowsFoundAndMissedBugs() {
        Board board = new Board("this machine", List.of());
        assertThat(board.with(new Result(BUG.id(), "", ALARM, QUIET, null)).page())
                .contains("| 3 of 3 | 1.5 s, 7.5 s | a | valid (300 s) |")
                .contains("--seed 1    # " + BUG.id());
        assertThat(board.with(new Result(BUG.id(), "", QUIET, ALARM, null)).page())
                .contains("| NOT FOUND | – | a:weak | **violated**: set (40 s) |");
        assertThat(board.with(new Result(BUG.id(), "", null, null, "not installed")).page())
                .contains("| not run: not installed | – | – | – |");
    }

    /// `-Drewrite=true` regenerates the page.
    @Test
    void publishedPageIsGeneratedFromTheStoredResults() throws IOException {
        Path page = Path.of(System.getProperty("ordeal.home"), "docs/reference/reproduced-bugs.md");
        Board stored =
                new ObjectMapper()
                        .readValue(
                                page.resolveSibling("reproduced-bugs.json").toFile(), Board.class);
        if (System.getProperty("rewrite") != null) {
            Files.writeString(page, stored.page());
        }

        assertThat(page).hasContent(stored.page());
    }
}
