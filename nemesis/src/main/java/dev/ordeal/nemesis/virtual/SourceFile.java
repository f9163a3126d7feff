package dev.ordeal.nemesis.virtual;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Compiles a program that is started from its source, as `java Program.java` does, once for all nodes and runs of a JVM.
final class SourceFile {
    /// In the folder of the JVM, so that the path is the same in every run.
    private static final Path CLASSES = Path.of("classes");

    private static final String MAIN = "main-class";

    /// The same command with the compiled program, or the command itself if there is nothing to compile.
    static JavaCommand compiled(JavaCommand command) {
        if (!command.isSource()) {
            return command;
        }
        try {
            return Objects.requireNonNull(JvmHost.simulation().outside(() -> compile(command)));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new ClusterException("cannot compile " + command.main() + ": " + e, e);
        }
    }

    private static JavaCommand compile(JavaCommand command) throws IOException {
        Path source = Path.of(command.main());
        String all = Files.readString(source) + command.classPath();
        UUID digest = UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8));
        Path classes = CLASSES.resolve(digest.toString());
        Path main = classes.resolve(MAIN);
        if (!Files.exists(main)) {
            Files.createDirectories(classes);
            Files.writeString(main, compile(source, command.classPath(), classes));
        }
        List<Path> classPath = new ArrayList<>(List.of(classes));
        classPath.addAll(command.classPath());
        return new JavaCommand(
                command.properties(),
                command.access(),
                command.assertionOptions(),
                command.heapMebibytes(),
                classPath,
                Files.readString(main),
                command.arguments());
    }

    /// @return the name of the first class in the file, which is the one that runs
    private static String compile(Path source, List<Path> classPath, Path classes)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new ClusterException(
                    source + " must be compiled, and this Java has no compiler: install a JDK");
        }
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(problems, Locale.ROOT, StandardCharsets.UTF_8)) {
            String folder = Objects.requireNonNull(source.toAbsolutePath().getParent()).toString();
            List<String> options = new ArrayList<>(List.of("-proc:none", "-parameters", "-g"));
            options.addAll(
                    List.of(
                            "-d",
                            classes.toString(),
                            "-cp",
                            JavaProgram.joined(classPath),
                            "-sourcepath",
                            folder));
            var sources = files.getJavaFileObjects(source);
            JavacTask task =
                    (JavacTask) compiler.getTask(null, files, problems, options, null, sources);
            String main = "";
            for (CompilationUnitTree unit : task.parse()) {
                main = main.isEmpty() ? first(unit) : main;
            }
            task.generate();
            for (Diagnostic<? extends JavaFileObject> problem : problems.getDiagnostics()) {
                if (problem.getKind() == Diagnostic.Kind.ERROR) {
                    throw new ClusterException(
                            "%s:%s: %s"
                                    .formatted(
                                            source,
                                            problem.getLineNumber(),
                                            problem.getMessage(Locale.ROOT)));
                }
            }
            return main;
        }
    }

    private static String first(CompilationUnitTree unit) {
        String folder = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
        return unit.getTypeDecls().stream()
                .filter(ClassTree.class::isInstance)
                .map(type -> folder + ((ClassTree) type).getSimpleName())
                .findFirst()
                .orElse("");
    }
}
