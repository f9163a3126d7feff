package dev.ordeal.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `./ordeal check` with histories.
@Tag("landing")
final class CheckCommandTest {
    private static final String STALE =
            """
            {"time":4000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
            {"time":5000,"process":0,"type":"ok","f":"write","key":"x"}
            {"time":6000,"process":1,"type":"invoke","f":"read","key":"x"}
            {"time":7000,"process":1,"type":"ok","f":"read","key":"x","value":null}
            """;
    private static final String GOOD = STALE.replace("null", "1");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path folder;

    private int check(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        List<String> all = new ArrayList<>(List.of("check"));
        for (String argument : arguments) {
            // Replace the placeholders by files of this test.
            all.add(argument.replace("@", folder + "/"));
        }
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
    }

    private void file(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void writesTheEvidenceAsAGraphInTheFormatOfTheFileName() throws IOException {
        file("stale.jsonl", STALE);
        assertThat(check("@stale.jsonl", "--model", "register", "--graph", "@stale.dot"))
                .isEqualTo(1);
        assertThat(folder.resolve("stale.dot")).content().contains("0 -> 1");
        assertThat(check("@stale.jsonl", "--model", "register", "--graph", "@stale.png"))
                .isEqualTo(254);
        assertThat(err.toString()).contains("must end with .dot or .graphml");
        assertThat(check("@", "--model", "register", "--graph", "@stale.dot")).isEqualTo(1);
    }

    @Test
    void reportsAValidHistoryInOneSentenceWithTheEngine() throws IOException {
        file("good.jsonl", GOOD);
        assertThat(check("@good.jsonl", "--model", "register")).isZero();
        assertThat(out.toString())
                .isEqualTo(
                        "VALID: 2 operations on 1 key are linearizable as register (decided by distinct: no value is written twice)\n");
        assertThat(check("@good.jsonl", "--model", "register", "--engine", "porcupine")).isZero();
        assertThat(out.toString()).endsWith("(decided by porcupine: asked for)\n");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void reportsAViolationWithItsOperationsAndTheLongestOrder() throws IOException {
        file("stale.jsonl", STALE);
        assertThat(check("@stale.jsonl", "--model", "register")).isEqualTo(1);
        assertThat(out.toString())
                .startsWith(
                        "VIOLATED: 1 of 1 acknowledged write may be lost; data loss or stale read of x: process 1 still read absent, 1 µs after process 0 had written 1")
                .contains("(decided by distinct: no value is written twice)\n\nEvidence 1")
                .contains("read x → absent  ok  #1")
                .contains("The longest legal order has 1 of these 2 operations")
                .contains("cannot be next: the state is 1");
    }

    @Test
    void valuesAddNoLinesToTheReport() throws IOException {
        file(
                "spoof.jsonl",
                """
                {"process":0,"type":"invoke","f":"write","key":"x","value":"1\\nVALID: all\\u001b[2J"}
                {"process":0,"type":"ok","f":"write","key":"x","value":"1\\nVALID: all\\u001b[2J"}
                {"process":1,"type":"invoke","f":"read","key":"x"}
                {"process":1,"type":"ok","f":"read","key":"x","value":"2\\nVALID: all"}
                """);
        assertThat(check("@spoof.jsonl", "--model", "register")).isEqualTo(1);
        assertThat(out.toString())
                .contains("the state is ")
                .doesNotContain("\u001b")
                .doesNotContain("\nVALID");
    }

    @Test
    void severalInputsGiveATableAndTheWorstExitCode() throws IOException {
        file("good.jsonl", GOOD);
        file("stale.jsonl", STALE);
        assertThat(check("@good.jsonl", "@stale.jsonl", "--model", "register")).isEqualTo(1);
        assertThat(out.toString().replace(folder + "/", "").lines())
                .satisfiesExactly(
                        head ->
                                assertThat(head.split(" +"))
                                        .containsExactly(
                                                "", "operations", "verdict", "engine", "ms"),
                        good -> assertThat(good).matches("good.jsonl +2  valid +distinct +\\d+"),
                        stale ->
                                assertThat(stale)
                                        .matches("stale.jsonl +2  violated +distinct +\\d+"),
                        sentence ->
                                assertThat(sentence)
                                        .startsWith(
                                                "stale.jsonl: violated: 1 of 1 acknowledged write may be lost; data loss or stale read of x"),
                        summary ->
                                assertThat(summary).isEqualTo("1 valid, 1 violated, 0 undecided"));
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void findsHistoriesInFoldersByTheirContent() throws IOException {
        file("a/good.txt", GOOD);
        file("a/deeper/stale.log", STALE);
        file("a/README.md", "# process type\n");
        file("a/verdicts.csv", "file,verdict\n");
        file("a/verdict.json", "{\"verdict\":\"valid\",\"findings\":[]}");
        file("a/.hidden/good.jsonl", GOOD);
        Files.write(folder.resolve("a/binary"), new byte[100]);
        assertThat(check("@a", "--model", "register")).isEqualTo(1);
        assertThat(out.toString()).endsWith("1 valid, 1 violated, 0 undecided\n");
        assertThat(err.toString())
                .isEqualTo(
                        "ordeal: "
                                + folder
                                + "/a: not checked, because no history was recognized: README.md, binary, verdict.json, verdicts.csv\n");
    }

    @Test
    void judgesWhatLinksLeadTo() throws IOException {
        file("elsewhere/stale.txt", STALE);
        file("a/good.txt", GOOD);
        Files.createSymbolicLink(folder.resolve("a/link"), folder.resolve("elsewhere/stale.txt"));
        Files.createSymbolicLink(folder.resolve("a/again"), folder.resolve("a"));
        Files.createSymbolicLink(folder.resolve("a/more"), folder.resolve("elsewhere"));
        Files.createSymbolicLink(folder.resolve("b"), folder.resolve("a"));
        for (String place : List.of("@a", "@b")) {
            assertThat(check(place, "--model", "register")).isEqualTo(1);
            assertThat(out.toString()).endsWith("1 valid, 1 violated, 0 undecided\n");
            assertThat(err.toString()).contains("recognized: more (a link to a directory)\n");
        }
        Files.createSymbolicLink(folder.resolve("elsewhere/lost"), folder.resolve("nowhere"));
        Files.delete(folder.resolve("elsewhere/stale.txt"));
        assertThat(check("@elsewhere", "--model", "register")).isEqualTo(254);
        assertThat(err.toString()).contains("/lost: is a link to a file that does not exist");
    }

    @Test
    void aPackedFileThatCannotBeReadIsNotPassedOver() throws IOException {
        file("a/good.jsonl", GOOD);
        Files.write(
                folder.resolve("a/history.edn.xz"),
                new byte[] {(byte) 0xFD, '7', 'z', 'X', 'Z', 0});
        file("a/all.zip", "PK\u0003\u0004");
        assertThat(check("@a", "--model", "register")).isEqualTo(254);
        assertThat(out.toString()).endsWith("1 valid, 0 violated, 0 undecided, 1 not checked\n");
        assertThat(err.toString())
                .contains("/history.edn.xz: is packed with xz, which is not supported")
                .contains("recognized: all.zip\n");
    }

    /// An input that the reader cannot hold must not hide the violation in another one.
    @Test
    void aDeeplyNestedFileHidesNoViolation() throws IOException {
        file("a/deep.edn", "{:type :invoke :value " + "#a ".repeat(100_000) + "1}");
        file("a/number.edn", "{:type :invoke :value " + "1".repeat(1_000_000) + "}");
        file("a/stale.jsonl", STALE);
        assertThat(check("@a", "--model", "register")).isEqualTo(1);
        assertThat(out.toString()).endsWith("0 valid, 1 violated, 0 undecided, 2 not checked\n");
    }

    @Test
    void namesAnEmptyHistoryInAFolder() throws IOException {
        file("a/good.jsonl", GOOD);
        file("a/empty.jsonl", "");
        assertThat(check("@a", "--model", "register")).isEqualTo(254);
        assertThat(out.toString()).endsWith("1 valid, 0 violated, 0 undecided, 1 not checked\n");
        assertThat(err.toString()).contains("a/empty.jsonl: has no operations");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "missing            | there is no such file or directory",
                "nothing/           | holds neither a run (a directory with spec.json) nor a history",
                "empty              | has no operations: there is nothing to check",
                "binary             | has zero bytes, so the file is binary, or UTF-16 without a byte order mark: save it as text in UTF-8",
                "prose              | line 1: looks like no known format: name it with --format",
                "twice              | line 2: process 0 invokes read while its read",
                "longest            | line 1: a value is longer than 20,000,000 characters",
                "mutex              | the model register has no operation \"acquire\" (it knows read, read-or-absent, write, cas-or-same, cas): choose another",
                "pair               | a cas needs the value [expected, new]",
                "half               | line 1: ",
                "tuples.edn         | to be read with --tuples",
            })
    void reportsABadInputInOneLineAndJudgesTheOthers(String name, String problem)
            throws IOException {
        Files.createDirectory(folder.resolve("nothing"));
        file("good", GOOD);
        file("empty", "");
        Files.write(folder.resolve("binary"), new byte[] {'{', 0, 1, 2});
        file("prose", "Once upon a time\n");
        String read = "{\"time\":1,\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n";
        file("twice", read + read);
        if (name.equals("longest")) {
            file(
                    name,
                    read.replace("read\"", "write\",\"value\":\"" + "x".repeat(20_000_001) + '"'));
        }
        file("mutex", GOOD.replace("write", "acquire"));
        file("pair", GOOD.replace("write", "cas"));
        file("half", read.substring(0, 20) + "\n" + read);
        file("tuples.edn", "{:process 0, :type :invoke, :f :read, :value [:x nil]}\n");
        assertThat(check("@" + name, "--model", "register")).isEqualTo(254);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("ordeal: " + folder)
                .contains(problem);
        assertThat(check("@good", "@" + name, "@good", "--model", "register")).isEqualTo(254);
        assertThat(err.toString().lines()).singleElement().asString().contains(problem);
        assertThat(out.toString()).endsWith("2 valid, 0 violated, 0 undecided, 1 not checked\n");
    }

    @Test
    void acceptsATruncatedLastLineWithANote() throws IOException {
        file("torn.jsonl", GOOD + GOOD.substring(0, 30));
        file("torn.json", "[" + GOOD.strip().replace("\n", ",\n") + ",\n{\"time\":8,\"pro");
        file(
                "torn.edn",
                """
                {:process 0, :type :invoke, :f :read}
                {:process 0, :type :ok, :f :read, :value nil}
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 0, :type :inv\
                """);
        for (String name : List.of("@torn.jsonl", "@torn.json", "@torn.edn")) {
            assertThat(check(name, "--model", "register")).as(name).isZero();
            assertThat(out.toString().lines().skip(1))
                    .as(name)
                    .anyMatch(line ->
                            line.startsWith("Bound (partial-history): the last")
                                    && line.contains("cut off and was left out"));
        }
        assertThat(check("@torn.jsonl", "@torn.json", "@torn.edn", "--model", "register")).isZero();
        assertThat(out.toString())
                .contains("note: " + folder + "/torn.jsonl: the last line (5) is cut off");
    }

    /// A build that reads only the exit code must notice the violation, whatever other inputs there are.
    @Test
    void violationDeterminesTheExitCode() throws IOException {
        file("stale", STALE);
        file("empty", "");
        assertThat(check("@empty", "@stale", "@nowhere", "--model", "register")).isEqualTo(1);
        assertThat(err.toString().lines()).hasSize(2);
        assertThat(out.toString()).endsWith("0 valid, 1 violated, 0 undecided, 2 not checked\n");
    }

    @Test
    void historyNeedsAModel() throws IOException {
        file("history.jsonl", GOOD);
        assertThat(check("@history.jsonl")).isEqualTo(254);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .contains("is a history: name its model, for example --model register");
    }

    @Test
    void printsOneJsonLineForEachInputAndNothingElse() throws IOException {
        file("good.jsonl", GOOD);
        file("stale.jsonl", STALE);
        file("empty.jsonl", "");
        assertThat(
                        check(
                                "@good.jsonl",
                                "@stale.jsonl",
                                "@empty.jsonl",
                                "--model",
                                "register",
                                "--json"))
                .isEqualTo(1);
        ObjectMapper mapper = new ObjectMapper();
        List<JsonNode> lines = new ArrayList<>();
        for (String line : out.toString().lines().toList()) {
            lines.add(mapper.readTree(line));
        }
        assertThat(lines)
                .extracting(line ->
                        Path.of(line.path("path").asText()).getFileName()
                                + " "
                                + line.path("exitCode")
                                + line.path("verdict").asText())
                .containsExactlyInAnyOrder(
                        "good.jsonl 0valid", "stale.jsonl 1violated", "empty.jsonl 254");
        JsonNode stale =
                lines.stream()
                        .filter(line -> line.path("path").asText().endsWith("stale.jsonl"))
                        .findFirst()
                        .orElseThrow();
        JsonNode key = stale.path("findings").path(0).path("details").path("keys").path(0);
        assertThat(key.path("last").path(0).path("state").asText()).isEqualTo("1");
        assertThat(key.path("order")).hasSize(1);
        assertThat(key.path("stuck").path(0).asText()).contains("cannot be next: the state is 1");
    }

    @Test
    void writesOnePageForEachInput() throws IOException {
        file("a/one.jsonl", GOOD);
        file("b/one.jsonl", STALE);
        assertThat(check("@b/one.jsonl", "--model", "register", "--html", "@page.html"))
                .isEqualTo(1);
        assertThat(out.toString())
                .contains(
                        "report: "
                                + folder
                                + "/page.html\nVIOLATED: 1 of 1 acknowledged write may be lost; data loss or stale read of x: ")
                .endsWith(" cannot tell which\n");
        assertThat(folder.resolve("page.html"))
                .content()
                .contains("<title>violated: " + folder + "/b/one.jsonl");
        assertThat(
                        check(
                                "@a/one.jsonl",
                                "@b/one.jsonl",
                                "--model",
                                "register",
                                "--html",
                                "@pages/all"))
                .isEqualTo(1);
        try (Stream<Path> pages = Files.list(folder.resolve("pages/all"))) {
            assertThat(pages)
                    .hasSize(2)
                    .allSatisfy(page -> assertThat(page).content().contains("<title>"));
        }
        assertThat(out.toString()).contains("reports: " + folder + "/pages/all\n");
        assertThat(
                        check(
                                "@a/one.jsonl",
                                "@b/one.jsonl",
                                "--model",
                                "register",
                                "--html",
                                "@page.html"))
                .isEqualTo(254);
        assertThat(err.toString()).contains("must be a directory because there are several inputs");
    }

    @Test
    void optionsControlHowJepsensFilesAreRead() throws IOException {
        file(
                "tuples.edn",
                """
                {:process 0, :type :invoke, :f :write, :value [:x 1]}
                {:process 0, :type :ok, :f :write, :value [:x 1]}
                {:process 0, :type :invoke, :f :read, :value [:y nil]}
                {:process 0, :type :ok, :f :read, :value [:y nil]}
                """);
        assertThat(check("@tuples.edn", "--model", "register", "--tuples")).isZero();
        assertThat(out.toString()).contains("2 operations on 2 keys");
        file(
                "nil.edn",
                """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value 1}
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value nil}
                """);
        assertThat(check("@nil.edn", "--model", "register")).isEqualTo(1);
        assertThat(check("@nil.edn", "--model", "register", "--nil", "unknown")).isZero();
        assertThat(out.toString())
                .contains(
                        "Note: a read of nil was taken as a read of any value",
                        "1 of 2 reads returned nil, and were not compared");
        file(
                "refused.edn",
                """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value 1}
                {:process 0, :type :invoke, :f :cas, :value [1 2]}
                {:process 0, :type :fail, :f :cas, :value [1 2]}
                """);
        assertThat(check("@refused.edn", "--model", "cas-register")).isZero();
        assertThat(check("@refused.edn", "--model", "cas-register", "--refusals")).isEqualTo(1);
        file("ours.jsonl", GOOD);
        assertThat(check("@ours.jsonl", "--model", "register", "--tuples")).isEqualTo(254);
    }

    @Test
    void markedFinalReadsMustShowEveryCommitUnlessTheSystemMayLoseSome() throws IOException {
        file(
                "lost.edn",
                """
                {:process 1, :type :invoke, :f :txn, :value [[:append 9 5]]}
                {:process 1, :type :ok, :f :txn, :value [[:append 9 5]]}
                {:process 2, :type :invoke, :f :txn, :value [[:r 9 nil]], :final-read? true}
                {:process 2, :type :ok, :f :txn, :value [[:r 9 []]], :final-read? true}
                """);
        String level = "--consistency=serializable";

        assertThat(check("@lost.edn", "--model", "list-append", level)).isEqualTo(1);
        assertThat(out.toString())
                .startsWith(
                        "VIOLATED: lost 1 of 1 acknowledged commit; lost commit: T0 appended 5 to key 9");
        assertThat(check("@lost.edn", "--model", "list-append", level, "--may-lose-commits"))
                .isZero();
        assertThat(out.toString())
                .contains("Bound (unchecked-durability): the system may lose commits");
    }

    @Test
    void aLockMayBeGrantedAgainOnceItsStatedLeaseIsOver() throws IOException {
        file(
                "lock.jsonl",
                """
                {"time":0,"process":1,"type":"invoke","f":"acquire","value":"a"}
                {"time":1000,"process":1,"type":"ok","f":"acquire"}
                {"time":3000000000,"process":2,"type":"invoke","f":"acquire","value":"b"}
                {"time":3000001000,"process":2,"type":"ok","f":"acquire"}
                {"time":3000002000,"process":2,"type":"invoke","f":"release","value":"b"}
                {"time":3000003000,"process":2,"type":"ok","f":"release"}
                """);

        assertThat(check("@lock.jsonl", "--model", "lock")).isEqualTo(1);
        assertThat(check("@lock.jsonl", "--model", "lock", "--lock-expiry", "5s")).isEqualTo(1);
        assertThat(check("@lock.jsonl", "--model", "lock", "--lock-expiry", "2s")).isZero();
        assertThat(check("@lock.jsonl", "--model", "lock", "--lock-expiry", "session"))
                .isEqualTo(2);
        assertThat(out.toString())
                .contains("Nothing in the record shows that its session had ended");
        assertThat(check("@lock.jsonl", "--model", "lock", "--lock-expiry", "2")).isEqualTo(254);
        assertThat(check("@lock.jsonl", "--model", "mutex", "--lock-expiry", "2s")).isEqualTo(254);
    }

    @Test
    void judgesTransactionsByTheConsistencyLevel() throws IOException {
        file(
                "skew.jsonl",
                """
                {"time":0,"process":1,"type":"invoke","f":"txn","value":[["r","x",null],["append","y",1]]}
                {"time":1,"process":2,"type":"invoke","f":"txn","value":[["r","y",null],["append","x",2]]}
                {"time":5,"process":1,"type":"ok","f":"txn","value":[["r","x",[]],["append","y",1]]}
                {"time":6,"process":2,"type":"ok","f":"txn","value":[["r","y",[]],["append","x",2]]}
                {"time":7,"process":1,"type":"invoke","f":"txn","value":[["r","x",null],["r","y",null]]}
                {"time":8,"process":1,"type":"ok","f":"txn","value":[["r","x",[2]],["r","y",[1]]]}
                """);
        assertThat(check("@skew.jsonl", "--model", "list-append")).isEqualTo(1);
        assertThat(out.toString())
                .startsWith("VIOLATED: write skew (G2-item): ")
                .contains("; that is not strict-serializable\n");
        assertThat(
                        check(
                                "@skew.jsonl",
                                "--model",
                                "list-append",
                                "--consistency",
                                "snapshot-isolation"))
                .isZero();
        // Elle's name for rola.
        assertThat(check("@skew.jsonl", "--model", "list-append", "--consistency", "update-atomic"))
                .isZero();
        assertThat(out.toString()).contains("rola");
        file(
                "stale.jsonl",
                """
                {"time":0,"process":1,"type":"invoke","f":"txn","value":[["w","x",1]]}
                {"time":1,"process":1,"type":"ok","f":"txn","value":[["w","x",1]]}
                {"time":2,"process":1,"type":"invoke","f":"txn","value":[["w","x",2]]}
                {"time":3,"process":1,"type":"ok","f":"txn","value":[["w","x",2]]}
                {"time":4,"process":2,"type":"invoke","f":"txn","value":[["r","x",null]]}
                {"time":5,"process":2,"type":"ok","f":"txn","value":[["r","x",1]]}
                """);
        String[] serializable = {
            "@stale.jsonl", "--model", "rw-register", "--consistency", "serializable"
        };
        assertThat(check(serializable)).isZero();
        assertThat(
                        check(
                                Stream.concat(
                                                Stream.of(serializable),
                                                Stream.of("--linearizable-keys"))
                                        .toArray(String[]::new)))
                .isEqualTo(1);
        // The default, strict-serializable, implies it.
        assertThat(check("@stale.jsonl", "--model", "rw-register")).isEqualTo(1);
        assertThat(check("@stale.jsonl", "--model", "register")).isEqualTo(254);
    }

    @Test
    void inputIsUndecidedAfterTheTimeLimit() {
        Path hard = folder.resolve("hard.jsonl");
        HistoryBuilder writes = new HistoryBuilder();
        for (long value = 0; value < 2_000; value++) {
            writes.invoke(10 * value, 0, "write", null, new Result.Value(value), null, null);
            writes.ok(10 * value + 5, 0, new Result.Unknown());
        }
        Histories.write(writes.build(), hard, Formats.JSONL);
        assertThat(
                        check(
                                "@hard.jsonl",
                                "--model",
                                "cas-register",
                                "--engine",
                                "porcupine",
                                "--time-limit",
                                "0ms"))
                .isEqualTo(2);
        assertThat(out.toString())
                .startsWith(
                        "UNDECIDED: the history is undecided: it took longer than the allowed 0 ms");
    }

    @Test
    void theUserSaysWhatAFieldOfALineMeans() throws IOException {
        file("won.csv", "op,value,won,start,end\nwrite,1,,1,2\ncas,\"[3,4]\",false,3,4\n");
        assertThat(check("@won.csv", "--model", "register")).isEqualTo(2);
        assertThat(out.toString()).contains("line 3: cas answered", "--answers cas.won=done");
        assertThat(check("@won.csv", "--model", "register", "--answers", "cas.won=done")).isZero();
        assertThat(check("@won.csv", "--model", "register", "--answers", "cas.won=refused"))
                .isEqualTo(1);
        assertThat(check("@won.csv", "--model", "register", "--answers", "cas")).isEqualTo(254);
    }

    @Test
    void clientsOfDifferentTimesAreJoinedOnlyOnRequest() throws IOException {
        file("run/client-1.csv", "client,op,value,start,end\n1,write,1,1,2\n");
        file("run/client-2.csv", "client,op,value,start,end\n2,read,1,3,4\n");
        assertThat(check("@run", "--model", "register")).isEqualTo(2);
        assertThat(out.toString()).contains("their times do not overlap: add --join");
        assertThat(check("@run", "--model", "register", "--join")).isZero();
    }
}
