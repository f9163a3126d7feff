package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

final class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void helpNamesTheCommand() {
        assertThat(ordeal("--help")).isZero();
        assertThat(out.toString()).startsWith("Usage: ordeal");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void versionNamesTheJavaVersion() {
        assertThat(ordeal("--version")).isZero();
        assertThat(out.toString()).contains("on Java " + Runtime.version());
    }

    @Test
    void mistakesInADescriptionAreTheSameWithoutPicocli(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("ordeal.yaml"), "nmae: store\nnodes: 99\n");
        String[] run = {"run", "register", "--system", file.toString()};
        StringWriter quick = new StringWriter();
        assertThat(Ordeal.wrongDescription(List.of(run), new PrintWriter(quick, true)))
                .hasValue(254);
        assertThat(ordeal(run)).isEqualTo(254);
        assertThat(quick).hasToString(err.toString());
        assertThat(quick.toString()).contains("ordeal.yaml:1: there is no key \"nmae\"");
    }

    @Test
    void otherCommandLinesNeedPicocli(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("ordeal.yaml"), "nmae: store\n");
        for (String line :
                List.of("run register --system etcd", "run --help --system=" + file, "run")) {
            assertThat(Ordeal.wrongDescription(List.of(line.split(" ")), new PrintWriter(err)))
                    .as(line)
                    .isEmpty();
        }
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void reportsAnUnknownOptionInOneLine() {
        assertThat(ordeal("--nonsense")).isEqualTo(254);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .contains("--nonsense", "ordeal --help");
    }

    @Test
    void listsTheCommandsIfNoneIsGiven() {
        for (String[] group : new String[][] {{}, {"results"}}) {
            assertThat(ordeal(group)).isEqualTo(254);
            assertThat(err.toString())
                    .contains(
                            "Usage: " + ("ordeal " + String.join(" ", group)).strip(),
                            "Get started:");
        }
    }

    @Test
    void reportsAnInternalFailureInOneLineWithTheFileOfDetails() throws IOException {
        assertThat(ordeal("broken")).isEqualTo(255);
        String line = err.toString().strip();
        assertThat(line).doesNotContain("\n").contains("first line second line");
        Path details = Path.of(line.substring(line.indexOf("details: ") + 9, line.length() - 1));
        assertThat(details)
                .content()
                .contains("ordeal broken", "IllegalStateException", "MainTest$Broken.run");
        Files.delete(details);
    }

    /// Java itself would end with 1, which means violated.
    @Test
    void anErrorOfTheVirtualMachineIsAnInternalFailure() throws IOException {
        assertThat(ordeal("endless")).isEqualTo(255);
        String line = err.toString().strip();
        assertThat(line).doesNotContain("\n").contains("StackOverflowError");
        Files.delete(Path.of(line.substring(line.indexOf("details: ") + 9, line.length() - 1)));
    }

    private int ordeal(String... arguments) {
        CommandLine command = Main.commandLine();
        command.addSubcommand(new Broken());
        command.addSubcommand(new Endless());
        command.setOut(new PrintWriter(out, true));
        command.setErr(new PrintWriter(err, true));
        return command.execute(arguments);
    }

    @Command(name = "endless")
    private static final class Endless implements Runnable {
        @Override
        public void run() {
            throw new StackOverflowError();
        }
    }

    @Command(name = "broken")
    private static final class Broken implements Runnable {
        @Override
        public void run() {
            throw new IllegalStateException("first line\n  second line");
        }
    }
}
