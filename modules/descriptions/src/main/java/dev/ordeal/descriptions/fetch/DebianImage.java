package dev.ordeal.descriptions.fetch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the Dockerfile of a node: Debian with the system's program. The base image can be built on this machine, without a registry.
public final class DebianImage {
    private DebianImage() {}

    public static Path installed(String system, String... packages) {
        try {
            Path folder = Files.createDirectories(Fetched.userCache().resolve(system + ".image"));
            write(folder, "", packages);
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException("the directory of the image cannot be made", e);
        }
    }

    /// Makes the folder of an image that contains a download.
    ///
    /// @param inside the path of the download in the image
    public static Path copied(Fetched download, Path inside) {
        try {
            write(download.folder(), "COPY . " + inside);
            return download.folder();
        } catch (IOException e) {
            throw new UncheckedIOException("the directory of the image cannot be made", e);
        }
    }

    private static void write(Path folder, String more, String... packages) throws IOException {
        String base =
                """
                ARG BASE_IMAGE=debian:bookworm-slim
                FROM $BASE_IMAGE
                """;
        String install =
                """
                RUN dpkg -s PACKAGES >/dev/null 2>&1 || { \\
                      apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends PACKAGES && \\
                      rm -rf /var/lib/apt/lists/*; \\
                    }
                """
                        .replace("PACKAGES", String.join(" ", packages));
        String dockerfile = packages.length == 0 ? base : base + install;
        Files.writeString(folder.resolve("Dockerfile"), dockerfile + more + "\n");
    }
}
