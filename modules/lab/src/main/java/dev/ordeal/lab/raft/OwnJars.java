package dev.ordeal.lab.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// The jars of this program.
record OwnJars(List<File> files) {
    /// Those of the class path. A single one names the others, which lie in `lib` beside it.
    static OwnJars find() {
        List<File> jars = new ArrayList<>(classPath());
        File[] named = new File(jars.getFirst().getParentFile(), "lib").listFiles();
        if (jars.size() == 1 && named != null) {
            jars.addAll(List.of(named));
        }
        return new OwnJars(jars.stream().filter(File::isFile).sorted().toList());
    }

    static List<File> classPath() {
        String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
        return Stream.of(entries).map(File::new).toList();
    }

    /// A name for what is made from the jars. It changes with each of them, with the version of Java, and with `recipe`.
    String version(String recipe) {
        StringBuilder text = new StringBuilder(recipe + " " + Runtime.version());
        files.forEach(jar -> text.append(List.of(jar.getName(), jar.length(), jar.lastModified())));
        return UUID.nameUUIDFromBytes(text.toString().getBytes(UTF_8)).toString();
    }
}
