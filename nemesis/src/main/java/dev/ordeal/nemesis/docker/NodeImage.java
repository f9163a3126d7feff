package dev.ordeal.nemesis.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.BuildResponseItem;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.Image;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Sha256;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.LendsJava;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The image for nodes. If it comes from a folder, each run builds it, because only the engine's cache knows all that it depends on. Its
/// name has a digest of the folder, so that the two versions of an upgrade share an image only if their folders are equal.
record NodeImage(String name) {
    private static final ToolLog LOG = new ToolLog(NodeImage.class);
    private static final String REPOSITORY = "ordeal-node";

    /// The tag of images that are made here; others, such as the one for compose, have other tags.
    /// Podman puts a registry before it.
    private static final Pattern OURS =
            Pattern.compile("(localhost/|docker\\.io/library/)?" + REPOSITORY + ":[0-9a-f]{16}");

    /// The Debian release that a Dockerfile has as its default base.
    private static final Pattern DEFAULT_BASE = Pattern.compile("BASE_IMAGE=debian:([a-z]+)");

    private static final String BASE_VARIABLE = "ORDEAL_BASE_IMAGE";

    /// The label of an image that has got the Java of this machine.
    private static final String LENT_JAVA = "dev.ordeal.image.lent-java";

    /// What BuildKit prints if it cannot get a base image.
    private static final Pattern MISSING_BASE =
            Pattern.compile("load metadata for|failed to resolve");

    private static final String BASE_HINT =
            "where no registry can be reached, make a base with .ci/base-image --local or name one in "
                    + BASE_VARIABLE;

    /// An image that the user has named. It is pulled if the engine lacks it.
    private static NodeImage named(String name, DockerClient docker, Consumer<String> notes) {
        try {
            if (inspect(docker, name).isEmpty()) {
                notes.accept("pulling the image " + name);
                // Without a tag, the engine would pull all of them.
                String tagged = name.matches(".*[:@][^/]*") ? name : name + ":latest";
                docker.pullImageCmd(tagged).start().awaitCompletion();
            }
            return new NodeImage(name);
        } catch (DockerException | DockerClientException e) {
            throw new ClusterException(
                    "the image %s is not on the Docker engine, and cannot be pulled (%s): build it, or pull it yourself"
                            .formatted(name, EngineCalls.describe(e)),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the cluster is being closed");
        }
    }

    /// Returns its name with the id that it has on the engine, which tells two builds of one tag apart.
    String describe(DockerClient docker) {
        return name + inspect(docker, name).map(image -> " (" + image.getId() + ")").orElse("");
    }

    /// Whether its programs run as another user than root.
    boolean hasOwnUser(DockerClient docker) {
        return inspect(docker, name)
                .map(InspectImageResponse::getConfig)
                .map(ContainerConfig::getUser)
                .filter(user -> !user.matches("|(root|0)(:.*)?"))
                .isPresent();
    }

    /// The image of a system, which is built, or pulled if the engine lacks it.
    static NodeImage of(ContainerImage system, DockerClient docker, Consumer<String> notes) {
        return system.imageName()
                .map(name -> named(name, docker, notes))
                .orElseGet(() -> built(system, docker, notes));
    }

    private static NodeImage built(
            ContainerImage system, DockerClient docker, Consumer<String> notes) {
        Path folder = system.imageFolder();
        if (!Files.exists(folder.resolve("Dockerfile"))) {
            throw new ClusterException(
                    "the nodes' image cannot be built: there is no "
                            + folder.resolve("Dockerfile"));
        }
        Optional<String> base =
                Optional.ofNullable(System.getenv(BASE_VARIABLE))
                        .filter(name -> !name.isBlank())
                        .or(() -> localBase(folder, docker));
        String name = REPOSITORY + ":" + hash(folder, base.orElse(""));
        Optional<InspectImageResponse> earlier = inspect(docker, name);
        if (earlier.isEmpty()) {
            notes.accept("building the nodes' image, which later runs reuse");
        }
        Build build = new Build(docker, folder, base, name);
        Optional<String> failure;
        // The engine does not cache a failure, so each run would wait for it again.
        if (system instanceof LendsJava lender
                && earlier.filter(NodeImage::hasLentJava).isPresent()) {
            failure = build.runWithJavaOf(lender);
        } else {
            failure = build.run();
            if (system instanceof LendsJava lender
                    && failure.orElse("").contains(LendsJava.NO_JAVA)) {
                notes.accept("its base offers no Java 25, so it gets the Java of this machine");
                failure = build.runWithJavaOf(lender);
            }
        }
        if (failure.isPresent()) {
            throw new ClusterException(
                    "the nodes' image cannot be built from %s: %s"
                            .formatted(folder, failure.get()));
        }
        removeOlder(docker, folder, name);
        earlier.flatMap(image -> inspect(docker, image.getId()))
                .filter(image -> image.getRepoTags() == null || image.getRepoTags().isEmpty())
                .ifPresent(replaced -> remove(docker, replaced.getId()));
        return new NodeImage(name);
    }

    private static boolean hasLentJava(InspectImageResponse image) {
        return Optional.ofNullable(image.getConfig())
                .map(ContainerConfig::getLabels)
                .filter(labels -> labels.containsKey(LENT_JAVA))
                .isPresent();
    }

    /// The base that `.ci/base-image` has made because no registry answers, if possible of the Dockerfile's own release.
    private static Optional<String> localBase(Path folder, DockerClient docker) {
        Path file = folder.resolve("Dockerfile");
        String text =
                new String(
                        ClusterException.attempt("read " + file, () -> Files.readAllBytes(file)),
                        UTF_8);
        return Stream.concat(
                        DEFAULT_BASE.matcher(text).results().map(match -> match.group(1)),
                        Stream.of("bookworm"))
                .map(release -> "ordeal-base:" + release)
                .filter(name -> inspect(docker, name).isPresent())
                .findFirst();
    }

    /// Removes images of earlier builds, which nobody needs. Each has some hundred megabytes.
    private static void removeOlder(DockerClient docker, Path folder, String newest) {
        List<Image> ofFolder =
                docker.listImagesCmd()
                        .withReferenceFilter(REPOSITORY)
                        .withLabelFilter(Map.of(OwnerLabels.IMAGE_FOLDER, folder.toString()))
                        .exec();
        for (Image image : ofFolder) {
            for (String tag : image.getRepoTags() == null ? new String[0] : image.getRepoTags()) {
                if (OURS.matcher(tag).matches() && !tag.endsWith(newest)) {
                    remove(docker, tag);
                }
            }
        }
    }

    private static void remove(DockerClient docker, String image) {
        try {
            docker.removeImageCmd(image).exec();
        } catch (ConflictException | NotFoundException e) {
            LOG.debug("{} is still used, or gone already", image);
        }
    }

    private static Optional<InspectImageResponse> inspect(DockerClient docker, String name) {
        try {
            return Optional.of(docker.inspectImageCmd(name).exec());
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    /// The build of the image with this name. Its methods return why it has failed; empty if it has succeeded.
    private record Build(DockerClient docker, Path folder, Optional<String> base, String name) {
        Optional<String> run() {
            return run(folder, Map.of(OwnerLabels.IMAGE_FOLDER, folder.toString()));
        }

        Optional<String> runWithJavaOf(LendsJava lender) {
            return run(
                    lender.imageFolderWithJava(),
                    Map.of(OwnerLabels.IMAGE_FOLDER, folder.toString(), LENT_JAVA, "true"));
        }

        private Optional<String> run(Path context, Map<String, String> labels) {
            List<String> arguments = new ArrayList<>(List.of("--tag=" + name));
            labels.forEach((key, value) -> arguments.add("--label=" + key + "=" + value));
            base.ifPresent(image -> arguments.add("--build-arg=BASE_IMAGE=" + image));
            arguments.add(context.toAbsolutePath().toString());
            try {
                return BuildKit.build(String.valueOf(docker.infoCmd().exec().getId()), arguments)
                        ? Optional.empty()
                        : runLegacyBuilder(context, labels);
            } catch (IOException e) {
                String why = String.valueOf(e.getMessage());
                return Optional.of(MISSING_BASE.matcher(why).find() ? why + "; " + BASE_HINT : why);
            }
        }

        private Optional<String> runLegacyBuilder(Path context, Map<String, String> labels) {
            BuildOutput output = new BuildOutput();
            try (BuildImageCmd build =
                    docker.buildImageCmd(context.toFile())
                            .withTags(Set.of(name))
                            .withLabels(new TreeMap<>(labels))
                            .withForcerm(true)) {
                base.ifPresent(image -> build.withBuildArg("BASE_IMAGE", image));
                build.exec(output).awaitImageId();
                return Optional.empty();
            } catch (DockerClientException | DockerException e) {
                String why = EngineCalls.describe(e);
                return Optional.of(
                        output.ofLastCommand()
                                        .map(lines -> "%s (%s)".formatted(lines, why))
                                        .orElse(why + "; " + BASE_HINT)
                                + ". "
                                + BuildKit.HINT);
            }
        }
    }

    /// Keeps what a build prints, because the engine's error has only the exit code of the command that failed.
    private static final class BuildOutput extends BuildImageResultCallback {
        private static final int QUOTED_LINES = 4;
        private final StringBuilder printed = new StringBuilder();

        @Override
        public void onNext(BuildResponseItem item) {
            printed.append(Objects.toString(item.getStream(), ""));
            super.onNext(item);
        }

        /// The last lines of the last step; empty unless that has run a command which printed some.
        Optional<String> ofLastCommand() {
            String[] steps =
                    printed.toString()
                            .replaceAll("\\e\\[[0-9;]*m", "")
                            .split("(?im)^step \\d+/\\d+ ?: ", -1);
            String last = steps[steps.length - 1];
            List<String> lines =
                    last.lines()
                            .skip(1)
                            .map(String::strip)
                            .filter(line -> !line.matches("|--->.*|Removing intermediate .*"))
                            .toList();
            return last.startsWith("RUN") && !lines.isEmpty()
                    ? Optional.of(
                            String.join(
                                    " ",
                                    lines.subList(
                                            Math.max(0, lines.size() - QUOTED_LINES),
                                            lines.size())))
                    : Optional.empty();
        }
    }

    private static String hash(Path folder, String more) {
        try (Stream<Path> files = Files.walk(folder)) {
            MessageDigest digest = Sha256.newDigest();
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                digest.update(("\n" + folder.relativize(file) + "\n").getBytes(UTF_8));
                try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
            digest.update(more.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        } catch (IOException e) {
            throw new ClusterException("cannot read " + folder + ": " + e, e);
        }
    }
}
