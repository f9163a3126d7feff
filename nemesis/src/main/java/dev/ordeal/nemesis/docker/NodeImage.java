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
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.Image;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The image for nodes. If it is built from a folder, its name has a digest of that, so it is built again only when that changes.
record NodeImage(String name) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeImage.class);
    private static final String REPOSITORY = "ordeal-node";

    /// The tag of images that are made here; others, such as the one for compose, have other tags.
    private static final Pattern OURS = Pattern.compile(REPOSITORY + ":[0-9a-f]{16}");

    /// A base image that was made on this machine because no registry answers, see `.ci/base-image`. It is preferred.
    private static final String LOCAL_BASE = "ordeal-base:bookworm";

    private static final String BASE_VARIABLE = "ORDEAL_BASE_IMAGE";

    /// An image that the user has named. It is pulled if the engine lacks it.
    static NodeImage named(String name, DockerClient docker, Consumer<String> notes) {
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
                            .formatted(name, DockerHost.oneLine(e)),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the cluster is being closed");
        }
    }

    /// Whether its programs run as another user than root.
    boolean hasOwnUser(DockerClient docker) {
        return inspect(docker, name)
                .map(InspectImageResponse::getConfig)
                .map(ContainerConfig::getUser)
                .filter(user -> !user.matches("|(root|0)(:.*)?"))
                .isPresent();
    }

    static NodeImage of(Path folder, DockerClient docker) {
        if (!Files.exists(folder.resolve("Dockerfile"))) {
            throw new ClusterException(
                    "the nodes' image cannot be built: there is no "
                            + folder.resolve("Dockerfile"));
        }
        Optional<String> base =
                Optional.ofNullable(System.getenv(BASE_VARIABLE))
                        .filter(name -> !name.isBlank())
                        .or(() -> inspect(docker, LOCAL_BASE).map(found -> LOCAL_BASE));
        // The base may have been rebuilt under the same name.
        String baseId =
                base.flatMap(name -> inspect(docker, name))
                        .map(InspectImageResponse::getId)
                        .orElse("");
        String name = REPOSITORY + ":" + hash(folder, base.orElse("") + baseId);
        if (inspect(docker, name).isEmpty()) {
            build(docker, folder, base, name);
            removeOlder(docker, folder, name);
        }
        return new NodeImage(name);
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
                if (OURS.matcher(tag).matches() && !tag.equals(newest)) {
                    try {
                        docker.removeImageCmd(tag).exec();
                    } catch (ConflictException | NotFoundException e) {
                        LOG.debug("{} is still used, or gone already", tag);
                    }
                }
            }
        }
    }

    private static Optional<InspectImageResponse> inspect(DockerClient docker, String name) {
        try {
            return Optional.of(docker.inspectImageCmd(name).exec());
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    private static void build(
            DockerClient docker, Path folder, Optional<String> base, String name) {
        try (BuildImageCmd build =
                docker.buildImageCmd(folder.toFile())
                        .withTags(Set.of(name))
                        .withLabels(Map.of(OwnerLabels.IMAGE_FOLDER, folder.toString()))
                        .withRemove(true)) {
            base.ifPresent(image -> build.withBuildArg("BASE_IMAGE", image));
            build.exec(new BuildImageResultCallback()).awaitImageId();
        } catch (DockerClientException e) {
            throw new ClusterException(
                    "the nodes' image cannot be built from %s: %s; where no registry can be reached, make a base with .ci/base-image --local or name one in %s"
                            .formatted(
                                    folder,
                                    String.valueOf(e.getMessage()).replaceAll("\\s+", " "),
                                    BASE_VARIABLE),
                    e);
        }
    }

    private static String hash(Path folder, String more) {
        try (Stream<Path> files = Files.walk(folder)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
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
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
