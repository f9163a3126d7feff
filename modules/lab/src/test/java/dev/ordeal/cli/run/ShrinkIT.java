package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Shrinks a run on real processes. Its violation does not depend on luck: the node panics whenever it starts for the second time.
@Timeout(600)
final class ShrinkIT {
    private static final String SYSTEM =
            """
            name: once
            nodes: 1
            ports: {client: 8000}
            start: [sh, node.sh, "{data}"]
            ready: [sh, -c, 'kill -0 "$(cat "$0/pid")"', "{data}"]
            client: [sh, client.sh]
            claims: {register: linearizable}
            """;

    private static final String NODE =
            """
            if [ -f "$1/pid" ]; then echo 'panic: started twice'; fi
            echo $$ > "$1/pid"
            exec sleep 1000
            """;

    /// Keeps the values itself, and refuses each compare-and-set.
    private static final String CLIENT =
            """
            values=$(mktemp -d values.XXXXXX) || exit 1
            while read -r line; do
              id=${line#*'"id":'} key=${line#*'"key":"'} value=${line#*'"value":'}
              file=$values/${key%%'"'*} result='"type":"ok"' seen=null
              case $line in
                *'"f":"write"'*) echo "${value%%[,\\}]*}" > "$file" ;;
                *'"f":"read"'*) [ -f "$file" ] && read -r seen < "$file"; result="$result,\\"value\\":$seen" ;;
                *'"f":"cas"'*) result='"type":"fail"' ;;
              esac
              echo "{\\"id\\":${id%%,*},$result}"
            done
            """;

    private final StringWriter out = new StringWriter();

    @TempDir Path folder;

    private int ordeal(String arguments) {
        out.getBuffer().setLength(0);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute((arguments + " --results " + folder.resolve("results")).split(" ", -1));
    }

    private RunDirectory latest() {
        return RunDirectory.open(folder.resolve("results/latest"));
    }

    @Test
    void keepsWhatTheViolationNeedsAndSaysHowOftenItShows() throws IOException {
        Path system = Files.writeString(folder.resolve("ordeal.yaml"), SYSTEM);
        Files.writeString(folder.resolve("node.sh"), NODE);
        Files.writeString(folder.resolve("client.sh"), CLIENT);
        String run = "run register --cluster process --faults kill --time 4s --seed 1 --system ";
        assertThat(ordeal(run + system)).as("%s", out).isOne();
        Scenario given = Plans.read(latest().plan());
        assertThat(given.plan().strikes()).hasSizeGreaterThan(1);

        assertThat(ordeal("shrink " + latest().path())).as("%s", out).isOne();
        assertThat(out.toString())
                .contains("try 1: ", ": not violated", "VIOLATED: n1 wrote to its log: panic")
                .contains("ordeal replay " + latest().plan())
                .containsPattern(
                        "This proves that 1 fault, 0 keys, 1 client and .* are enough to violate nodes .*, and again in 5 of 5 tries");
        Scenario small = Plans.read(latest().plan());
        assertThat(small.plan().strikes()).hasSize(1);
        // The first run has gone on beyond its 4 s, until each kind of kill had been tested.
        assertThat(small.spec().time()).isLessThan(given.spec().time());
        assertThat(latest().report()).exists();
        assertThat(Folders.list(folder.resolve("results/runs"))).hasSize(2);
        assertThat(folder.resolve("results")).isDirectoryNotContaining("glob:**/shrinking-*");

        Files.writeString(folder.resolve("node.sh"), NODE.replace("panic:", ""));
        assertThat(ordeal("shrink --tries 1 " + latest().path())).as("%s", out).isZero();
        assertThat(out.toString()).contains("the violation did not show in 1 try");
    }
}
