package dev.ordeal.cli.doctor;

import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.system.Download;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "systems",
        description = "Lists the built-in systems, with their guarantees, versions and modes.")
public final class SystemsCommand extends OrdealCommand {
    @Parameters(
            paramLabel = "NAME",
            arity = "0..*",
            description =
                    "Only these systems (zookeeper) or versions (zookeeper@3.9.3), or an ordeal.yaml.")
    private List<String> names = List.of();

    @Option(
            names = "--download",
            description =
                    "Download the named systems, or the JDBC driver of an ordeal.yaml, now, so that later runs need no network. A name without a version means all versions.")
    private boolean download;

    @Override
    public Integer call() {
        WrongArgument.when(
                download && names.isEmpty(),
                "--download needs the name of a system: ordeal systems --download zookeeper");
        List<TestedSystem> systems =
                names.isEmpty() ? Systems.all() : names.stream().map(Choices::system).toList();
        for (int i = 0; i < systems.size(); i++) {
            TestedSystem system = systems.get(i);
            boolean one = !names.isEmpty() && names.get(i).contains(Systems.VERSION);
            List<TestedSystem> versions = List.of(system);
            if (!one && !system.versions().isEmpty()) {
                versions = system.versions().stream().map(system::inVersion).toList();
            }
            if (download) {
                versions.forEach(this::fetch);
            }
            describe(system, versions, out());
        }
        return ExitCode.VALID.number();
    }

    private void fetch(TestedSystem system) {
        Stream<Download> program =
                system instanceof Downloaded one ? Stream.of(one.download()) : Stream.empty();
        Stream.concat(program, system.clientLibraries().stream())
                .filter(files -> !files.present())
                .forEach(files -> out().printf("downloading %s%n", files.contents()));
        LiveCluster.download(system);
    }

    private static void describe(TestedSystem system, List<TestedSystem> all, PrintWriter out) {
        out.println(system.name());
        Map<String, String> kinds = new TreeMap<>();
        Map<String, String> levels = system.claims().levels();
        levels.forEach((kind, level) -> kinds.merge(level, kind, (a, b) -> a + ", " + b));
        kinds.forEach((level, kind) -> out.printf("  promises   %s: %s%n", level, kind));
        system.reservation().ifPresent(why -> out.printf("  but        %s%n", why));
        if (!system.claims().lacking().isEmpty()) {
            out.printf("  lacks      %s%n", String.join(", ", system.claims().lacking()));
        }
        if (system.claims().of("lock").isPresent()) {
            out.printf("  locks      expiry: %s%n", system.claims().lockExpiry().text());
        }
        if (system.claims().mayLoseCommits()) {
            out.println("  but        it may lose commits");
        }
        system.whyNotInstalled().ifPresent(why -> out.printf("  missing    %s%n", why));
        for (TestedSystem version : all) {
            if (version instanceof Downloaded one) {
                out.printf("  %-10s %s%n", one.download().version(), state(one.download()));
            }
        }
        system.clientLibraries()
                .forEach(driver ->
                        out.printf("  driver     %s %s%n", driver.version(), state(driver)));
        Map<String, Object> modes = new TreeMap<>();
        all.forEach(version -> version.modes().forEach(modes::putIfAbsent));
        modes.forEach((mode, change) -> out.printf("  --mode %s: %s%n", mode, change));
        for (SystemOption option : system.options()) {
            out.printf("  --%s: %s%n", option.name(), option.description());
        }
    }

    private static String state(Download download) {
        String state = download.present() ? "downloaded" : "not downloaded: " + download.contents();
        return state + ", " + download.licence();
    }
}
