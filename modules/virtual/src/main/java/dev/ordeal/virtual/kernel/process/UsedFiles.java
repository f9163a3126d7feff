package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.world.Network;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/// The paths that the programs of a run have started or tried to open, as far as they may be files from outside of the simulation. If
/// two runs of a seed differ, one of these is the likely reason. Noting them changes no run.
public final class UsedFiles {
    private final Map<String, Set<String>> byMachine = new HashMap<>();

    public static UsedFiles of(Network world) {
        return world.attachments.get(UsedFiles.class, UsedFiles::new);
    }

    public static void note(Program program, String path) {
        if (program.paths.image != null || !program.paths.isSimulated(path)) {
            of(program.network())
                    .byMachine
                    .computeIfAbsent(program.name, first -> new HashSet<>())
                    .add(path);
        }
    }

    /// Gives each path with the name of its machine, in no order.
    public void forEach(BiConsumer<String, String> machineAndPath) {
        byMachine.forEach(
                (machine, paths) -> paths.forEach(path -> machineAndPath.accept(machine, path)));
    }
}
