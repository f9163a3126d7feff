package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Optional;

/// A workload of lists. Clients append elements and read lists. At the end every list is read, which reveals lost or duplicated
/// elements.
public record Append() implements OwnWorkload {
    @Override
    public Traits traits() {
        List<String> checks =
                List.of(
                        "list-append",
                        "linearizable append-list",
                        "commit",
                        "election",
                        "progress");
        return new Traits(
                "append",
                "lists: append unique elements, and read; at the end every list is read",
                DataShape.COLLECTION,
                checks,
                List.of(60, 20, 85));
    }

    @Override
    public boolean hasOpaqueValues() {
        return true;
    }

    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(KeyLifetime.OF_COLLECTION);
    }

    /// Each read returns all elements.
    @Override
    public int longestText() {
        return 3_000;
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.append(key, fresh);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return Mistakes.ofData(checks);
    }
}
