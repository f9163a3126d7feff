package dev.ordeal.junit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Keeps an invocation from running while another JVM runs one. JUnit's resource locks hold only within a JVM, but Surefire and Gradle
/// may fork several. The kernel releases the lock of a JVM that is killed.
final class MachineLock implements BeforeEachCallback, AfterEachCallback {
    /// The file that all tests of a user lock.
    static final Path OF_USER =
            Path.of(
                    System.getProperty("java.io.tmpdir"),
                    "ordeal-tests-"
                            + System.getProperty("user.name").replaceAll("\\W", "_")
                            + ".lock");

    /// A file lock excludes only other processes, and closing any channel of its file releases it.
    private static final Map<Path, Semaphore> THREADS = new ConcurrentHashMap<>();

    private final Path file;
    private final Semaphore threads;
    private boolean hasPermit;
    private @Nullable FileChannel channel;

    MachineLock(Path file) {
        this.file = file;
        threads = THREADS.computeIfAbsent(file, first -> new Semaphore(1, /* fair= */ true));
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        threads.acquire();
        hasPermit = true;
        channel = FileChannel.open(file, CREATE, WRITE);
        var _ = channel.lock();
    }

    /// JUnit calls this also if [#beforeEach] has failed, or was never called.
    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            if (hasPermit) {
                threads.release();
            }
        }
    }
}
