package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Habits of Jepsen's files. Event lines mean the same in EDN and in JSON.
final class EventLinesTest {
    private static final String KV = "linearizable kv";

    @TempDir private Path directory;

    private List<History> readBoth(String json, String check, String... answers)
            throws IOException {
        String edn = json.replaceAll("\"(\\w+)\":", ":$1 ");
        return List.of(
                Recorded.read(directory, json, check, answers),
                Recorded.read(directory, edn, check, answers));
    }

    @Test
    void theTypeDecidesWhateverTheErrorSays() throws IOException {
        String lines =
                """
                {"process":0,"type":"invoke","f":"put","value":1,"node":3}
                {"process":0,"type":"ok","f":"put","value":1,"error":"timeout"}
                {"type":"info","phase":"calm"}
                {"process":1,"type":"invoke","f":"get"}
                {"process":1,"type":"info","f":"get","error":"key not found"}
                {"process":2,"type":"invoke","f":"get"}
                {"process":2,"type":"ok","f":"get","value":1,"error":"key not found"}
                """;
        for (History history : readBoth(lines, KV)) {
            assertThat(history.operations())
                    .extracting(Operation::outcome)
                    .containsExactly(Outcome.OK, Outcome.UNKNOWN, Outcome.OK);
            assertThat(Recorded.judge(history, KV).verdict().label()).isEqualTo("valid");
            assertThat(history.node(0)).isEqualTo("3");
            assertThat(history.notes().toString())
                    .contains(
                            "an error; the first is in line 2", "left out; the first is in line 3");
        }
        assertThat(readBoth(lines, KV, "put.error=timeout:unknown"))
                .allMatch(history -> history.outcome(0) == Outcome.UNKNOWN);
    }

    @Test
    void observedMayBeAFieldLikeAnyOther() throws IOException {
        String lines =
                """
                {"process":0,"type":"invoke","f":"add","value":3}
                {"process":0,"type":"ok","f":"add","value":3,"observed":4}
                """;
        String check = "linearizable counter";

        assertThat(readBoth(lines, check))
                .allMatch(
                        history -> history.notes().contains("fields that were not used: observed"));
        assertThat(readBoth(lines, check, "add.observed=value,add=new"))
                .allMatch(history -> history.operation(0).result().equals(new Result.Value(4L)));
    }

    @Test
    void aReturnMayBeWrittenLateUnlessItsCallWasToo() throws IOException {
        String first = "{:process 1 :type :invoke :f :get :time 10000000}\n";
        String second = "{:process 2 :type :invoke :f :get :time 20000000}\n";
        String firstReturn = "{:process 1 :type :ok :f :get :time 90000000}\n";
        String secondReturn = "{:process 2 :type :ok :f :get :time 30000000}\n";

        assertThat(
                        Recorded.read(directory, first + second + firstReturn + secondReturn, KV)
                                .returnedNanos(1))
                .isEqualTo(90_000_000);
        assertThatThrownBy(() ->
                        Recorded.read(directory, first + firstReturn + second + secondReturn, KV))
                .hasMessageContaining("--sort");
    }

    @Test
    void jepsensVerdictIsNoHistory() throws IOException {
        Path results =
                Files.writeString(
                        directory.resolve("results.edn"),
                        "{:valid? false, :op {:process 1, :type :ok, :f :read}}");

        assertThat(Histories.recognized(results)).isEmpty();
    }
}
