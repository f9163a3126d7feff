package dev.ordeal.cli.terminal;

import java.nio.file.Path;
import picocli.CommandLine.Option;

public final class ResultsOption {
    @Option(
            names = "--results",
            paramLabel = "DIR",
            defaultValue = "results",
            description = "The directory where runs are recorded. Default: ${DEFAULT-VALUE}.")
    private Path folder;

    public Path folder() {
        return folder;
    }
}
