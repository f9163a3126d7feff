package dev.ordeal.workloads.cli;

import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.sim.PrimaryBackup;

/// What the command line must know of [PrimaryBackup], the system of these tests: `--system primary-backup --cluster sim`.
public final class PrimaryBackupClaims extends NeverStarted {
    @Override
    public String name() {
        return new PrimaryBackup().name();
    }

    @Override
    public Claims claims() {
        return Claims.linearizable("register");
    }

    @Override
    public int usualNodes() {
        return 2;
    }
}
