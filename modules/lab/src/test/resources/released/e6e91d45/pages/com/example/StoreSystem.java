package com.example;

import dev.ordeal.nemesis.client.*;
import dev.ordeal.nemesis.system.*;
import java.net.ConnectException;
import java.util.List;

public class StoreSystem implements TestedSystem {
    public String name() { return "store"; }
    public List<Port> ports() { return List.of(new Port(CLIENT, 8000)); }
    public int usualNodes() { return 1; }
    public Claims claims() { return Claims.linearizable("register").without("cas"); }

    public Launch launch(Placement node) {
        return Launch.java(Store.class, "" + node.listen(CLIENT).port());
    }

    public Client open(Placement node, long process) {
        StoreClient store = new StoreClient(node.address(CLIENT).toString());
        return (operation, timeout) -> {
            try {
                switch (operation.f()) {
                    case "read" -> { return Completion.saw(store.get(operation.key())); }
                    case "write" -> store.put(operation.key(), operation.text());
                    default -> { return new Completion.Failed("the store has no " + operation.f()); }
                }
                return Completion.done();
            } catch (ConnectException e) {
                return new Completion.Failed("not connected"); // and so nothing was sent; what else is thrown leaves it unknown
            }
        };
    }
}
