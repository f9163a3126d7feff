package dev.ordeal.workloads.workload;

import dev.ordeal.nemesis.client.Operation;
import java.util.function.Supplier;

/// One step of the probe that a run sends before its load.
///
/// @param operation is called for each client that sends it, so that each gets a value of its own
public record ProbeStep(Delivery delivery, Supplier<Operation> operation) {
    public enum Delivery {
        /// To a node that serves clients. The probe starts over at another node unless it succeeds.
        MUST_SUCCEED,

        /// To that node, whatever the answer is. A system may lack this form of the operation.
        ONCE,

        /// To that node, which must answer, and then to each other one, which may decline it.
        TO_EVERY_NODE,

        /// To that node through two clients at the same time.
        TWICE_AT_ONCE
    }

    static ProbeStep mustSucceed(Operation operation) {
        return new ProbeStep(Delivery.MUST_SUCCEED, () -> operation);
    }

    static ProbeStep once(Operation operation) {
        return new ProbeStep(Delivery.ONCE, () -> operation);
    }

    static ProbeStep toEveryNode(Supplier<Operation> operation) {
        return new ProbeStep(Delivery.TO_EVERY_NODE, operation);
    }
}
