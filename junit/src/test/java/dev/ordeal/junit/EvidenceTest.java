package dev.ordeal.junit;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/// Tests that no test overwrites the files of another one's failure, and that none runs without the lock of the machine.
final class EvidenceTest {
    private static final String PREFIX = "dev.ordeal.junit.EvidenceTest.";

    @TempDir Path folder;

    /// Writes 1, and claims to have read this value.
    private static void record(Ordeal ordeal, String read) throws Exception {
        ordeal.run(client -> {
            client.write("x", "1", () -> {});
            client.read("x", () -> read);
        });
    }

    static final class Broken {
        static final class Cache {
            @OrdealTest(seeds = 1, model = "register")
            void holds(Ordeal ordeal) throws Exception {
                record(ordeal, "phantom");
            }
        }
    }

    static final class Correct {
        static final class Cache {
            @OrdealTest(seeds = 1, model = "register")
            void holds(Ordeal ordeal) throws Exception {
                record(ordeal, "1");
            }
        }
    }

    static final class Overloaded {
        @OrdealTest(seeds = 1, model = "register")
        void holds(Ordeal ordeal) throws Exception {
            record(ordeal, "first phantom");
        }

        @OrdealTest(seeds = 1, model = "register")
        void holds(Ordeal ordeal, TestInfo unused) throws Exception {
            record(ordeal, "second phantom");
        }
    }

    static final class Locking {
        @OrdealTest(seeds = 1, model = "register")
        void holdsTheLock(Ordeal ordeal) throws Exception {
            try (FileChannel lock =
                    FileChannel.open(ordeal.folder().resolve("../../.lock"), WRITE)) {
                assertThatThrownBy(lock::tryLock).isInstanceOf(OverlappingFileLockException.class);
            }
            record(ordeal, "1");
        }
    }

    private Events run(Class<?> tests) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("ordeal.folder", folder.toString())
                .selectors(selectClass(tests))
                .execute()
                .testEvents();
    }

    private String readHistory(String invocation) throws IOException {
        return Files.readString(folder.resolve(PREFIX + invocation).resolve("history.jsonl"));
    }

    @Test
    void classesWithOneSimpleNameHavePrivateFoldersOfTheirOwn() throws IOException {
        assertThat(run(Broken.Cache.class).failed().count()).isOne();
        assertThat(run(Correct.Cache.class).succeeded().count()).isOne();

        assertThat(readHistory("Broken.Cache.holds/seed-1")).contains("phantom");
        assertThat(readHistory("Correct.Cache.holds/seed-1")).doesNotContain("phantom");
        assertThat(Files.getPosixFilePermissions(folder.resolve(PREFIX + "Broken.Cache.holds")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aFailureKeepsItsFolderAndASuccessDoesNot() throws IOException {
        assertThat(run(Overloaded.class).failed().count()).isEqualTo(2);
        run(Correct.Cache.class);
        run(Correct.Cache.class);

        assertThat(
                        readHistory("Overloaded.holds/seed-1")
                                + readHistory("Overloaded.holds/seed-1.2"))
                .contains("first phantom", "second phantom");
        assertThat(folder.resolve(PREFIX + "Correct.Cache.holds/seed-1.2")).doesNotExist();
    }

    @Test
    void aTestHoldsAFileLockUntilItEnds() throws IOException {
        assertThat(run(Locking.class).succeeded().count()).isOne();

        try (FileChannel lock = FileChannel.open(folder.resolve(".lock"), WRITE)) {
            assertThat(lock.tryLock()).isNotNull();
        }
    }
}
