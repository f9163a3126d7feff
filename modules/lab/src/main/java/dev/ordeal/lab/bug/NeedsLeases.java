package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Settings;

/// A bug that exists only with leases, and turns them on.
interface NeedsLeases extends Hooks {
    /// The clock drift to allow: more than any real clocks drift.
    double DRIFT = 1;

    @Override
    default Settings settings(Settings settings) {
        return settings.leases() ? settings : settings.withLeases(DRIFT);
    }
}
