package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.VersionedRegister;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds an operation on a versioned register that reports an older version than one which had returned before its invocation. The search
/// would first try every use of the writes with unknown outcomes. It never proves that there is an order. O(n log n).
final class FallingVersions {
    private FallingVersions() {}

    static Decision decide(Part part, Model<?> model, Budget budget) {
        long[] versions = new long[part.size()];
        IntStream.Builder withVersion = IntStream.builder();
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            Optional<Long> version = VersionedRegister.findVersion(part.call(i));
            if (part.required(i) && version.isPresent()) {
                versions[i] = version.get();
                withVersion.add(i);
            }
        }
        int[] byInvocation = withVersion.build().toArray();
        int[] byReturn = Part.sorted(IntStream.of(byInvocation), part::returnRank);
        int returned = 0;
        int newest = -1;
        for (int i : byInvocation) {
            for (; part.returnRank(byReturn[returned]) < part.invokeRank(i); returned++) {
                if (newest < 0 || versions[byReturn[returned]] > versions[newest]) {
                    newest = byReturn[returned];
                }
            }
            if (newest >= 0 && versions[i] < versions[newest]) {
                return part.violated("", newest, i);
            }
        }
        return new Decision.Unfit("no version is older than an earlier one");
    }
}
