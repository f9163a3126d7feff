package dev.ordeal.nemesis.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.simulated.Deployment;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Asks the system now and then what a node would find if its machine lost power now, or only its process ended. The node goes on. Strikes
/// lose power too, but seldom between the two changes that matter.
final class PowerLosses {
    /// One of this many changes is followed by such a question, on average. Each reads the whole disk.
    private static final int CHANGES = 700;

    /// So many files that a process puts in place are each followed by a question, and then one of [#PLACED].
    private static final int EACH = 4;

    private static final int PLACED = 12;

    private final Machine machine;

    /// Not the machine's, so that the node draws the same numbers as without this check.
    private final RandomGenerator random;

    private int left;
    private int placed;

    PowerLosses(Machine machine) {
        this.machine = machine;
        this.random = new SplittableRandom(machine.clock.nanos());
        this.left = next();
    }

    private int next() {
        return random.nextInt(2 * CHANGES);
    }

    void changed() {
        if (left-- <= 0) {
            left = next();
            ask();
        }
    }

    /// The node has put a file in place. The first times it asks, and later less often, because some nodes do that all the time.
    void placed() {
        if (placed++ < EACH || random.nextInt(PLACED) == 0) {
            ask();
        }
    }

    private void ask() {
        if (machine.cluster.breaches.any()) {
            return;
        }
        NodeId node = machine.id;
        Deployment deployment = machine.cluster.deployment;
        try {
            deployment.wouldStart(node, machine.disk.afterPowerLoss(random));
            if (!machine.disk.isSynced()) {
                deployment.wouldStart(node, machine.disk.afterKill());
            }
        } catch (IOException e) {
            String found = " would not start again after a power failure at this moment: ";
            machine.cluster.breaches.broken("persistence", node + found + e.getMessage(), node);
        }
    }
}
