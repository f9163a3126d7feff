package dev.ordeal.cli.terminal;

import java.util.List;
import picocli.CommandLine.Option;

public final class IgnoreOption {
    @Option(
            names = "--ignore",
            paramLabel = "CHECKS",
            hideParamSyntax = true,
            split = ",",
            description = "Skip these checks, separated by commas.")
    private List<String> checks = List.of();

    public List<String> checks(List<String> possible) {
        Choices known = new Choices(() -> possible);
        checks.forEach(check -> known.require("check here named", check));
        return checks;
    }
}
