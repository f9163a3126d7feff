package dev.ordeal.cli.spark;

import static java.util.stream.Collectors.joining;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.Folders;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/// Runs a command of Ordeal in another JVM, which has Apache Spark and its options, and is the driver of the cluster. The class that connects
/// the two is compiled here, each time, because the normal build has no Spark.
public final class SparkDriver {
    private static final String VERSION = "4.3.0";

    /// The source of the class in the module `spark`, which is a resource beside this class.
    private static final String CONNECTOR = "SparkCampaign.java";

    private static final String SERVICE =
            "META-INF/services/dev.ordeal.workloads.campaign.Campaign";

    /// The packages of the JDK that Spark uses by reflection; its own launcher has the same list.
    private static final String OPENED =
            """
            java.lang java.lang.invoke java.lang.reflect java.io java.net java.nio
            java.util java.util.concurrent java.util.concurrent.atomic jdk.internal.ref
            sun.nio.ch sun.nio.cs sun.security.action sun.security.krb5 sun.util.calendar
            """;

    /// The options of the driver and the executors, copied from `bin/jvm.sh`. Those with `-XX` make simulations faster; only Linux
    /// has huge pages. The last one keeps SLF4J from warning that it finds both Spark's provider and ours.
    private static final List<String> JVM_OPTIONS =
            List.of(
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UseTransparentHugePages",
                    "-XX:+UseParallelGC",
                    "-XX:InlineSmallCode=1000",
                    "-XX:LoopUnrollLimit=20",
                    "-Dslf4j.internal.verbosity=ERROR");

    private SparkDriver() {}

    /// Describes what [#run] will download; empty if Spark is there.
    public static Optional<String> missing() {
        boolean isThere = !ownHome().isEmpty() || download().present();
        return isThere ? Optional.empty() : Optional.of(download().contents());
    }

    /// Runs a command line of Ordeal on a cluster, in Spark's notation, and returns its exit code.
    public static int run(String master, List<String> arguments) throws InterruptedException {
        try {
            return start(master, arguments).waitFor();
        } catch (IOException e) {
            throw new ClusterException("--master " + master + ": " + e.getMessage(), e);
        }
    }

    private static Process start(String master, List<String> arguments) throws IOException {
        if (master.startsWith("k8s:") && ownHome().isEmpty()) {
            throw new IOException(
                    "the downloaded Spark does not support Kubernetes: set SPARK_HOME to a full distribution of Spark "
                            + VERSION);
        }
        Path jars = jars();
        Path home = Files.createTempDirectory("ordeal-spark-");
        Files.createSymbolicLink(home.resolve("jars"), jars);
        // Spark's workers look for this file.
        Files.writeString(home.resolve("RELEASE"), "Spark " + VERSION + "\n");
        List<Path> ours = new ArrayList<>(ClassPath.without(jars));
        ours.addFirst(compile(home.resolve("connector"), jars));
        Process driver = start(master, arguments, home, ours);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(driver, home)));
        return driver;
    }

    private static void end(Process driver, Path home) {
        driver.destroy();
        driver.onExit().join();
        try {
            Folders.delete(home);
        } catch (IOException e) {
            // The operating system empties its folder for temporary files.
        }
    }

    private static Path jars() throws IOException {
        return ownHome().isEmpty() ? download().folder() : Path.of(ownHome(), "jars").toRealPath();
    }

    private static String ownHome() {
        return System.getenv().getOrDefault("SPARK_HOME", "");
    }

    private static Fetched download() {
        return Fetched.pinned(SparkDriver.class, "spark", VERSION, "Apache-2.0");
    }

    private static Path compile(Path folder, Path jars) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("this Java has no compiler: use a JDK");
        }
        Path source = folder.resolve(CONNECTOR);
        Path service = folder.resolve(SERVICE);
        Files.createDirectories(service.getParent());
        Files.writeString(service, "dev.ordeal.spark.SparkCampaign\n");
        try (InputStream in = SparkDriver.class.getResourceAsStream(CONNECTOR)) {
            if (in == null) {
                throw new IllegalStateException("this build has no " + CONNECTOR);
            }
            Files.copy(in, source);
        }
        List<Path> libraries = new ArrayList<>(ClassPath.ours());
        libraries.addAll(ClassPath.jars(jars));
        String[] options = {
            "-proc:none", "-nowarn", "-d", "" + folder, "-cp", joined(libraries), "" + source
        };
        if (compiler.run(null, null, null, options) != 0) {
            throw new IOException("Ordeal is not compatible with the Spark in " + jars);
        }
        // Spark sends only jars to other machines.
        Path jar = folder.resolveSibling("connector.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new JarEntry(folder.relativize(file).toString()));
                Files.copy(file, out);
            }
        }
        return jar;
    }

    private static Process start(String master, List<String> arguments, Path home, List<Path> ours)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (Module module : ModuleLayer.boot().modules()) {
            Stream<String> opened =
                    Stream.of(OPENED.split("\\s")).filter(module.getPackages()::contains);
            opened.forEach(it ->
                    command.add("--add-opens=%s/%s=ALL-UNNAMED".formatted(module.getName(), it)));
        }
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(JVM_OPTIONS);
        command.add("--sun-misc-unsafe-memory-access=allow");
        properties(master, ours).forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of("-cp", home.resolve("jars/*") + File.pathSeparator + joined(ours)));
        command.add("dev.ordeal.cli.Main");
        command.addAll(arguments);
        ProcessBuilder driver = new ProcessBuilder(command).inheritIO();
        driver.environment().put("SPARK_HOME", home.toString());
        driver.environment().put("SPARK_SCALA_VERSION", "2.13");
        if (master.startsWith("local")) {
            driver.environment().put("SPARK_LOCAL_IP", "127.0.0.1");
        }
        return driver.start();
    }

    private static Map<String, String> properties(String master, List<Path> ours) {
        Map<String, String> properties =
                System.getProperties().stringPropertyNames().stream()
                        .filter(name -> name.startsWith("ordeal.") || name.startsWith("spark."))
                        .collect(Collectors.toMap(name -> name, System::getProperty));
        properties.put("spark.master", master);
        properties.putIfAbsent("spark.app.name", "ordeal");
        properties.putIfAbsent("spark.ui.enabled", "false");
        properties.putIfAbsent("spark.ui.showConsoleProgress", "false");
        // Read from the class path.
        properties.putIfAbsent(
                "log4j2.configurationFile", "dev/ordeal/cli/spark/log4j2.properties");
        properties.putIfAbsent("spark.executor.extraJavaOptions", String.join(" ", JVM_OPTIONS));
        if (master.startsWith("local")) {
            properties.put("spark.executor.extraClassPath", joined(ours));
        } else {
            // Spark sends these to the executors.
            properties.put("spark.jars", joined(ours, ","));
        }
        return properties;
    }

    private static String joined(List<Path> paths) {
        return joined(paths, File.pathSeparator);
    }

    private static String joined(List<Path> paths, String between) {
        return paths.stream().map(Path::toString).collect(joining(between));
    }
}
