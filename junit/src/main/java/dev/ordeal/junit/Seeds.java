package dev.ordeal.junit;

import dev.ordeal.checker.io.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The seeds of one test: the next ones, and those that failed.
///
/// @param test its qualified name
/// @param build where the results of tests are
record Seeds(Class<?> owner, String method, String test, Path build) {
    /// How many seeds a test runs if it does not say.
    static final int USUAL_COUNT = 10;

    /// The names under which the test resources may have its seeds and plans. Classes with the same simple name share the first.
    private Stream<String> listResourceNames() {
        return Stream.of(owner.getSimpleName() + "." + method, test).distinct();
    }

    List<Long> next(long first, int count) {
        Set<Long> seeds = new LinkedHashSet<>();
        listResourceNames().map(this::readCorpus).forEach(seeds::addAll);
        seeds.addAll(failed());
        LongStream.range(first, first + count).forEach(seeds::add);
        return List.copyOf(seeds);
    }

    private List<Long> readCorpus(String name) {
        try (InputStream in =
                owner.getClassLoader().getResourceAsStream("ordeal/" + name + ".seeds")) {
            if (in == null) {
                return List.of();
            }
            return TextFiles.decode(in.readAllBytes())
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .map(Long::valueOf)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The plans of the corpus by name: the files `ordeal/CLASS.METHOD/NAME.json` among the test resources.
    SortedMap<String, Path> plans() {
        SortedMap<String, Path> plans = new TreeMap<>();
        listResourceNames()
                .map(this::findRegressionDirectory)
                .filter(Files::isDirectory)
                .forEach(folder -> addPlans(folder, plans));
        return plans;
    }

    private static void addPlans(Path folder, SortedMap<String, Path> plans) {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".json")).toList()) {
                String name = file.getFileName().toString();
                plans.put(name.substring(0, name.length() - 5), file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Prefers the sources, because a file that was just kept there is not on the class path until the next build.
    private Path findRegressionDirectory(String name) {
        Path sources = TestInvocation.regressionDirectory(name);
        URL resource = owner.getClassLoader().getResource("ordeal/" + name);
        try {
            return Files.isDirectory(sources)
                            || resource == null
                            || !resource.getProtocol().equals("file")
                    ? sources
                    : Path.of(resource.toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The build's output folder, which is not committed.
    static Path usualFolder() {
        boolean gradle =
                TestJvm.isOfGradle()
                        || Files.exists(Path.of("build.gradle"))
                        || Files.exists(Path.of("build.gradle.kts"));
        return Path.of(gradle ? "build" : "target", "ordeal");
    }

    /// The folder that has the folders of its invocations.
    Path folder() {
        return build.resolve(test);
    }

    private Path file() {
        return build.resolve(test + ".failed-seeds");
    }

    List<Long> failed() {
        try {
            List<String> lines = Files.exists(file()) ? Files.readAllLines(file()) : List.of();
            return lines.stream().filter(it -> it.matches("-?\\d+")).map(Long::valueOf).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void ran(long seed, boolean failed) {
        Set<Long> failedSeeds = new LinkedHashSet<>(failed());
        if (!(failed ? failedSeeds.add(seed) : failedSeeds.remove(seed))) {
            return;
        }
        try {
            Files.createDirectories(build);
            Files.write(file(), failedSeeds.stream().map(String::valueOf).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
