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
/// @param names all necessary packages, because dependencies are not added
record DebianPackages(List<String> names) implements Fetched.Source {
    /// The names of the packages in this release. For 64-bit times, Debian 13 and Ubuntu 24.04 renamed many libraries: `libaio1` became
    /// `libaio1t64`.
    ///
    /// @param policy the answer of `apt-cache policy`, which has each package and its candidate
    static List<String> inRelease(List<String> names, String policy) {
        return names.stream()
                .map(it -> has(it, policy) || !has(it + "t64", policy) ? it : it + "t64")
                .toList();
    }

    private static boolean has(String name, String policy) {
        String candidate = "(?m)^%s:\\R(?: .*\\R)*?  Candidate: \\d".formatted(Pattern.quote(name));
        return Pattern.compile(candidate).matcher(policy).find();
    }

    private List<String> inThisRelease() throws IOException {
        List<String> command = new ArrayList<>(List.of("apt-cache", "policy"));
        names.forEach(name -> command.addAll(List.of(name, name + "t64")));
        return inRelease(names, Commands.run(command, Path.of("/")));
    }

    /// The number of packages. Their size is left out, because apt takes seconds to load its lists, and `ordeal systems` asks for each version.
    @Override
    public String contents() {
        return Plural.plain(names.size(), "Debian package");
    }

    @Override
    public void into(Path folder) throws IOException {
        if (Commands.installed("apt-get").isEmpty() || Commands.installed("dpkg-deb").isEmpty()) {
            throw new IOException("there is no apt-get on this machine: install the system");
        }
        Path packages = Files.createDirectory(folder.resolve("packages"));
        List<String> command =
                new ArrayList<>(
                        List.of("apt-get", "-o", "APT::Sandbox::User=root", "-qq", "download"));
        try {
            command.addAll(inThisRelease());
            Commands.run(command, packages);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " (does apt-get update help?)", e);
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(packages)) {
            files = all.sorted().toList();
        }
        if (files.size() != names.size()) {
            throw new IOException("apt-get brought %s for %s".formatted(files, names));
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
