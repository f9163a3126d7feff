package dev.ordeal.search.store;

import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.DefinedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.search.coverage.Activity;
import dev.ordeal.search.coverage.ActivityStep;

/// What one round of a try in the [FirstPass] is for.
sealed interface PassTask {
    /// The purpose of its round. For an experiment, that is also its id in the list.
    String purpose();

    /// Whether its victim cannot be chosen, so that it needs the exam of a try for itself.
    default boolean needsOwnTry() {
        return this instanceof WithFault(Fault aimed)
                && AtService.unwrap(aimed) instanceof DefinedFault fault
                && (fault.target() == Target.LEADER || fault.target() == Target.FOLLOWER);
    }

    /// An experiment with one strike of a fault.
    record WithFault(Fault fault) implements PassTask {
        boolean isOwn() {
            return Faults.isOwn(fault);
        }

        @Override
        public String purpose() {
            return "the fault " + fault.text();
        }
    }

    /// An experiment with a crash or a failing call at a step.
    ///
    /// @param operations how many the survey needed to cause a snapshot or a transfer
    /// @param comesLast whether no election may follow it until the cluster has healed, because a change of the leader would cure a transfer that hangs
    record AtStep(ActivityStep step, Fault fault, int operations, boolean comesLast)
            implements PassTask {
        @Override
        public String purpose() {
            return (fault == CallFault.FAIL ? "a failure of " : "a crash after ") + step.words();
        }
    }

    /// Causes an activity without disturbing it, to list its steps.
    ///
    /// @param operations how many are sent to cause a snapshot or a transfer
    record Survey(Activity activity, int operations) implements PassTask {
        @Override
        public String purpose() {
            return activity.surveyPurpose();
        }
    }
}
