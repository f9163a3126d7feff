package dev.ordeal.cli;

import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.sim.PrimaryBackup;
import java.util.List;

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

    @Override
    public List<SystemOption> options() {
        return List.of(
                SystemOption.number("batch", 8, "The changes in a message of primary-backup."),
                SystemOption.oneOf(
                        "backup",
                        List.of("warm", "cold"),
                        "The kind of backup of primary-backup."));
    }
}
