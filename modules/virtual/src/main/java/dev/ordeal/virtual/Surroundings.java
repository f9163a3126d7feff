package dev.ordeal.virtual;

import java.io.InputStream;
import java.util.Map;
import java.util.function.Consumer;

/// The earlier name of [dev.ordeal.virtual.agent.Surroundings].
public final class Surroundings {
    private final dev.ordeal.virtual.agent.Surroundings current;

    Surroundings(dev.ordeal.virtual.agent.Surroundings current) {
        this.current = current;
    }

    public void environment(Map<String, String> variables) {
        current.environment(variables);
    }

    public void properties(Map<String, String> different) {
        current.properties(different);
    }

    public void input(InputStream stream) {
        current.input(stream);
    }

    public void output(Consumer<String> readerOfOut, Consumer<String> readerOfErr) {
        current.output(readerOfOut, readerOfErr);
    }
}
