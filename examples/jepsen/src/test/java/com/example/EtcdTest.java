package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.checker.model.*;
import dev.ordeal.junit.*;
import dev.ordeal.nemesis.system.*;
import io.etcd.jetcd.*;
import io.etcd.jetcd.options.GetOption;
import java.time.Duration;
import java.util.*;

class EtcdTest {
    static final TestServer ETCD =
            TestServer.of("etcd", EtcdTest::launch)
                    .port("peer", 2380)
                    .linkRouting(TestedSystem.LinkRouting.HTTP_PROXY);

    static Launch launch(Placement node) {
        return Launch.of(
                "etcd",
                "--name=" + node.id(),
                "--data-dir=" + node.data(),
                "--listen-client-urls=http://" + node.listen("client"),
                "--advertise-client-urls=http://" + node.address("client"),
                "--listen-peer-urls=http://" + node.listen("peer"),
                "--initial-advertise-peer-urls=http://" + node.address("peer"),
                "--initial-cluster=" + node.peers("peer", "%s=http://%s", ","));
    }

    static final TestClient<Client> JETCD =
            TestClient.of(node -> connect("http://" + node.address("client")))
                    .operation("read", (etcd, op) -> read(etcd, op.key()))
                    .operation("write", (etcd, op) -> write(etcd, op.key(), op.text()));

    static Client connect(String url) {
        return Client.builder().endpoints(url).retryMaxAttempts(0).build();
    }

    static Entry read(Client etcd, String key) throws Exception {
        var option = GetOption.builder().withSerializable(Boolean.getBoolean("serializable"));
        var response = etcd.getKVClient().get(ByteSequence.from(key, UTF_8), option.build()).get();
        return response.getKvs().stream()
                .map(found -> new Entry(found.getValue().toString(UTF_8), found.getModRevision()))
                .findFirst()
                .orElse(new Entry(null, 0));
    }

    static Entry write(Client etcd, String key, String value) throws Exception {
        KV kv = etcd.getKVClient();
        var response = kv.put(ByteSequence.from(key, UTF_8), ByteSequence.from(value, UTF_8)).get();
        return new Entry(value, response.getHeader().getRevision());
    }

    static void compact(Client etcd) throws Exception {
        etcd.getKVClient().compact(write(etcd, "compaction", "").revision()).get();
    }

    record Entry(String value, long revision) {}

    static Optional<Entry> step(Entry state, Call call) {
        boolean writes = call.f().equals("write");
        Entry next = writes ? new Entry(call.argument(String.class), state.revision()) : state;
        Entry seen = call.hasResult() ? call.result(Entry.class) : next;
        boolean fits = Objects.equals(seen.value(), next.value());
        return fits && seen.revision() >= state.revision()
                ? Optional.of(writes ? seen : state)
                : Optional.empty();
    }

    @OrdealTest(seeds = 1)
    void readsAreLinearizable(Ordeal ordeal) {
        ordeal.system(ETCD)
                .client(JETCD)
                .linearizable(Model.of("revisions", new Entry(null, 0), EtcdTest::step))
                .faults("partition")
                .fault("compact", JETCD.step("compact", EtcdTest::compact))
                .explore(Duration.ofMinutes(2));
    }
}
