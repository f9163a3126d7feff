package dev.ordeal.descriptions.operations;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.util.List;
import java.util.Optional;

/// What the argument of a request of the serial check says about how to send it. Other operations have no such marks.
///
/// @param step and `flowNumber`, `user`: 0 if it does not say
record SerialMarks(Operation operation, int step, int flowNumber, int user) {
    static SerialMarks of(Operation operation) {
        return new SerialMarks(
                operation,
                number(operation, SerialCheck.ONLY_STEP),
                number(operation, SerialCheck.FLOW),
                number(operation, SerialCheck.AS_USER));
    }

    private static int number(Operation operation, String name) {
        return SerialCheck.mark(operation.argument(), name);
    }

    boolean isOfFirstUser() {
        return user == 1;
    }

    /// The same for all steps of one execution of a flow; empty if the operation is sent whole.
    Optional<String> flow() {
        return step == 0
                ? Optional.empty()
                : Optional.of(operation.key() + " " + operation.f() + " " + flowNumber);
    }

    /// The one request to send, once; the whole call if the operation has no marks.
    Call selectFrom(Call call) {
        if (user == 0 || !(call instanceof Flow flow)) {
            return call;
        }
        if (step > flow.steps().size() || (step == 0 && flow.steps().size() > 1)) {
            throw new ClusterException(
                    "the steps of %s have changed since this plan was made: search again"
                            .formatted(operation.f()));
        }
        return new Flow(List.of(flow.steps().get(Math.max(0, step - 1)).once()));
    }
}
