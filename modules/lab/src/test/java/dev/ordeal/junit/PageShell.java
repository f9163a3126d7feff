package dev.ordeal.junit;

import static dev.ordeal.junit.ShownOutput.assertShows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs the commands of a page in bash, one on each line. A command must end with exit code 0, or with the one that a comment
/// behind it names: `# exit code 1`.
final class PageShell {
    private static final Pattern EXIT_CODE = Pattern.compile("# exit code (\\d+)$");

    private final Path bin;
    private Path directory;

    /// @param bin comes first on the `PATH`
    PageShell(Path directory, Path bin) {
        this.directory = directory;
        this.bin = bin;
    }

    /// A shell in this directory that has the command `ordeal`.
    static PageShell withOrdeal(Path folder) throws IOException {
        Path bin = Files.createDirectories(folder.resolve("bin"));
        Path ordeal =
                Files.writeString(
                        bin.resolve("ordeal"),
                        "#!/bin/sh\nexec '%s' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.configurationFile=logback-ordeal.xml -cp '%s' dev.ordeal.cli.Main \"$@\"\n"
                                .formatted(
                                        Path.of(System.getProperty("java.home"), "bin", "java"),
                                        NewJvm.ORDEAL_JAR));
        assertThat(ordeal.toFile().setExecutable(true)).isTrue();
        return new PageShell(folder, bin);
    }

    /// Writes the files, runs the commands, and compares what they print with the text below them.
    void carryOut(List<Block> blocks) throws IOException, InterruptedException {
        String printed = null;
        for (Block block : blocks) {
            if (!block.file().isEmpty()) {
                Path file = directory.resolve(block.file());
                Files.createDirectories(file.getParent());
                Files.writeString(file, block.text());
            } else if (block.language().equals("sh")) {
                printed = run(block.text());
            } else if (block.language().equals("text") && printed != null) {
                assertShows(printed, block.text());
                printed = null;
            }
        }
    }

    /// Where the next commands run.
    Path directory() {
        return directory;
    }

    /// Returns what the commands printed.
    String run(String block) throws IOException, InterruptedException {
        List<String> commands = block.lines().toList();
        Path state = Files.createTempFile(bin, "state", "");
        StringBuilder script = new StringBuilder("set -o pipefail\n");
        for (String command : commands) {
            script.append(command).append("\necho $? >> '%s'\n".formatted(state));
        }
        script.append("pwd >> '%s'\n".formatted(state));

        String printed = bash(script.toString());

        List<String> exitCodesAndDirectory = Files.readAllLines(state);
        assertThat(exitCodesAndDirectory)
                .as("bash ended early:%n%s", printed)
                .hasSize(commands.size() + 1);
        for (int i = 0; i < commands.size(); i++) {
            Matcher comment = EXIT_CODE.matcher(commands.get(i));
            assertThat(exitCodesAndDirectory.get(i))
                    .as("the exit code of %s%n%s", commands.get(i), printed)
                    .isEqualTo(comment.find() ? comment.group(1) : "0");
        }
        directory = Path.of(exitCodesAndDirectory.getLast());
        return printed;
    }

    private String bash(String script) throws IOException, InterruptedException {
        ProcessBuilder bash =
                new ProcessBuilder("bash", "-c", script)
                        .directory(directory.toFile())
                        .redirectErrorStream(true);
        // The JDK on the PATH may be too old.
        String bins = bin + ":" + System.getProperty("java.home") + "/bin:";
        bash.environment().merge("PATH", bins, (old, first) -> first + old);
        // For the Dockerfiles of the examples, where no registry can be reached.
        bash.environment()
                .computeIfAbsent("BASE_IMAGE", name -> System.getenv("ORDEAL_BASE_IMAGE"));
        Process process = bash.start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return printed;
    }
}
