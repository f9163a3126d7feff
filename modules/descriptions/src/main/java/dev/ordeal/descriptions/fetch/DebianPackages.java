package dev.ordeal.descriptions.fetch;

import dev.ordeal.checker.linear.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Packages of this machine's Debian or Ubuntu release. They are unpacked but not installed: nothing is started, and nothing
/// outside the cache changes. The package manager verifies them with its signed lists.
///
/// @param names the packages with the system's own files. Those of their dependencies that this machine lacks are added
record DebianPackages(List<String> names) implements Fetched.Source {
    /// A package that apt would install. For an upgrade, the installed version in brackets would come before the parenthesis.
    private static final Pattern NEW_PACKAGE = Pattern.compile("(?m)^Inst (\\S+) \\(");

    /// Returns the names, and the further packages that an installation would add to this machine.
    ///
    /// @param simulation the output of `apt-get --simulate install`
    List<String> addDependencies(String simulation) {
        return Stream.concat(
                        names.stream(),
                        NEW_PACKAGE.matcher(simulation).results().map(match -> match.group(1)))
                .distinct()
                .toList();
    }

    private static String runApt(String arguments, List<String> packages, Path folder)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(("apt-get " + arguments).split(" ", -1)));
        command.addAll(packages);
        try {
            return Commands.run(command, folder);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " (does apt-get update help?)", e);
        }
    }

    /// The number of packages. Their size is left out, because apt takes seconds to load its lists, and `ordeal systems` asks for each version.
    @Override
    public String contents() {
        return Plural.plain(names.size(), "Debian package") + " with dependencies";
    }

    @Override
    public void into(Path folder) throws IOException {
        if (Commands.installed("apt-get").isEmpty() || Commands.installed("dpkg-deb").isEmpty()) {
            throw new IOException("there is no apt-get on this machine: install the system");
        }
        Path packages = Files.createDirectory(folder.resolve("packages"));
        List<String> needed =
                addDependencies(
                        runApt("--simulate --no-install-recommends install", names, folder));
        var _ = runApt("-o APT::Sandbox::User=root -qq download", needed, packages);
        List<Path> files;
        try (Stream<Path> all = Files.list(packages)) {
            files = all.sorted().toList();
        }
        if (files.size() != needed.size()) {
            throw new IOException("apt-get brought %s for %s".formatted(files, needed));
        }
        for (Path file : files) {
            Commands.run(
                    List.of("dpkg-deb", "--extract", file.toString(), folder.toString()), folder);
            Files.delete(file);
        }
        // The names of the files contain the versions.
        List<String> versions = files.stream().map(it -> it.getFileName().toString()).toList();
        Files.write(packages.resolve("versions"), versions);
    }
}
