package com.example;

import dev.ordeal.junit.*;
import dev.ordeal.nemesis.system.Address;
import java.io.*;
import java.net.Socket;
import java.util.List;

class MemoTest {
    @OrdealTest(seeds = 20, model = "register", repeatable = true)
    void nothingIsForgotten(Ordeal ordeal) throws Exception {
        Nodes nodes = ordeal.nodes(1, Memo.class, node -> List.of("" + node.listen("client").port(), node.data().toString()))
                .faults("kill,power");
        Address memo = nodes.addresses().getFirst();
        ordeal.run(client -> client.oneOf(
                () -> client.read("memo", () -> ask(memo, "")),
                () -> {
                    String fresh = client.fresh();
                    client.write("memo", fresh, () -> ask(memo, fresh));
                }));
    }

    static String ask(Address memo, String written) throws IOException {
        try (Socket socket = new Socket(memo.host(), memo.port())) {
            socket.getOutputStream().write((written + "\n").getBytes());
            String value = new BufferedReader(new InputStreamReader(socket.getInputStream())).readLine();
            if (value == null) throw new EOFException();
            return value.isEmpty() ? null : value;
        }
    }
}
