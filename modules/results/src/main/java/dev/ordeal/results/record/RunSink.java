package dev.ordeal.results.record;

import dev.ordeal.checker.io.SecretSink;
import java.util.Optional;

/// The sink of a run, which keeps the settings of its nodes apart from its traffic. A setting stays with the record only if the record
/// quotes it.
record RunSink(SecretSink traffic, SecretSink settings) implements SecretSink {
    @Override
    public Optional<SecretSink> forSettings() {
        return Optional.of(settings);
    }

    @Override
    public void addHeader(String name, String value) {
        traffic.addHeader(name, value);
    }

    @Override
    public void addVariable(String name, String value) {
        traffic.addVariable(name, value);
    }

    @Override
    public void addKept(String name, String value) {
        traffic.addKept(name, value);
    }

    @Override
    public void addText(String text) {
        traffic.addText(text);
    }
}
