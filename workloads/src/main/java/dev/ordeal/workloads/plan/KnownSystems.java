package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.ProcessLocal;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/// Finds systems to ask them what they are, and not to run them. A search makes dozens of specifications for each try, and must not read
/// a description for each.
final class KnownSystems {
    private record Described(String file, String text, TestedSystem system) {}

    private static final Map<String, Optional<TestedSystem>> SIMULATED = new ConcurrentHashMap<>();
    private static final ProcessLocal<AtomicReference<Described>> LAST =
            new ProcessLocal<>(AtomicReference::new);

    private KnownSystems() {}

    static Optional<TestedSystem> named(String name) {
        if (SimulatedSystems.named(name).isPresent()) {
            return SIMULATED.computeIfAbsent(name, Systems::named);
        }
        try {
            return isFile(name) ? describedIn(name) : Systems.named(name);
        } catch (IOException e) {
            return Systems.named(name); // It says what is wrong.
        }
    }

    /// A plain word is the name of a system, even if the working directory has a file of that name, such as the program `etcd`.
    static boolean isFile(String system) {
        return !system.matches("[\\w-]+")
                && (new File(system).isFile()
                        || DescriptionFiles.pinnedContent(Path.of(system)).isPresent());
    }

    private static Optional<TestedSystem> describedIn(String file) throws IOException {
        String text = new String(DescriptionFiles.read(Path.of(file)), StandardCharsets.ISO_8859_1);
        Described last = LAST.get().get();
        if (last != null && last.file.equals(file) && last.text.equals(text)) {
            return Optional.of(last.system);
        }
        Optional<TestedSystem> found = Systems.named(file);
        // These depend on other files, too, which may change unless they are pinned.
        found.filter(system ->
                        DescriptionFiles.arePinned()
                                || !(system instanceof Attached || system instanceof FromImages))
                .ifPresent(system -> LAST.get().set(new Described(file, text, system)));
        return found;
    }
}
