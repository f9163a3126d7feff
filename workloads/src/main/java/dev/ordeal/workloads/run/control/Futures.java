package dev.ordeal.workloads.run.control;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Loops whose steps complete later.
public final class Futures {
    private Futures() {}

    /// Begins the step for each element when that for the one before has completed.
    public static <T> CompletableFuture<Void> inTurn(
            Collection<T> elements, Function<T, CompletableFuture<?>> step) {
        CompletableFuture<Void> earlier = completedFuture(null);
        for (T element : List.copyOf(elements)) {
            earlier = earlier.thenCompose(done -> step.apply(element).thenRun(() -> {}));
        }
        return earlier;
    }

    public static CompletableFuture<Void> times(
            int count, Function<Integer, CompletableFuture<?>> step) {
        return inTurn(IntStream.range(0, count).boxed().toList(), step);
    }
}
