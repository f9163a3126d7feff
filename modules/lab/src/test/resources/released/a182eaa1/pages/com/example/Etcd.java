package com.example;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// etcd, with its defaults, and its keys as registers.
public class Etcd implements TestedSystem {
    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(PEER, 2380), new Port(CLIENT, 2379));
    }

    @Override
    public Launch launch(Placement node) {
        return Launch.of(
                node.container() ? "/opt/etcd/etcd" : "etcd",
                "--name",
                node.id().name(),
                "--data-dir",
                node.data().toString(),
                "--listen-peer-urls",
                "http://" + node.listen(PEER),
                "--initial-advertise-peer-urls",
                "http://" + node.address(PEER),
                "--listen-client-urls",
                "http://" + node.listen(CLIENT),
                "--advertise-client-urls",
                "http://" + node.address(CLIENT),
                "--initial-cluster",
                node.peers(PEER, "%s=http://%s", ","));
    }

    @Override
    public Client open(Placement node, long process) {
        return new EtcdClient(node.address(CLIENT), false);
    }

    /// The peer port answers even without a leader; the client port does not.
    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        return new JsonApi(node.address(PEER)).get("/version", timeout).has("etcdserver");
    }

    @Override
    public boolean readyIsAnAnswer() {
        return true;
    }

    /// Programs in Go use the proxy in `HTTP_PROXY` for every host except loopback.
    @Override
    public LinkRouting linkRouting() {
        return LinkRouting.HTTP_PROXY;
    }
}
