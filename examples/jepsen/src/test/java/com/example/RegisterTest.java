package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import dev.ordeal.junit.TestClient;
import dev.ordeal.nemesis.client.Operation;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;

class RegisterTest {
    static final TestClient<Client> REGISTER =
            TestClient.of(node -> EtcdTest.connect("http://" + node.address("client")))
                    .operation("read", (etcd, op) -> EtcdTest.read(etcd, op.key()).value())
                    .action("write", (etcd, op) -> EtcdTest.write(etcd, op.key(), op.text()))
                    .operation("cas", RegisterTest::compareAndSet);

    static boolean compareAndSet(Client etcd, Operation op) throws Exception {
        ByteSequence key = ByteSequence.from(op.key(), UTF_8);
        CmpTarget<?> expected =
                op.expected() == null
                        ? CmpTarget.version(0)
                        : CmpTarget.value(ByteSequence.from(op.expected(), UTF_8));
        Op put = Op.put(key, ByteSequence.from(op.replacement(), UTF_8), PutOption.DEFAULT);
        var txn = etcd.getKVClient().txn().If(new Cmp(key, Cmp.Op.EQUAL, expected)).Then(put);
        return txn.commit().get().isSucceeded();
    }

    @OrdealTest(seeds = 1)
    void survivesPartitions(Ordeal ordeal) {
        ordeal.system(EtcdTest.ETCD)
                .client(REGISTER)
                .workload("register")
                .faults("partition")
                .time(Duration.ofSeconds(15))
                .run();
    }
}
