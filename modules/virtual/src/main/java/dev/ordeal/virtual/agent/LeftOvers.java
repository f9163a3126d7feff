package dev.ordeal.virtual.agent;

import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLContext;

/// What the JDK's classes keep from one run to the next in the same JVM, and [ProcessStatics] cannot change: the numbers in the names of
/// threads. Each run begins as the first one.
final class LeftOvers {
    /// They start threads, look at clocks and take random numbers when they are initialized, which the first run would do otherwise.
    private static final List<String> FIRST =
            List.of(
                    "java.lang.VirtualThread",
                    "java.util.Random",
                    "java.util.SplittableRandom",
                    "java.util.concurrent.CompletableFuture",
                    "java.util.concurrent.ForkJoinPool",
                    "java.util.concurrent.ScheduledThreadPoolExecutor",
                    "java.util.concurrent.Exchanger",
                    "java.util.concurrent.ConcurrentSkipListMap",
                    "java.util.concurrent.atomic.Striped64",
                    "java.util.logging.LogManager",
                    "java.io.File$TempDirectory",
                    "java.nio.file.TempFileHelper",
                    "java.time.Clock$SystemClock");

    private final VarHandle threads;
    private final VarHandle pools = Jdk.field(ForkJoinPool.class, "poolIds");
    private final VarHandle context = Jdk.field(SSLContext.class, "defaultContext");

    LeftOvers() {
        try {
            for (String each : FIRST) {
                Class.forName(each);
            }
            var _ = ThreadLocalRandom.current().nextInt() + UUID.randomUUID().hashCode();
            threads = Jdk.field(Class.forName("java.lang.Thread$ThreadNumbering"), "next");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    void clear() {
        threads.setVolatile(0);
        pools.setVolatile(1);
        context.setVolatile((SSLContext) null);
    }
}
