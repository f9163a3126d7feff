package dev.ordeal.cli.results;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.publish.Publication;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.SystemSecrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "publish",
        description = {
            "Copies what may be uploaded or cached, with its secrets masked.",
            "The copy has the pages, the JUnit XML, the plans, and all that the next nightly run needs. It has no logs, histories or data of nodes."
        },
        footer = {"", "Example: ordeal results publish public"})
final class PublishCommand extends OrdealCommand {
    @Parameters(paramLabel = "TARGET", description = "A new or empty directory for the copy.")
    private Path target;

    @Mixin private ResultsOption results;

    @Override
    public Integer call() throws IOException {
        WrongArgument.when(
                !Files.isDirectory(results.folder()),
                "there is no results directory %s",
                results.folder());
        // Whatever it has would be published too, without being masked.
        WrongArgument.when(
                Files.exists(target) && !Folders.list(target).isEmpty(),
                "%s is not empty: delete it, or name another directory",
                target);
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

    private static void registerIfDescription(String text) {
        if (RunOrigin.isDescription(text) && new File(text).isFile()) {
            SystemSecrets.register(text);
        }
    }
}
