package dev.ordeal.virtual.world;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What a machine has for real programs beside Linux. The door for system calls offers it, and does not know what it is for.
public interface Equipment {
    /// That of most machines.
    Equipment NONE =
            new Equipment() {
                @Override
                public List<String> options(Loaded program) {
                    return List.of();
                }

                @Override
                public Map<String, byte[]> files() {
                    return Map.of();
                }

                @Override
                public Map<String, UnaryOperator<byte[]>> devices() {
                    return Map.of();
                }
            };

    /// A program before its first instruction, and the files that it sees.
    interface Loaded {
        /// Its file, without links.
        String path();

        /// Those after its name.
        List<String> arguments();

        /// Empty if its environment lacks it.
        String variable(String name);

        boolean exists(String path);

        /// Empty if there is no such plain file.
        String text(String path);
    }

    /// What a program gets before its own arguments, whoever starts it.
    List<String> options(Loaded program);

    /// Files that programs can read, by path.
    Map<String, byte[]> files();

    /// Devices by path. A program writes a question with one call, and reads the answer with the next.
    Map<String, UnaryOperator<byte[]>> devices();

    /// Variables for the programs that do not set them.
    default Map<String, String> variables() {
        return Map.of();
    }

    /// Makes what programs read at a path from the real content, which is empty for a missing file; null for ordinary files.
    default @Nullable UnaryOperator<byte[]> amendment(String path) {
        return null;
    }

    /// A program opens a path for writing. Returns what receives the bytes of this open file instead of the disk; null for ordinary files.
    default @Nullable Consumer<byte[]> sink(String path) {
        return null;
    }
}
