package dev.ordeal.cli.run;

import dev.ordeal.cli.check.ResultTable;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.ShardOption;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.campaign.ShardedCampaign;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.StoredSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "merge",
        description = {
            "Combines the results of parallel jobs that ran with --shard.",
            "The shards of a search get one summary, one list of bugs and one page. Violated seeds of sim are simulated again, to record them; other reports stay where they were produced."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all results are valid",
            "1:one is violated",
            "2:none is violated, and one is undecided or a shard is missing",
            "254:bad arguments",
            "255:the tool itself failed"
        })
public final class MergeCommand extends OrdealCommand {
    @Parameters(
            paramLabel = "PATH",
            arity = "0..*",
            description =
                    "Shard result files, or directories that contain them at any depth. Default: the directory shards in --results.")
    private List<Path> paths = List.of();

    @Mixin private ResultsOption results;

    @Mixin private VerboseOption verbose;

    @Override
    public Integer call() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : paths.isEmpty() ? List.of(ShardOption.folder(results.folder())) : paths) {
            files.addAll(under(path));
        }
        files.forEach(StoredSecrets::registerFor);
        List<ShardedCampaign> campaigns = WrongArgument.ifRefused(() -> ShardedCampaign.in(files));
        return ExitCode.worst(campaigns.stream().map(this::merge).toList()).number();
    }

    private static List<Path> under(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> all = Files.walk(path)) {
            String name = ShardFile.NAME;
            Stream<Path> shards = all.filter(it -> it.getFileName().toString().matches(name));
            List<Path> found = shards.sorted().toList();
            boolean none = found.isEmpty();
            WrongArgument.when(none, "%s has no results of shards: --shard writes them", path);
            return found;
        }
    }

    private ExitCode merge(ShardedCampaign campaign) {
        List<ShardFile> shards = campaign.shards();
        ExitCode code =
                switch (shards.getFirst().command()) {
                    case "check" -> ResultTable.print(shards, out());
                    case "run" -> runs(shards);
                    case "explore" ->
                            SearchMerge.merge(
                                    campaign, results.folder(), verbose.showsLists(), out());
                    default -> elsewhere(campaign);
                };
        if (campaign.missing().isEmpty()) {
            return code;
        }
        ExitCode worst = ExitCode.worst(List.of(code, ExitCode.UNDECIDED));
        out().printf("%s: shard %s of %s is missing%n", worst, campaign.missing(), campaign.of());
        return worst;
    }

    private ExitCode runs(List<ShardFile> shards) {
        List<SeveralResults> parts =
                shards.stream().map(shard -> shard.results(SeveralResults.class)).toList();
        return verbose.showsLists()
                ? SeveralResults.print(parts, out())
                : SeriesPrinter.printMerged(parts, out());
    }

    private ExitCode elsewhere(ShardedCampaign campaign) {
        String name = campaign.shards().getFirst().command();
        CommandLine command = commandLine().getParent().getSubcommands().get(name);
        if (command == null || !(command.getCommand() instanceof MergedShards merged)) {
            throw new WrongArgument(
                    "these are results of %s, a command that this build of Ordeal lacks", name);
        }
        return merged.merge(campaign, results.folder(), verbose.showsLists(), out());
    }
}
