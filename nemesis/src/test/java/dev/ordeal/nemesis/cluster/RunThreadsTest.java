package dev.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RunThreadsTest {
    private final EventLoop loop = new EventLoop();

    private static void overflow() {
        throw new StackOverflowError();
    }

    @Test
    void anErrorInAThreadThatAWorkerStartedFailsTheRun() {
        try (Workers workers = new Workers(loop)) {
            var _ =
                    workers.change(
                            () -> RunThreads.virtual("watch").start(RunThreadsTest::overflow));
            assertThatThrownBy(loop::run)
                    .hasMessageContaining("\"watch\"")
                    .hasCauseInstanceOf(StackOverflowError.class);
        }
    }

    @Test
    void aCallerCannotSwallowAnErrorOfAWorker() {
        try (Workers workers = new Workers(loop)) {
            var swallowed = workers.change(RunThreadsTest::overflow).exceptionally(thrown -> null);
            assertThatThrownBy(() -> loop.runUntil(swallowed))
                    .hasCauseInstanceOf(StackOverflowError.class);
        }
    }

    @Test
    void workThatNobodyAwaitsFailsTheRun() {
        RunThreads.supervise(loop, CompletableFuture.runAsync(RunThreadsTest::overflow));
        assertThatThrownBy(loop::run).hasCauseInstanceOf(StackOverflowError.class);
    }
}
