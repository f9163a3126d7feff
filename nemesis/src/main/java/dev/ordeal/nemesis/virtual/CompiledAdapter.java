package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.system.Launch;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The program of a built-in adapter, compiled outside of the simulation. `java Node.java` would run the compiler in every start.
final class CompiledAdapter {
    private static final Path VIEW = Path.of("/tmp/.ordeal-classes");

    private CompiledAdapter() {}

    /// The command that starts the compiled classes, which are mounted on the machine. It is unchanged unless it has the form
    /// `java … -cp JARS FILE.java …` with a file of the launch.
    ///
    /// @param directory the real directory of the node, where the files of the launch have been written
    static List<String> command(Launch launch, Path directory, Machine machine) {
        List<String> words = new ArrayList<>(launch.command());
        int classPathAt = words.indexOf("-cp") + 1;
        int mainAt = classPathAt + 1;
        if (classPathAt == 0 || mainAt >= words.size()) {
            return words;
        }
        String source = new File(words.get(mainAt)).getName();
        if (!source.endsWith(".java") || !launch.files().containsKey(source)) {
            return words;
        }
        words.set(mainAt, source);
        JavaCommand compiled =
                SourceFile.compiled(
                        Machine.outside(
                                () -> JavaCommand.read(words, directory, launch.environment())));
        machine.shows(compiled.classPath().getFirst().toAbsolutePath(), VIEW);
        // Last, because the JVM would search a directory for each class of the jars.
        words.set(classPathAt, words.get(classPathAt) + File.pathSeparator + VIEW);
        words.set(mainAt, compiled.main());
        return words;
    }
}
