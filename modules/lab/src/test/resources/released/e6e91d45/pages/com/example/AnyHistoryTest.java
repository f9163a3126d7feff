package com.example;

import static dev.ordeal.junit.OrdealAssertions.assertThat;
import static dev.ordeal.junit.OrdealAssertions.history;

import dev.ordeal.junit.RecordedClient;
import dev.ordeal.junit.Recorder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnyHistoryTest {
    @Test
    void aMapIsARegister(@TempDir Path folder) {
        ConcurrentHashMap<String, String> map = new ConcurrentHashMap<>();
        Recorder recorder = new Recorder();
        RecordedClient client = recorder.client(1);
        client.write("x", "1", () -> map.put("x", "1"));
        client.cas("x", "1", "2", () -> map.replace("x", "1", "2"));
        client.read("x", () -> map.get("x"));
        assertThat(recorder).isLinearizable("cas-register");

        Path file = folder.resolve("history.jsonl");
        recorder.writeTo(file);
        assertThat(history(file)).isLinearizable("cas-register");
    }
}
