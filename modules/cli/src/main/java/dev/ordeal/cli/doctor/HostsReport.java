package dev.ordeal.cli.doctor;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.ssh.HostTrial;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.List;

/// Prints what each host of `--hosts` can do, and what it lacks.
final class HostsReport {
    private HostsReport() {}

    /// Returns the exit code, which is a failure if a host cannot run nodes at all.
    static int print(List<HostTrial.Result> results, PrintWriter out) {
        String host = "";
        for (HostTrial.Result result : results) {
            if (!result.host().equals(host)) {
                host = result.host();
                out.println(host + ":");
            }
            String mark = isBlocking(result) ? "✕" : "-";
            out.printf(
                    "%s %-12s  %s%n",
                    result.isMet() ? "✓" : mark,
                    nameOf(result.need()),
                    Printable.line(result.words()));
        }
        if (results.stream().anyMatch(HostsReport::isBlocking)) {
            out.printf("%nNo run can use these hosts until what is marked ✕ is fixed.%n");
            return ExitCode.FAILED.number();
        }
        out.printf("%nOrdeal can run nodes on these hosts.%n");
        return ExitCode.VALID.number();
    }

    private static boolean isBlocking(HostTrial.Result result) {
        return !result.isMet()
                && (result.need() == HostTrial.Need.NODES || result.need() == HostTrial.Need.DISK);
    }

    private static String nameOf(HostTrial.Need need) {
        return switch (need) {
            case NODES -> "nodes";
            case DISK -> "disk";
            case CLOCKS -> "clock faults";
            case JAVA -> "Java";
        };
    }
}
