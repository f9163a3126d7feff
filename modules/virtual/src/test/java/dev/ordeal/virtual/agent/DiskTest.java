package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class DiskTest {
    private static Map<String, List<String>> said = Map.of();

    @BeforeAll
    static void run() throws Exception {
        said = InSimulation.said(InSimulation.output(DiskPrograms.class, 1));
    }

    @Test
    void bytesThatWereNotSyncedAreLost() {
        assertThat(said.get("bytesByStream")).containsExactly("a=safe");
        assertThat(said.get("bytesAtRandom")).containsExactly("a=0123456789, b=at once");
        assertThat(said.get("bytesByChannel")).containsExactly("a=abcdef, b=kept");
    }

    @Test
    void onlyTheDescriptorThatWasOpenedSoSyncsEachWrite() {
        assertThat(said.get("bytesByTwoDescriptors")).containsExactly("a=safe, b=safe");
    }

    @Test
    void memoryIsSafeWhenItWasForced() {
        assertThat(said.get("bytesInMemory")).containsExactly("a=safe0000");
    }

    /// Where a name is safe and its bytes are not, the file is empty.
    @Test
    void aNewNameIsSafeWithTheNextSync() {
        assertThat(said.get("newNames"))
                .containsExactly("file-synced=x, never-synced=, sub/folder-synced=");
    }

    @Test
    void aDeletedFileReturnsUntilItsFolderIsSynced() {
        assertThat(said.get("deletedNames")).containsExactly("b=b");
    }

    @Test
    void syncingADeletedFileDoesNotMakeTheBytesOfItsSuccessorSafe() {
        assertThat(said.get("deletedWhileItIsOpen")).containsExactly("log=, other=x");
    }

    @Test
    void aReplacedFileIsTheOldOneOrTheNewOne() {
        assertThat(said.get("replacedWithoutSyncingTheFolder")).containsExactly("a=old");
        assertThat(said.get("replacedAndSynced")).containsExactly("a=new");
    }

    @Test
    void anOpenFileKeepsItsHistoryWhenItIsRenamed() {
        assertThat(said.get("renamedWhileItIsOpen")).containsExactly("done=safe");
    }

    @Test
    void syncingAFileMakesTheFoldersAboveItSafe() {
        assertThat(said.get("folderMoves")).containsExactly("final/a=1, final/b=2");
    }

    @Test
    void powerIsLostBetweenTwoSyncs() {
        assertThat(said.get("losesPowerBetweenTwoSyncs")).containsExactly("fileN=", "true");
    }

    @Test
    void disksAreFullBrokenAndSlow() {
        assertThat(said.get("faults"))
                .containsExactly(
                        "IOException: No space left on device",
                        "nothing",
                        "IOException: Input/output error",
                        "IOException: Input/output error",
                        "4 s");
    }

    @Test
    void locksEndWithTheProcess() {
        assertThat(said.get("locks"))
                .containsExactly("true", "OverlappingFileLockException: null", "true");
    }
}
