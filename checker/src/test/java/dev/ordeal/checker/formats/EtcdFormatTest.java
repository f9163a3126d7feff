package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.answers.UnreadField;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.model.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Histories in the form of etcd's `operations.json`, and what the model `etcd` says about them.
@Tag("landing")
class EtcdFormatTest {
    @TempDir Path folder;
    private int time;

    private String operation(int client, String input, String output) {
        time += 10;
        return """
        {"ClientId":%s,"Input":{%s},"Call":%s,
         "Output":{%s,"member-id":"8e9e","Persisted":false,"PersistedRevision":0},"Return":%s}
        """
                .formatted(client, input, time, output, time + 5);
    }

    private String put(int client, String key, String value, String output) {
        return operation(
                client,
                "\"Type\":\"txn\",\"LeaseGrant\":null,\"Txn\":{\"Conditions\":null,\"OperationsOnSuccess\":[{\"Type\":\"put-operation\",\"Put\":{\"Key\":\"%s\",\"Value\":{\"Value\":\"%s\"},\"LeaseID\":0}}],\"OperationsOnFailure\":null}"
                        .formatted(key, value),
                output);
    }

    private String put(int client, String key, String value, int revision) {
        return put(
                client,
                key,
                value,
                "\"Txn\":{\"Failure\":false,\"Results\":[{\"KVs\":null,\"Count\":0,\"Deleted\":0}]},\"Revision\":%s,\"Error\":\"\""
                        .formatted(revision));
    }

    private String range(String options, String pairs, int revision) {
        return operation(
                9,
                "\"Type\":\"range\",\"LeaseGrant\":null,\"Range\":{%s}".formatted(options),
                "\"Range\":{\"KVs\":[%s],\"Count\":%s},\"ClientError\":\"\",\"Revision\":%s,\"Error\":\"\""
                        .formatted(
                                pairs,
                                pairs.isEmpty() ? 0 : pairs.split("\"Key\"", -1).length - 1,
                                revision));
    }

    private static String pair(String key, String value, int revision, int version) {
        return "{\"Key\":\"%s\",\"Value\":{%s},\"ModRevision\":%s,\"Version\":%s}"
                .formatted(
                        key,
                        value.isEmpty() ? "" : "\"Value\":\"" + value + "\"",
                        revision,
                        version);
    }

    private String compact(int asked, String error) {
        return operation(
                1,
                "\"Type\":\"compact\",\"LeaseGrant\":null,\"Compact\":{\"Revision\":%s}"
                        .formatted(asked),
                "\"Compact\":%s,\"ClientError\":\"%s\",\"Revision\":-1,\"Error\":\"\""
                        .formatted(error.isEmpty() ? "{}" : "null", error));
    }

    private void judged(boolean linearizable, String... operations) throws IOException {
        Path file =
                Files.writeString(folder.resolve("operations.json"), String.join("", operations));
        assertThat(Histories.sniff(file)).isEqualTo(Formats.ETCD);
        judged(linearizable, Histories.read(file));
    }

    private static void judged(boolean linearizable, History history) {
        assertThat(
                        Linearizability.check(
                                        history,
                                        Models.named("etcd").orElseThrow(),
                                        Bounds.defaults())
                                .getFirst()
                                .decision())
                .isInstanceOf(
                        linearizable
                                ? Decision.Linearizable.class
                                : Decision.NotLinearizable.class);
    }

    @Test
    void valuesThatAreDigitsHaveNothingToDoWithRevisionsAndCounts() throws IOException {
        String writes = put(1, "b", "1", 2) + put(1, "c", "2", 3);
        String all = "\"Start\":\"a\",\"End\":\"z\"";
        judged(true, writes, range(all, pair("b", "1", 2, 1) + "," + pair("c", "2", 3, 1), 3));
        judged(false, writes, range(all, pair("b", "1", 2, 1) + "," + pair("c", "2", 2, 1), 3));
    }

    @Test
    void aFieldThatTheModelDoesNotReadIsNamed() throws IOException {
        String first = put(1, "k", "a", 2);
        String second = put(1, "k", "b", 3).replace("\"LeaseID\":0", "\"IgnoreValue\":true");
        Path file = Files.writeString(folder.resolve("operations.json"), first + second);
        String path = "Input.Txn.OperationsOnSuccess.Put.IgnoreValue";
        Import ignoring = Import.USUAL.withFields(List.of(path + "=ignored"));

        assertThat(Histories.read(file).doubts().unread())
                .extracting(UnreadField::path)
                .containsExactly(path);
        assertThat(Histories.read(file, Formats.ETCD, ignoring).doubts().unread()).isEmpty();
    }

    @Test
    void theFilesOfAReportThatWereNotReadAreNamed() throws IOException {
        for (String file :
                List.of(
                        "client-1/operations.json",
                        "client-1/watch.json",
                        "client-2/watch.json",
                        "server-0/member/wal/0.wal")) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(
                    folder.resolve(file),
                    file.endsWith("operations.json") ? put(1, "k", "a", 2) : "{}");
        }
        assertThat(Histories.read(folder).notes())
                .anySatisfy(note ->
                        assertThat(note)
                                .contains("client-1/watch.json and 1 more", "server-0/member")
                                .doesNotContain("operations.json"));
    }

    @Test
    void aReadOfAnOlderRevisionShowsWhatTheStoreHeldThen() throws IOException {
        String one = put(1, "k", "a", 2);
        String two = put(1, "k", "b", 3);
        String older = "\"Start\":\"k\",\"End\":\"\",\"Revision\":2";
        judged(true, one, two, range(older, pair("k", "a", 2, 1), 3));
        judged(false, one, two, range(older, pair("k", "b", 2, 1), 3));
        judged(false, one, two, range(older, "", 3));
        // The store's revision is judged where the read was made.
        judged(false, one, two, range(older, pair("k", "a", 2, 1), 4));
    }

    @Test
    void revisionsOfNoMomentAreIgnoredAndRefusedCompactionsChangeNothing() throws IOException {
        String one = put(1, "k", "a", 2);
        String defragment =
                operation(
                        2,
                        "\"Type\":\"defragment\",\"LeaseGrant\":null,\"Defragment\":{}",
                        "\"Defragment\":{},\"Revision\":-1,\"Error\":\"\"");
        String future = "mvcc: required revision is a future revision";
        String gone = "mvcc: required revision has been compacted";
        String now = range("\"Start\":\"k\",\"End\":\"\",\"Revision\":0", pair("k", "a", 2, 1), 2);
        judged(true, one, defragment, compact(99, future), compact(2, ""), compact(1, gone), now);
        judged(false, one, compact(2, future));
        judged(false, one, compact(2, gone));
        judged(false, one, compact(99, ""));
    }

    @Test
    void keysWithoutValuesAndVersionsAreJudged() throws IOException {
        String one = put(1, "k", "a", 2);
        String two = put(1, "k", "b", 3);
        String keys = "\"Start\":\"a\",\"End\":\"z\",\"KeysOnly\":true,\"Revision\":0";
        String all = "\"Start\":\"a\",\"End\":\"z\",\"KeysOnly\":false,\"Revision\":0";
        judged(true, one, two, range(keys, pair("k", "", 3, 2), 3));
        judged(false, one, two, range(all, pair("k", "", 3, 2), 3));
        judged(false, one, two, range(all, pair("k", "b", 3, 1), 3));
        judged(true, one, two, range(all, pair("k", "b", 3, 2), 3));
    }

    @Test
    void revisionsOrderWritesThatTimedOut() throws IOException {
        int writes = 14;
        String timedOut =
                IntStream.range(0, writes)
                        .mapToObj(i ->
                                put(i, "k" + i, "v" + i, "\"Error\":\"context deadline exceeded\""))
                        .collect(Collectors.joining());
        // Each read shows one of them, in an order that the calls do not tell.
        String reads =
                IntStream.range(0, writes)
                        .mapToObj(i ->
                                range(
                                        "\"Start\":\"k%s\",\"End\":\"\"".formatted(i),
                                        pair("k" + i, "v" + i, 2 + i * 5 % writes, 1),
                                        writes + 1))
                        .collect(Collectors.joining());
        judged(true, timedOut, reads);
        judged(false, timedOut, reads, range("\"Start\":\"k3\",\"End\":\"\"", "", writes + 1));
    }

    /// Half of the writes that time out happen, and many of them are replaced before anybody reads them.
    ///
    /// @param size the number of keys
    /// @param lost the number of an acknowledged write that is lost; none if it is too great
    private String[] report(int size, int lost) {
        SplittableRandom random = new SplittableRandom(28);
        int[][] keys = new int[size][3]; // value, revision, version
        int revision = 1;
        String[] operations = new String[600];
        for (int i = 0; i < operations.length; i++) {
            int key = random.nextInt(keys.length);
            boolean write = random.nextInt(3) > 0;
            boolean timesOut = random.nextInt(10) == 0;
            if (write && (!timesOut || random.nextBoolean())) {
                revision++;
                if (i < lost || timesOut) {
                    keys[key] = new int[] {i, revision, keys[key][2] + 1};
                }
            }
            String name = "k" + key;
            String seen =
                    keys[key][2] == 0
                            ? ""
                            : pair(name, "v" + keys[key][0], keys[key][1], keys[key][2]);
            operations[i] =
                    !write
                            ? range("\"Start\":\"%s\",\"End\":\"\"".formatted(name), seen, revision)
                            : timesOut
                                    ? put(
                                            i,
                                            name,
                                            "v" + i,
                                            "\"Error\":\"context deadline exceeded\"")
                                    : put(i, name, "v" + i, revision);
        }
        return operations;
    }

    @Test
    void aReportWithManyWritesThatTimedOutIsDecided() throws IOException {
        judged(true, report(6, 1_000));
        judged(true, report(200, 1_000));
        judged(false, report(6, 500));
    }

    @Test
    void aFailedWriteMayReturnAtMinusOne() throws IOException {
        String failed =
                put(1, "k", "a", "\"Error\":\"context deadline exceeded\"")
                        .replaceAll("\"Return\":\\d+", "\"Return\":-1");
        judged(true, failed, range("\"Start\":\"k\",\"End\":\"\"", pair("k", "a", 2, 1), 2));
        judged(true, failed, range("\"Start\":\"k\",\"End\":\"\"", "", 1));
        judged(false, failed, range("\"Start\":\"k\",\"End\":\"\"", "", 2));
    }

    @Test
    void longValuesAreComparedWithTheirHashes() throws IOException {
        String one = put(1, "k", "a value of more than twenty letters", 2);
        String hash = "{\"Key\":\"k\",\"Value\":{\"Hash\":%s},\"ModRevision\":2}";
        String all = "\"Start\":\"k\",\"End\":\"\"";
        judged(true, one, range(all, hash.formatted(HASH), 2));
        judged(false, one, range(all, hash.formatted(HASH + 1), 2));
    }

    /// FNV-1a, as other tools compute it.
    private static final long HASH = 1638668342L;

    @Test
    void theFilesOfAllClientsAreOneHistory() throws IOException {
        Path one = Files.createDirectories(folder.resolve("client-1"));
        Path two = Files.createDirectories(folder.resolve("client-2"));
        Files.writeString(one.resolve("operations.json"), put(1, "k", "a", 2));
        Files.writeString(
                two.resolve("operations.json"),
                range("\"Start\":\"k\",\"End\":\"\"", pair("k", "a", 2, 1), 2));
        judged(true, Histories.read(folder));
        judged(false, Histories.read(two.resolve("operations.json")));
    }
}
