package dev.ordeal.search.triage;

import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;

/// Whether a violation needs disks that lose writes. In a replicated system a missing fsync has the same symptoms as many milder bugs, so
/// a few runs test this even after the time for shrinking, before a known bug may hide it.
enum LostWrites {
    /// It disappears when the disks keep their writes.
    NEEDED,
    NOT_NEEDED,
    /// A run failed or was interrupted, and no other showed the violation.
    UNTESTED;

    /// The tries of an application are too slow for these runs.
    static boolean areInQuestion(Violation found) {
        return found.notShrunk().bug().needs() == FaultClass.UNKNOWN_WITH_LOST_WRITES
                && !found.plan().isApplicationTry();
    }

    static LostWrites test(Scenario plan, BugId bug, Executor executor) {
        LostWrites result = NEEDED;
        for (Scenario milder :
                new MilderFaults(plan, MilderFaults.toleratedIn(plan)).withIntactDisks().toList()) {
            Outcome outcome = Try.of(milder, executor).outcome();
            if (bug.isIn(outcome.judgement())) {
                return NOT_NEEDED;
            }
            if (outcome.cut() != null) {
                result = UNTESTED;
            }
            if (outcome.wasCutBy(Outcome.Cause.CANCELLED)) {
                break;
            }
        }
        return result;
    }
}
