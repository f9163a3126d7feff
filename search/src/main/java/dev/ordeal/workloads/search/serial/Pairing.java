package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.checker.serial.Variant;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.List;
import java.util.stream.Stream;

/// Two requests to overlap after the same preparation, or one to interrupt and send again. All have the common key of the check.
///
/// @param name as the check calls the pair. Several pairings may have the same one, with other users or another preparation
record Pairing(String name, List<Request> preparation, Request a, Request b, boolean isRetry) {
    /// The serial executions that the check compares with, each after the preparation.
    List<List<Request>> sequences() {
        return List.of(then(), then(a), then(b), then(a, b), then(b, a));
    }

    List<Request> then(Request... requests) {
        return Stream.concat(preparation.stream(), Stream.of(requests)).toList();
    }

    Variant variant() {
        return isRetry || !isSameRequest(a, b)
                ? Variant.NONE
                : Variant.of(
                        preparation.stream().anyMatch(earlier -> isSameRequest(earlier, a)),
                        a.operation().argument(),
                        b.operation().argument());
    }

    private static boolean isSameRequest(Request one, Request other) {
        return one.operation().f().equals(other.operation().f())
                && SerialCheck.stepOf(one.operation().argument())
                        == SerialCheck.stepOf(other.operation().argument());
    }
}
