package com.example;

import static dev.ordeal.systems.http.JsonApi.base64;
import static dev.ordeal.systems.http.JsonApi.number;
import static dev.ordeal.systems.http.JsonApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A client of one etcd node, over its JSON gateway. A register is a key, and its version is etcd's revision.
public class EtcdClient implements Client {
    protected final JsonApi etcd;
    protected final boolean serializable;

    /// @param serializable whether a node answers reads from its own state, without asking a quorum
    public EtcdClient(Address node, boolean serializable) {
        this.etcd = new JsonApi(node, "/v3/", "/v3beta/"); // etcd 3.3 has the second
        this.serializable = serializable;
    }

    @Override
    public final Completion invoke(Operation operation, Duration timeout) {
        try {
            return ask(operation, timeout);
        } catch (ConnectException | HttpConnectTimeoutException e) {
            return new Completion.Failed("not connected"); // so nothing was sent
        } catch (IOException e) {
            return new Completion.Unknown(String.valueOf(e.getMessage()));
        }
    }

    protected Completion ask(Operation operation, Duration timeout) throws IOException {
        String key = base64(operation.requiredKey());
        return switch (operation.f()) {
            case Operation.READ -> {
                var range = Map.of("key", key, "serializable", serializable);
                JsonNode answer = etcd.post("/v3/kv/range", range, timeout);
                JsonNode found = answer.path("kvs").path(0);
                String value = found.isMissingNode() ? null : text(found.path("value"));
                yield Completion.saw(value, number(answer, "/header/revision"));
            }
            case Operation.WRITE -> {
                var put = Map.of("key", key, "value", base64(operation.text()));
                JsonNode answer = etcd.post("/v3/kv/put", put, timeout);
                yield Completion.done(number(answer, "/header/revision"));
            }
            case Operation.CAS -> {
                String expected = operation.expected();
                var compare =
                        expected == null
                                ? Map.of("key", key, "target", "CREATE", "create_revision", "0")
                                : Map.of("key", key, "target", "VALUE", "value", base64(expected));
                var put = Map.of("key", key, "value", base64(operation.replacement()));
                var success = List.of(Map.of("requestPut", put));
                var txn = Map.of("compare", List.of(compare), "success", success);
                JsonNode answer = etcd.post("/v3/kv/txn", txn, timeout);
                long revision = number(answer, "/header/revision");
                boolean succeeded = answer.path("succeeded").asBoolean();
                yield succeeded ? Completion.done(revision) : new Completion.Refused(revision);
            }
            default -> throw new UnsupportedOperationException("etcd has no " + operation.f());
        };
    }
}
