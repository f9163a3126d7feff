package dev.ordeal.cli.doctor;

import dev.ordeal.cli.doctor.Requirement.State;
import dev.ordeal.cli.terminal.HostsOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.nemesis.ssh.HostTrial;
import dev.ordeal.nemesis.ssh.SshTarget;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        description =
                "Reports what works on this machine, or on --hosts, and how to install what is missing.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Ordeal can run here, even if optional tools are missing",
            "255:no cluster can run, or one of the hosts cannot run nodes"
        })
public final class DoctorCommand extends OrdealCommand {
    @Mixin private ResultsOption results;
    @Mixin private HostsOption hosts;

    @Option(
            names = "--quick",
            description = "Do not start nodes in Docker. The first such trial builds their image.")
    private boolean quick;

    @Override
    public Integer call() {
        if (hosts.isGiven()) {
            return HostsReport.print(
                    HostTrial.examine(SshTarget.requireConfigured(), err()::println), out());
        }
        List<Requirement> requirements = new ArrayList<>(new MachineCheck().all(results.folder()));
        if (!quick) {
            Systems.named(RunSpec.DEFAULT_SYSTEM)
                    .map(system -> DockerTrial.of(system, err()::println))
                    .ifPresent(requirements::add);
        }
        return report(requirements, out());
    }

    static int report(List<Requirement> requirements, PrintWriter out) {
        List<Requirement> met = inState(requirements, State.MET);
        int width =
                requirements.stream()
                        .mapToInt(requirement -> requirement.what().length())
                        .max()
                        .orElse(1);
        out.println("Works on this machine:");
        met.forEach(requirement -> print("✓", requirement, width, out));

        List<Requirement> downloads = inState(requirements, State.NOT_DOWNLOADED);
        if (!downloads.isEmpty()) {
            out.printf("%nDownloaded on first use, or now with ordeal systems --download NAME:%n");
            out.println(
                    "  " + String.join(", ", downloads.stream().map(Requirement::what).toList()));
        }
        List<Requirement> missing = inState(requirements, State.MISSING);
        if (!missing.isEmpty()) {
            out.printf("%nMissing, and needed only for some runs:%n");
            missing.forEach(requirement -> print("-", requirement, width, out));
        }
        List<Requirement> blocking = inState(requirements, State.BLOCKING);
        if (blocking.isEmpty()) {
            out.printf("%nOrdeal can run on this machine.%n");
            return ExitCode.VALID.number();
        }
        out.printf("%nNo cluster can run until this is fixed:%n");
        blocking.forEach(requirement -> print("✕", requirement, width, out));
        return ExitCode.FAILED.number();
    }

    private static List<Requirement> inState(List<Requirement> requirements, State state) {
        return requirements.stream().filter(requirement -> requirement.state() == state).toList();
    }

    private static void print(String mark, Requirement requirement, int width, PrintWriter out) {
        String line = "%s %-" + width + "s  %s%n";
        out.printf(line, mark, requirement.what(), requirement.found());
        if (requirement.state() != State.MET) {
            out.printf(line, " ", "", "needed for: " + requirement.neededFor());
            out.printf(line, " ", "", "to fix:     " + requirement.remedy());
        }
    }
}
