package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Searches small applications around real brokers and databases, without naming a fault. A try with a broker takes about a minute of CPU.
@Timeout(1200)
final class StacksIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final String SEARCH = "explore operations --budget 18m --shrink 0s";

    @TempDir private Path folder;

    private void command(String line) throws IOException {
        var _ = Commands.run(List.of("sh", "-c", line, "sh", HOME.toString()), folder);
    }

    private void copy(String stack) throws IOException {
        command(
                "cp \"$1\"/modules/lab/src/test/resources/stacks/* \"$1\"/examples/wallet/postgres.sh .");
        Files.copy(folder.resolve(stack + ".yaml"), folder.resolve("ordeal.yaml"));
    }

    private void change(String file, String old, String replacement) throws IOException {
        Path path = folder.resolve(file);
        assertThat(path).content().contains(old);
        Files.writeString(path, Files.readString(path).replace(old, replacement));
    }

    private String ordeal(String line) throws Exception {
        return NewJvm.ordeal(folder, List.of((line + " --system ordeal.yaml --seed 1").split(" ")));
    }

    @Tag("benchmark")
    @ParameterizedTest
    @ValueSource(strings = {"rabbitmq", "kafka"})
    void aDualWriteShowsItsCommitAndItsLastCall(String broker) throws Exception {
        copy(broker);
        assertThat(ordeal(SEARCH))
                .contains("VIOLATED: every order is shipped", "api → db: COMMIT ⇒ COMMIT")
                .contains("No cause was tested", "The last call for #")
                .endsWith("exit code 1");
    }

    @Tag("benchmark")
    @Test
    void aLostUpdateInMongoDbShowsBothReadsAndWrites() throws Exception {
        copy("mongodb");
        assertThat(ordeal(SEARCH))
                .contains("VIOLATED: every like counts")
                .contains("find posts", "update posts")
                .endsWith("exit code 1");
    }

    @Tag("benchmark")
    @ParameterizedTest
    @ValueSource(strings = {"rabbitmq", "kafka", "mongodb"})
    void theFixedVersionIsValid(String stack) throws Exception {
        copy(stack);
        change("ordeal.yaml", "FIXED: \"no\"", "FIXED: \"yes\"");
        assertThat(ordeal(SEARCH + " --tries 5")).endsWith("exit code 0");
    }

    @Test
    void tlsToTheDatabaseGetsANoteAndFewKindsOfMessages() throws Exception {
        command("cp \"$1\"/examples/wallet/* .");
        command(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db -keyout db.key -out db.crt");
        change(
                "postgres.sh",
                "-k ''",
                "-k '' --ssl=on --ssl_key_file=${0%/*}/db.key --ssl_cert_file=${0%/*}/db.crt");
        change("ordeal.yaml", "ROW_LOCKS: \"off\"", "ROW_LOCKS: \"on\"");
        String note = "calls db:5432 over TLS";

        assertThat(ordeal("run tests --faults none --time 1s")).contains(note, "sslmode=disable");
        assertThat(ordeal("explore tests --tries 1")).contains(note);
        try (Stream<Path> searches = Files.list(folder.resolve("results/searches"))) {
            String journal = Files.readString(searches.toList().getFirst().resolve("tries.jsonl"));
            assertThat(
                            Pattern.compile("send [^\"]*")
                                    .matcher(journal)
                                    .results()
                                    .map(MatchResult::group)
                                    .distinct())
                    // The one letter with which the server agrees to TLS is still plain text.
                    .filteredOn(kind -> !kind.equals("send <2"))
                    .isNotEmpty()
                    .allMatch(kind -> kind.matches("send (to|from) :5432 (<\\d+|bulk)"));
        }
    }
}
