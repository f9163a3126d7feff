package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.logs.AssertionLines;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.virtual.world.Equipment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Collects the assertions of all processes of a simulated machine. In an ordinary file they would overwrite each other.
final class AssertionSinks implements Equipment {
    private final Equipment rest;
    private final List<String> paths;
    private final Path collected;

    /// @param view the directory in which programs open the files
    /// @param directory the real one that gets their assertions
    AssertionSinks(Equipment rest, Path view, Path directory) {
        this.rest = rest;
        this.paths = Assertions.FILES.stream().map(name -> view.resolve(name).toString()).toList();
        this.collected = directory.resolve(Assertions.APPENDED_FILE).toAbsolutePath();
    }

    @Override
    public @Nullable Consumer<byte[]> sink(String path) {
        return paths.contains(path) ? new AssertionLines(collected) : null;
    }

    @Override
    public List<String> options(Loaded program) {
        return rest.options(program);
    }

    @Override
    public Map<String, byte[]> files() {
        return rest.files();
    }

    @Override
    public Map<String, UnaryOperator<byte[]>> devices() {
        return rest.devices();
    }
}
