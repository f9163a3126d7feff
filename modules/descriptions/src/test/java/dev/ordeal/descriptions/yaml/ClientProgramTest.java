package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests client programs of a few lines of shell, correct and wrong ones.
@Timeout(60)
@Tag("landing")
final class ClientProgramTest {
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofMillis(300);

    /// Responds to every line with this text, in which the shell replaces `$id`.
    private static String answering(String answer) {
        return """
        while read -r line; do
          id=${line#*:}; id=${id%%%%,*}
          %s
        done
        """
                .formatted(answer);
    }

    private static final String OK = "echo \"{\\\"id\\\":$id,\\\"type\\\":\\\"ok\\\"}\"";

    @TempDir private Path folder;
    private final List<ClientProgram> started = new ArrayList<>();

    private ClientProgram program(String script) {
        ClientProgram program =
                new ClientProgram(List.of("sh", "-c", script), folder, folder.resolve("log"));
        started.add(program);
        return program;
    }

    private ProgramClient client(String script) {
        return new ProgramClient(program(script), TemplateTest.placement(), 7, "order"::equals);
    }

    @AfterEach
    void close() {
        started.forEach(ClientProgram::close);
    }

    private static ObjectNode setup() {
        return new ObjectMapper().createObjectNode().put("id", 0).put("f", "setup");
    }

    @Test
    void operationsGoThereAsLinesOfJson() throws Exception {
        ProgramClient client = client(answering("echo \"$line\" >&2; " + OK));
        client.setUp(TemplateTest.placement());
        client.invoke(Operation.write("x", "5"), WAIT);
        client.invoke(Operation.cas("x", null, "6"), WAIT);
        client.invoke(Operation.read("x"), WAIT);
        assertThat(Files.readAllLines(folder.resolve("log")))
                .containsExactly(
                        "{\"id\":1,\"lane\":7,\"node\":\"10.0.0.2:8002\",\"name\":\"n2\",\"f\":\"setup\",\"nodes\":["
                                + told("n1", "proxy:8001", "proxy:31")
                                + ","
                                + told("n2", "10.0.0.2:8002", "10.0.0.2:7002")
                                + "]}",
                        "{\"id\":2,\"lane\":7,\"node\":\"10.0.0.2:8002\",\"name\":\"n2\",\"f\":\"write\",\"key\":\"x\",\"value\":\"5\"}",
                        "{\"id\":3,\"lane\":7,\"node\":\"10.0.0.2:8002\",\"name\":\"n2\",\"f\":\"cas\",\"key\":\"x\",\"value\":[null,\"6\"]}",
                        "{\"id\":4,\"lane\":7,\"node\":\"10.0.0.2:8002\",\"name\":\"n2\",\"f\":\"read\",\"key\":\"x\"}");
    }

    private static String told(String name, String client, String peer) {
        return "{'name':'%s','node':'%s','addresses':{'client':'%s','peer':'%s'}}"
                .formatted(name, client, client, peer)
                .replace('\'', '"');
    }

    @Test
    void objectsAndTheAnswersOfOwnOperationsKeepTheirTypes() throws Exception {
        assertThat(answered("\"type\":\"ok\",\"value\":{\"piece\":5}"))
                .isEqualTo(saw(Map.of("piece", 5)));
        ProgramClient shop =
                client(answering("echo '{\"id\":'$id',\"type\":\"ok\",\"value\":[5,true]}'"));
        assertThat(shop.invoke(new Operation("order", "x", "1"), WAIT))
                .isEqualTo(saw(List.of(5, true)));
    }

    private Completion answered(String json) throws Exception {
        return client(answering("echo '{\"id\":'$id'," + json + "}'"))
                .invoke(Operation.read("x"), WAIT);
    }

    @Test
    void theSetUpIsRepeatedOnlyAfterAnAnswerThatIsOne() {
        assertThatThrownBy(() ->
                        client(answering(OK.replace("ok", "fail"))).setUp(TemplateTest.placement()))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("answered setup with {\"id\":1,\"type\":\"fail\"}");
        assertThatThrownBy(() ->
                        client(answering(OK.replace("ok", "done"))).setUp(TemplateTest.placement()))
                .isInstanceOf(ClusterException.class)
                .hasMessageEndingWith("its type must be ok, fail or info");
    }

    @Test
    void answersBecomeCompletions() throws Exception {
        assertThat(answered("\"type\":\"ok\",\"value\":\"5\"")).isEqualTo(saw("5"));
        assertThat(answered("\"type\":\"ok\",\"value\":5")).isEqualTo(saw("5"));
        assertThat(answered("\"type\":\"ok\",\"value\":null")).isEqualTo(saw(null));
        assertThat(answered("\"type\":\"ok\",\"value\":[1,\"2\"]"))
                .isEqualTo(saw(List.of("1", "2")));
        assertThat(answered("\"type\":\"ok\"")).isEqualTo(Completion.done(Completion.NO_VERSION));
        assertThat(answered("\"type\":\"ok\",\"value\":\"5\",\"version\":9"))
                .isEqualTo(Completion.saw("5", 9));
        assertThat(answered("\"type\":\"fail\",\"error\":\"no\""))
                .isEqualTo(new Completion.Failed("no"));
        assertThat(answered("\"type\":\"fail\",\"observed\":true"))
                .isEqualTo(new Completion.Refused(Completion.NO_VERSION));
        assertThat(answered("\"type\":\"info\",\"error\":\"late\""))
                .isEqualTo(new Completion.Unknown("late"));
        assertThat(answered("\"type\":\"fine\""))
                .isInstanceOfSatisfying(
                        Completion.Unknown.class,
                        unknown -> assertThat(unknown.why()).contains("none of ok, fail, info"));
    }

    private static Completion saw(@Nullable Object value) {
        return Completion.saw(value, Completion.NO_VERSION);
    }

    @Test
    void aProgramThatWasGivenNumbersAnswersNumbers() throws Exception {
        ProgramClient counter =
                client(answering("echo '{\"id\":'$id',\"type\":\"ok\",\"value\":5}'"));
        counter.invoke(new Operation(Operation.INCREMENT, "x", 1L), WAIT);
        assertThat(counter.invoke(Operation.read("x"), WAIT)).isEqualTo(saw(5L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "echo hello; cat >/dev/null                   | printed \"hello\", which is not a valid answer: it must print one JSON object per line",
                "echo '[1]'; cat >/dev/null                   | printed \"[1]\", which is not a valid answer",
                "echo 'no module named x' >&2; exit 3         | ended with exit code 3 before it answered: no module named x (",
                "exec nothing-like-this                       | ended with exit code 127 before it answered: ",
                "cat >/dev/null                               | did not answer {\"id\":1,\"f\":\"setup\"} within 0 s",
            })
    void aProgramThatDoesNotUnderstandEndsTheRunInASentence(String script, String said) {
        ClientProgram program = program(script);
        assertThatThrownBy(() -> program.setUp(setup(), SHORT.multipliedBy(3)))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining(said);
    }

    @Test
    void aWrongFirstLineEndsTheRunLongBeforeTheTimeForTheSetUpIsOver() {
        ClientProgram program = program("echo hello; cat > /dev/null");
        assertThatThrownBy(() -> program.setUp(setup(), Duration.ofHours(1)))
                .hasMessageContaining("printed \"hello\", which is not a valid answer");
    }

    @Test
    void whatItSaysBesideItsAnswersIsPassedOverAndKept() throws Exception {
        ProgramClient client =
                client(answering("echo debug; echo '{\"id\":99,\"type\":\"ok\"}'; " + OK));
        assertThat(client.invoke(Operation.read("x"), WAIT)).isInstanceOf(Completion.Ok.class);
        assertThat(folder.resolve("log")).content().contains("ordeal: this is no answer: debug");
    }

    @Test
    void whatItDoesNotAnswerInTimeIsUnknown() throws Exception {
        assertThat(client("cat > /dev/null").invoke(Operation.read("x"), SHORT))
                .isEqualTo(new Completion.Unknown("no answer within 300 ms"));
    }

    @Test
    void whatWasOpenWhenItEndedIsUnknownAndItIsStartedAnew() throws Exception {
        ProgramClient client =
                client(
                        "read -r line; [ -e was-here ] || { : > was-here; exit 1; }; "
                                + "id=${line#*:}; id=${id%%,*}; "
                                + OK
                                + "; cat >/dev/null");
        assertThat(client.invoke(Operation.write("x", "1"), WAIT))
                .isEqualTo(new Completion.Unknown("the client program ended"));
        long deadline = System.nanoTime() + WAIT.toNanos();
        Completion completion = client.invoke(Operation.read("x"), WAIT);
        while (completion instanceof Completion.Unknown && System.nanoTime() < deadline) {
            completion = client.invoke(Operation.read("x"), WAIT);
        }
        assertThat(completion).isInstanceOf(Completion.Ok.class);
    }

    @Test
    void aProgramThatEndsAgainAndAgainEndsTheRun() {
        ProgramClient client = client("read -r line; echo 'no route' >&2; exit 3");
        long deadline = System.nanoTime() + WAIT.toNanos();
        assertThatThrownBy(
                        () -> {
                            while (System.nanoTime() < deadline) {
                                assertThat(client.invoke(Operation.read("x"), WAIT))
                                        .isInstanceOf(Completion.Unknown.class);
                            }
                        })
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("ended 3 times, most recently with exit code 3: no route; ");
    }

    @Test
    void nothingOfItIsLeft() throws Exception {
        ClientProgram program =
                program(
                        "sleep 1000 & echo $$ $! >&2; "
                                + answering(OK)
                                + "; while :; do sleep 1; done");
        program.setUp(setup(), WAIT);
        List<Long> pids =
                Arrays.stream(Files.readString(folder.resolve("log")).strip().split(" "))
                        .map(Long::valueOf)
                        .toList();
        assertThat(pids).hasSize(2).allMatch(ClientProgramTest::runs);
        program.close();
        // The signal is sent; the kernel may take a moment.
        long deadline = System.nanoTime() + WAIT.toNanos();
        while (pids.stream().anyMatch(ClientProgramTest::runs) && System.nanoTime() < deadline) {
            Thread.onSpinWait();
        }
        assertThat(pids).noneMatch(ClientProgramTest::runs);
    }

    private static boolean runs(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
        } catch (IOException e) {
            return false;
        }
    }
}
