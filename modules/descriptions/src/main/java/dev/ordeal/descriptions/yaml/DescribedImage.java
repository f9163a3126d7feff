package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.fetch.DebianImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The key `docker`: the image of all nodes with `--cluster docker`.
///
/// @param name of an existing image; null: it is built
/// @param build the directory of a Dockerfile; null: Debian with these packages
record DescribedImage(@Nullable String name, @Nullable Path build, List<String> packages) {
    static DescribedImage read(Section docker, Path here) {
        String name = docker.optionalText("image").orElse(null);
        if (name != null) {
            if (!name.matches("[A-Za-z0-9][\\w.:/@-]*")) {
                docker.problem(
                        "image",
                        "docker.image must name an image, such as my-store:1.2, not \""
                                + name
                                + "\"");
            }
            for (String other : List.of("build", "packages")) {
                docker.refuse(
                        other,
                        "docker.image and docker."
                                + other
                                + " cannot be combined: remove one of them");
            }
            docker.nothingElse();
            return new DescribedImage(name, null, List.of());
        }
        Path build =
                docker.optionalText("build").map(here::resolve).map(Path::normalize).orElse(null);
        if (build != null && !Files.isRegularFile(build.resolve("Dockerfile"))) {
            docker.problem("build", "docker.build: there is no " + build.resolve("Dockerfile"));
        }
        List<String> packages = build == null ? docker.texts("packages") : List.of();
        if (!packages.stream().allMatch(word -> word.matches("[a-z0-9][a-z0-9.+-]*"))) {
            docker.problem(
                    "packages", "docker.packages must list Debian package names, not " + packages);
        }
        docker.nothingElse();
        return new DescribedImage(null, build, packages);
    }

    Path directory(String system) {
        return build == null
                ? DebianImage.installed("described-" + system, packages.toArray(String[]::new))
                : build;
    }
}
