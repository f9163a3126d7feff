package dev.ordeal.checker.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The excuses that come with a fault, against what programs write when they end. A `~` in a log stands for a line break.
final class ExcuseTest {
    private static final Pattern FAILURE =
            Pattern.compile("panic:|panicked at|FATAL|PANIC:|Exception in thread");

    private static final String EXIT = "exit code 1";
    private static final String ABORT = "exit code 134 (SIGABRT)";
    private static final String SEGFAULT = "exit code 139";

    private static final String TRACE =
            "Traceback (most recent call last):~  File \"store.py\", line 9, in put~    os.fsync(journal)~";
    private static final String OS_ERROR = TRACE + "OSError: [Errno 5] Input/output error";
    private static final String THEN =
            "~~During handling of the above exception, another exception occurred:~~" + TRACE;
    private static final String GO_FRAMES =
            "~~goroutine 7 [running]:~main.(*Log).sync(0xc0)~    /src/disk.go:7 +0x1d";
    private static final String C_ASSERTION =
            "store: src/disk.c:91: append: Assertion `index == last + 1' failed.";

    private static Optional<String> findEvidence(Excuse excuse, String exit, String log) {
        List<String> lines = log.replace('~', '\n').lines().toList();
        return excuse.findEvidence(
                FailureOutput.ofEnd(exit, lines, lines.size(), FAILURE.asPredicate()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "the disk has failed",
                "fsync failed, giving up",
                "Exception in thread \"main\" java.io.IOException: Failed to rename snap.tmp to snap~    at store.Log.save(Log.java:7)",
                "Exception in thread \"main\" java.io.IOException: Unable to create directory snap~    at store.Log.save(Log.java:7)",
                "cannot write the journal~closing the listeners~bye",
                "2027/01/15 08:00:01 sync /data/journal: input/output error",
                "2027-01-15 08:00:03.679987 C | etcdserver: raft save state and entries error: no space left on device",
                "ordeal-node: stopped, because the disk failed: java.io.SyncFailedException: sync failed",
                "[7] PANIC:  could not fdatasync file \"01\": Input/output error~[1] LOG:  terminating any other active server processes",
                "ERROR write: EIO~FATAL cannot continue",
                "ERROR No space left on device~java.lang.InterruptedException~    at store.Sync.run(Sync.java:3)~INFO closed the log",
                "panic: cannot commit tx (no space left on device)" + GO_FRAMES,
                "thread 'main' panicked at src/log.rs:4:9:~called `Result::unwrap()` on an `Err` value: Os { code: 5, message: \"Input/output error\" }~note: run with `RUST_BACKTRACE=1`",
                "Exception in thread \"main\" java.lang.IllegalStateException: closed~    at store.Log.append(Log.java:7)~Caused by: java.io.IOException: Input/output error~    at store.Log.force(Log.java:9)",
                "store: log.c:12: flush: Assertion `fsync(fd) == 0' failed.",
                OS_ERROR,
                OS_ERROR + THEN + "RuntimeError: the journal is unusable",
                OS_ERROR + THEN + "AssertionError: fsync failed",
                TRACE + "KeyError: 'k1'" + THEN + "OSError: [Errno 28] No space left on device"
            })
    void aNodeMayRefuseToGoOnAfterADiskError(String log) {
        assertThat(findEvidence(Excuse.DISK_FAILED, EXIT, log))
                .hasValueSatisfying(line -> assertThat(log).contains(line));
        assertThat(findEvidence(Excuse.CALL_FAILED, ABORT, log)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ERROR the commit index went back",
                "unexpected entry 7",
                "write: Input/output error~" + C_ASSERTION,
                C_ASSERTION + "~write: Input/output error",
                "write: Input/output error~invariant violated: commit > last",
                "write: Input/output error~FATAL two leaders in term 3",
                "write: Input/output error~panic: tocommit(9) is out of range" + GO_FRAMES,
                "panic: runtime error: index out of range [3] with length 3" + GO_FRAMES,
                "write: EIO~#  SIGSEGV (0xb) at pc=0x7f, pid=7, tid=9~the disk has failed",
                "write: EIO~thread 'main' panicked at src/disk.rs:4:9:~assertion failed: disk.len() > 0",
                "WARN sync failed~Exception in thread \"main\" java.lang.NullPointerException~    at store.Disk.write(Disk.java:7)",
                OS_ERROR + THEN + "AssertionError: the log has a gap",
                OS_ERROR + THEN + "AssertionError",
                OS_ERROR + THEN + "KeyError: 'k1'",
                "the disk has failed~" + TRACE + "ValueError: bad term~exiting"
            })
    void aDiskFaultHidesNoOtherFailure(String log) {
        assertThat(findEvidence(Excuse.DISK_FAILED, EXIT, log)).isEmpty();
        assertThat(findEvidence(Excuse.CALL_FAILED, ABORT, log)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n2 leads in term 3"})
    void aNodeMayExitWithoutAWordButNotAbort(String log) {
        assertThat(findEvidence(Excuse.DISK_FAILED, EXIT, log)).isPresent();
        assertThat(findEvidence(Excuse.DISK_FAILED, ABORT, log)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"OSError: [Errno 5] Input/output error, true", "AssertionError: a gap, false"})
    void aThreadThatDiesMustReportTheDiskErrorToo(String exception, boolean isExcused) {
        List<String> lines =
                List.of(
                        ("sync failed~Exception in thread Thread-1:~" + TRACE + exception)
                                .split("~", -1));

        assertThat(Excuse.DISK_FAILED.findEvidence(FailureOutput.ofLine(lines, 1)).isPresent())
                .isEqualTo(isExcused);
    }

    @ParameterizedTest
    @EnumSource
    void noFaultHidesASegmentationFault(Excuse excuse) {
        String log = "the disk has failed, the log is corrupt, and this member was removed";

        assertThat(findEvidence(excuse, SEGFAULT, log)).isEmpty();
        assertThat(
                        findEvidence(
                                excuse,
                                "exit code 2",
                                log + "~[signal SIGSEGV: segmentation violation code=0x1]"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER_REMOVED", "STOPPING", "FAULT_STEPS"})
    void anExpectedExitHidesNoCrash(Excuse excuse) {
        assertThat(findEvidence(excuse, EXIT, "FATAL bye")).isPresent();
        assertThat(findEvidence(excuse, ABORT, C_ASSERTION)).isEmpty();
        assertThat(findEvidence(excuse, EXIT, TRACE + "AssertionError")).isEmpty();
        assertThat(findEvidence(excuse, "exit code 2", "panic: send on closed channel" + GO_FRAMES))
                .isEmpty();
    }

    @Test
    void aRemovedMemberMayPanicOnlyAboutItsRemoval() {
        assertThat(findEvidence(Excuse.MEMBER_REMOVED, EXIT, "panic: this node was removed"))
                .isPresent();
        assertThat(findEvidence(Excuse.MEMBER_REMOVED, EXIT, "panic: failed to find local ID 5e"))
                .isPresent();
        assertThat(findEvidence(Excuse.MEMBER_REMOVED, EXIT, "panic: no progress for 3")).isEmpty();
    }

    @Test
    void aNodeMayRefuseDamagedDataInAnyWords() {
        assertThat(findEvidence(Excuse.FILE_DAMAGED, EXIT, TRACE + "KeyError: 'term'")).isPresent();
        assertThat(findEvidence(Excuse.FILE_DAMAGED, "exit code 135 (SIGBUS)", "")).isPresent();
    }

    @Test
    void damageThatANodeRunsWithHidesNoAssertionAboutSomethingElse() {
        assertThat(
                        findEvidence(
                                Excuse.DAMAGE_FOUND_LATER,
                                EXIT,
                                TRACE + "AssertionError: bad checksum"))
                .isPresent();
        assertThat(findEvidence(Excuse.DAMAGE_FOUND_LATER, ABORT, C_ASSERTION)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    its disk failed                                       | DISK_FAILED
                    a system call returned EIO                            | CALL_FAILED
                    a bit of its disk was flipped, the members were changed | BIT_FLIPPED
                    one of its files was damaged                          | FILE_DAMAGED
                    the members were changed                              | MEMBER_REMOVED
                    it was being stopped                                  | STOPPING
                    the steps of backup may end it                        | FAULT_STEPS
                    a signal ended it before its program began            | NOT_BEGUN
                    its restart policy starts it again                    | RESTART_POLICY
                    it is a one-shot service                              | ONE_SHOT
                    it kept running                                       | KEPT_RUNNING
                    it had the old version                                | OLD_VERSION
                    allowed                                               | ALLOWED
                    """)
    void theWordsInStoredHistoriesAreRead(String stored, Excuse excuse) {
        assertThat(Excuse.parse(stored)).contains(excuse);
    }
}
