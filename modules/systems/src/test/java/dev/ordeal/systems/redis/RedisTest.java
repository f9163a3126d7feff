package dev.ordeal.systems.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.ordeal.checker.history.Result;
import dev.ordeal.descriptions.ScriptedServer;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Of servers that Ordeal has not launched, so that it does not know their addresses among themselves.
final class RedisTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private static String text(String text) {
        return "$%s\r\n%s\r\n".formatted(text.getBytes(UTF_8).length, text);
    }

    /// A server that first answers INFO. What it sends then, the client takes for the answer to its operation.
    private static ScriptedServer server(String id, String role) throws IOException {
        return new ScriptedServer(
                text("# Server\r\nrun_id:%s\r\n# Replication\r\nrole:%s\r\n".formatted(id, role)));
    }

    private static ScriptedServer sentinel(String primary) throws IOException {
        List<String> said =
                List.of(
                        "ip",
                        "172.18.0.3",
                        "port",
                        "6379",
                        "runid",
                        primary,
                        "config-epoch",
                        "0",
                        "num-other-sentinels",
                        "1");
        StringBuilder answer = new StringBuilder("*" + said.size() + "\r\n");
        said.forEach(word -> answer.append(text(word)));
        return new ScriptedServer(answer.toString());
    }

    private static Placement placement(
            ScriptedServer one, ScriptedServer other, ScriptedServer... sentinel) {
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
        addresses.put(N1, new TreeMap<>());
        addresses.put(N2, new TreeMap<>());
        addresses.get(N1).put(TestedSystem.CLIENT, one.address());
        addresses.get(N2).put(TestedSystem.CLIENT, other.address());
        for (ScriptedServer each : sentinel) {
            addresses.get(N1).put(TestedSystem.PEER, each.address());
        }
        return new Placement(
                N1,
                new TreeSet<>(addresses.keySet()),
                addresses,
                addresses.get(N1),
                Path.of("n1"),
                null,
                false,
                false);
    }

    private static String openedAt(Placement place) throws Exception {
        TestedSystem redis = new Redis().inMode("no-wait");
        try (Client client = redis.open(place, 1)) {
            Completion read = client.invoke(Operation.read("k1"), Duration.ofSeconds(10));
            return String.valueOf(((Result.Value) ((Completion.Ok) read).seen()).value());
        }
    }

    @Test
    void thePrimaryIsTheServerThatTheSentinelNames() throws Exception {
        try (ScriptedServer old = server("aaa", "master");
                ScriptedServer now = server("bbb", "master");
                ScriptedServer sentinel = sentinel("bbb")) {
            assertThat(openedAt(placement(old, now, sentinel))).contains("run_id:bbb");
        }
    }

    @Test
    void withoutSentinelsThePrimarySaysSoItself() throws Exception {
        try (ScriptedServer replica = server("aaa", "slave");
                ScriptedServer primary = server("bbb", "master")) {
            assertThat(openedAt(placement(replica, primary))).contains("run_id:bbb");
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(() -> openedAt(placement(replica, replica)))
                    .withMessage("no node is the primary (role:master)");
        }
    }
}
