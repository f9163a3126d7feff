package dev.ordeal.workloads.cli.doctor;

import dev.ordeal.workloads.cli.terminal.OrdealCommand;
import dev.ordeal.workloads.cli.terminal.ResultsOption;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "doctor",
        description = "Reports what works on this machine, and how to install what is missing.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Ordeal can run here, even if optional tools are missing",
            "255:no cluster can run"
        })
public final class DoctorCommand extends OrdealCommand {
    @Mixin private ResultsOption results;

    @Override
    public Integer call() {
        return report(new MachineCheck().all(results.folder()), out());
    }

    static int report(List<Requirement> requirements, PrintWriter out) {
        int width = requirements.stream().mapToInt(it -> it.what().length()).max().orElse(0);
        String line = "%s %-" + width + "s  %s%n";
        for (Requirement it : requirements) {
            out.printf(line, it.met() ? "✓" : "✕", it.what(), it.found());
            if (!it.met()) {
                String indent = " ".repeat(width + 4);
                out.printf("%swithout it: no %s%n", indent, it.without());
                out.printf("%sto get it:  %s%n", indent, it.remedy());
            }
        }
        List<Requirement> missing = requirements.stream().filter(it -> !it.met()).toList();
        boolean unusable = missing.stream().anyMatch(Requirement::essential);
        String usable =
                "Clusters of processes can run on this machine. What is missing prevents only what is listed below it.";
        String result = missing.isEmpty() ? "Nothing is missing." : usable;
        String broken = "No cluster can run on this machine until this is corrected.";
        out.println(unusable ? broken : result);
        return (unusable ? ExitCode.FAILED : ExitCode.VALID).number();
    }
}
