package dev.ordeal.cli.results;

import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.StoredTests;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.publish.Publication;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.SystemSecrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "publish",
        description = {
            "Copies what may be uploaded or cached, with its secrets masked.",
            "The copy has the pages, the JUnit XML, the plans, and all that the next nightly run needs. It has no logs, histories or data of nodes."
        },
        footer = {
            "",
            "Examples:",
            "  ordeal results publish public",
            "  ordeal results publish bug --finding results/latest"
        })
final class PublishCommand extends OrdealCommand {
    private static final int MAX_NAMED = 12;

    @Parameters(paramLabel = "TARGET", description = "A new or empty directory for the copy.")
    private Path target;

    @Option(
            names = "--finding",
            paramLabel = "RUN",
            converter = RunPath.class,
            description =
                    "Copy only this violated run, with its history and the files that are needed to repeat it.")
    private @Nullable Path finding;

    @Mixin private ResultsOption results;
    @Mixin private PluginsOption plugins;

    @Override
    public Integer call() throws IOException {
        WrongArgument.when(
                finding == null && !Files.isDirectory(results.folder()),
                "there is no results directory %s",
                results.folder());
        // Whatever it has would be published too, without being masked.
        WrongArgument.when(
                Files.exists(target) && !Folders.list(target).isEmpty(),
                "%s is not empty: delete it, or name another directory",
                target);
        if (finding != null) {
            return publishFinding(RunDirectory.open(finding));
        }
        Publication publication = new Publication(results.folder());
        publication.forEachTextInData(PublishCommand::registerIfDescription);
        SystemSecrets.registerEnvironment();
        if (ResultsSite.exists(results.folder()) && Files.isWritable(results.folder())) {
            new ResultsSite(results.folder()).removeDeadLinks();
        }
        Publication.Copied copied = publication.copyTo(target);
        copied.damaged().forEach(file -> err().println("left out, because it is damaged: " + file));
        out().printf("copied %s to %s%n", Plural.of(copied.files(), "masked file"), target);
        return 0;
    }

    private int publishFinding(RunDirectory run) throws IOException {
        WrongArgument.when(
                !Files.isRegularFile(run.bugReport()) || !Files.isRegularFile(run.plan()),
                "%s is not a violated run: there is no finding to publish",
                finding);
        RunOrigin.in(run.path())
                .filter(RunOrigin::belongsToUser)
                .ifPresent(origin -> registerIfDescription(origin.description()));
        SystemSecrets.registerEnvironment();
        plugins.loadThoseOf(run.path());
        StoredTests.prepare(run.plan());
        FindingCopy copy = new FindingCopy(run, target);
        try {
            copy.write();
        } catch (IllegalArgumentException e) {
            throw new WrongArgument(e);
        }
        copy.omissions.forEach(err()::println);
        out().println("copied the finding, masked: " + new RunDirectory(target).bugReport());
        if (!copy.copied.isEmpty()) {
            out().println(
                            "it includes files of yours, so read them before you pass it on: "
                                    + Descriptions.firstOf(
                                            copy.copied.stream().map(Path::toString).toList(),
                                            MAX_NAMED,
                                            ", "));
        }
        return 0;
    }

    private static void registerIfDescription(String text) {
        if (RunOrigin.isDescription(text) && new File(text).isFile()) {
            SystemSecrets.register(text);
        }
    }
}
