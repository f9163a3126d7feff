package dev.ordeal.results.report.files;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.RunSetup;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The end of `finding.md`: the versions, the test, and how the nodes and the client were started.
final class SetupSection {
    /// A longer word of a command is a class path, and a longer file a program. `setup.json` has them whole.
    private static final int MAX_WORD = 400;

    private static final int MAX_LINES = 150;

    private final List<String> paragraphs = new ArrayList<>();

    private SetupSection() {}

    static List<String> listParagraphs(RunFacts facts, RunDirectory directory) {
        SetupSection section = new SetupSection();
        Optional<RunSetup> setup = RunSetup.read(directory);
        Map<String, String> versions = new TreeMap<>(directory.versions());
        setup.map(RunSetup::versions).ifPresent(versions::putAll);
        section.paragraphs.add("## Versions");
        section.addList(versions);
        section.paragraphs.add("## Setup");
        section.paragraphs.add(text(describeTest(facts)));
        setup.ifPresent(section::addSetup);
        return section.paragraphs;
    }

    private static String describeTest(RunFacts facts) {
        return "The workload %s ran on %s with %s, %s and the seed %s. Faults: %s. %s"
                .formatted(
                        facts.workload(),
                        facts.system(),
                        Plural.of(facts.nodes(), "node"),
                        Plural.of(facts.clients(), "client"),
                        facts.seed(),
                        facts.faults().isEmpty() ? "none" : String.join(", ", facts.faults()),
                        facts.isInVirtualTime()
                                ? "The programs ran unchanged, with a simulated clock, network and disk."
                                : "Cluster: " + RunFacts.clusterWord(facts.cluster()) + ".");
    }

    private void addSetup(RunSetup setup) {
        if (!setup.settings().isEmpty()) {
            paragraphs.add("Settings:");
            addList(setup.settings());
        }
        addBlock(
                "The commands, with the variables that were set for them:",
                listCommands(setup.programs()));
        if (!setup.inherited().isEmpty()) {
            paragraphs.add(
                    text(
                            "Inherited variables, by name only: "
                                    + String.join(", ", setup.inherited())));
        }
        // The files of other nodes usually differ only in names and addresses.
        Set<String> shown = new HashSet<>();
        for (RunSetup.Program program : setup.programs()) {
            String service = program.name().replaceAll("\\d+", "");
            program.files()
                    .forEach((path, content) -> {
                        if (shown.add(service + "/" + path)) {
                            addFile(path + " of " + program.name(), content);
                        }
                    });
        }
        setup.definitions().forEach(this::addFile);
        if (!setup.files().isEmpty()) {
            paragraphs.add("The files beside the description:");
            addList(setup.files());
        }
    }

    private static List<String> listCommands(List<RunSetup.Program> programs) {
        List<String> lines = new ArrayList<>();
        RunSetup.Program previous = null;
        for (RunSetup.Program program : programs) {
            boolean hasSameVariables =
                    previous != null
                            && !program.variables().isEmpty()
                            && program.variables().equals(previous.variables());
            lines.add(
                    "# " + program.name() + (hasSameVariables ? ", with the same variables" : ""));
            if (!hasSameVariables) {
                program.variables().forEach((name, value) -> lines.add(name + "=" + value));
            }
            lines.add(
                    Stream.of(program.command().split(" ", -1))
                            .map(word -> Descriptions.cut(word, MAX_WORD))
                            .collect(Collectors.joining(" ")));
            previous = program;
        }
        return lines;
    }

    private void addFile(String name, String content) {
        List<String> lines = content.lines().toList();
        String cut = lines.size() > MAX_LINES ? ", whose other lines are in setup.json" : "";
        addBlock(text(name + cut) + ":", lines.stream().limit(MAX_LINES).toList());
    }

    private void addBlock(String caption, List<String> lines) {
        if (!lines.isEmpty()) {
            paragraphs.add(caption);
            paragraphs.add(Markdown.block("", lines.stream().map(Secrets.KNOWN::masked).toList()));
        }
    }

    private void addList(Map<String, String> entries) {
        paragraphs.add(
                entries.entrySet().stream()
                        .map(entry -> "- " + text(entry.getKey() + ": " + entry.getValue()))
                        .collect(Collectors.joining("\n")));
    }

    private static String text(String text) {
        return Markdown.text(Secrets.KNOWN.masked(text));
    }
}
