package dev.ordeal.benchmarks.realbugs;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A released application, or a small service around a released library. Its files are in the resources under `benchmarks/released`.
public enum Application {
    NODE_RED_ADD("node-red"),
    NODE_RED_EDIT("node-red"),
    SOLID("@solid/community-server"),
    AZURITE("azurite", "check-texts.js", "history.js"),
    PARSE_SERVER("parse-server", "parse-config.js", "postgres.sh"),
    BULLMQ(
            "bullmq",
            "bullmq-api.js",
            "bullmq-worker.js",
            "serve.js",
            "check-jobs.js",
            "history.js"),
    IOREDIS("ioredis", "ioredis-notes.js", "notes.js", "serve.js", "check-texts.js", "history.js"),
    NODE_REDIS(
            "redis", "node-redis-notes.js", "notes.js", "serve.js", "check-texts.js", "history.js"),
    REDIS_SEMAPHORE("redis-semaphore", "documents.js", "serve.js", "check-locks.js", "history.js"),
    DB_SCHEDULER("db-scheduler", "Reports.java", "postgres.sh");

    private static final String PEER_IOREDIS = "ioredis@5.11.1";

    private final String packageName;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> files;

    Application(String packageName, String... files) {
        this.packageName = packageName;
        this.files = List.of(files);
    }

    public static Optional<Application> named(String id) {
        return Stream.of(values()).filter(application -> application.id().equals(id)).findFirst();
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Installs a version below `programs`, where its packages stay for the next time, and returns its description.
    public Path install(String version, Path programs) throws IOException {
        Path directory =
                programs.toAbsolutePath()
                        .resolve("applications")
                        .resolve(Path.of(packageName).getFileName() + "-" + version);
        Path description = writeFiles(Files.createDirectories(directory));
        if (this == DB_SCHEDULER) {
            compile(version, directory);
        } else if (!Files.exists(directory.resolve("package-lock.json"))) {
            installFromNpm(version, directory);
        }
        return description;
    }

    /// Writes our own files, and returns the description among them.
    Path writeFiles(Path directory) throws IOException {
        for (String file : files) {
            write(file, directory);
        }
        return write(id() + ".yaml", directory);
    }

    private static Path write(String file, Path directory) throws IOException {
        return Files.writeString(
                directory.resolve(file),
                HtmlPage.resource(Application.class, "/benchmarks/released/" + file));
    }

    private void installFromNpm(String version, Path directory) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "npm",
                                "install",
                                "--ignore-scripts",
                                "--no-audit",
                                "--save-exact",
                                "--prefix=.",
                                packageName + "@" + version));
        if (this == BULLMQ || this == REDIS_SEMAPHORE) {
            command.add(PEER_IOREDIS);
        }
        Commands.run(command, directory);
    }

    /// A version that `pins.txt` lacks runs with the jars that the user has put into `lib`.
    private void compile(String version, Path directory) throws IOException {
        Path lib = directory.resolve("lib");
        if (!Files.exists(lib)) {
            if (Fetched.resource(Application.class, "pins.txt")
                    .lines()
                    .noneMatch(line -> line.startsWith(version + " "))) {
                throw new IOException(
                        "%s %s is not pinned: put its jar, its dependencies and the JDBC driver of PostgreSQL into %s"
                                .formatted(packageName, version, lib));
            }
            Path jars =
                    Fetched.pinned(Application.class, packageName, version, "Apache-2.0").folder();
            Files.createDirectory(lib);
            for (Path jar : Folders.list(jars)) {
                Files.copy(jar, lib.resolve(jar.getFileName()));
            }
        }
        Commands.run(List.of("javac", "-cp", "lib/*", files.getFirst()), directory);
    }
}
