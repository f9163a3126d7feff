package dev.ordeal.checker.history;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The keys whose object is gone: some kind of operation has failed because it does not exist, and has not succeeded on it since. The
/// runner and the check of progress must agree on them.
public final class DeletedObjects {
    private final Set<Target> notFound = new HashSet<>();

    private record Target(String f, @Nullable Object key) {}

    /// Adds the result of the next operation.
    public void add(String f, @Nullable Object key, boolean isOk, Responses responses) {
        if (isOk) {
            notFound.remove(new Target(f, key));
        } else if (responses.isNotFound()) {
            notFound.add(new Target(f, key));
        }
    }

    /// Whether this is an internal error about a deleted object, which counts as a rejection.
    public boolean explain(@Nullable Object key, Responses responses) {
        return responses.isInternalError()
                && notFound.stream().anyMatch(gone -> Objects.equals(gone.key, key));
    }
}
