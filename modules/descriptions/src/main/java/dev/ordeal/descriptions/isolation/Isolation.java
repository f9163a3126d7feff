package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.descriptions.image.BuiltImages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Rewrites a project so that its containers, volumes, networks and images have no name in common with the user's own, and refuses the keys
/// that reach past a container. [BindMounts], [HostPorts], [Subnets] and [ClosedNetworks] do the rest.
final class Isolation {
    /// Keys with which a container can join a namespace of the host or of another container.
    private static final List<String> NAMESPACES = List.of("network_mode", "pid", "ipc");

    /// Keys that give access to the host's devices, to the engine, or to resources that a plugin manages.
    private static final List<String> PRIVILEGES =
            List.of("privileged", "devices", "use_api_socket", "provider");

    private final ProjectModel project;
    private final SharedResources shared;

    /// The services that had a `container_name`, by that name.
    private final Map<String, String> servicesByContainer = new HashMap<>();

    Isolation(ProjectModel project, SharedResources shared) {
        this.project = project;
        this.shared = shared;
    }

    /// @param labels for everything that the engine creates for the project
    void rename(Map<String, String> labels) {
        project.root().remove("name");
        project.services().forEach(this::replaceContainerName);
        // A proxy of the user's that watches the engine would send real requests to containers with
        // its labels.
        boolean watchesEngine =
                project.services().values().stream().anyMatch(Isolation::mountsEngineSocket);
        project.services()
                .forEach((name, service) -> {
                    NAMESPACES.forEach(key -> isolateNamespace(name, service, key));
                    isolateReferences(name, service);
                    PRIVILEGES.stream()
                            .filter(key ->
                                    service.path(key).asBoolean() || !service.path(key).isEmpty())
                            .forEach(key ->
                                    shared.require(
                                            name + "." + key,
                                            "%s has %s, and so can reach past its container"
                                                    .formatted(name, key)));
                    service.remove("logging");
                    if (!watchesEngine) {
                        service.remove("labels");
                    }
                    addLabels(service, labels);
                });
        project.resources("volumes").forEach((name, volume) -> isolateVolume(name, volume, labels));
        project.resources("networks")
                .forEach((name, network) -> isolateNetwork(name, network, labels));
    }

    private static boolean mountsEngineSocket(ObjectNode service) {
        return service.path("volumes")
                .valueStream()
                .anyMatch(entry -> Mount.of(entry).source().endsWith("docker.sock"));
    }

    /// The other services still resolve the name, as an alias.
    private void replaceContainerName(String name, ObjectNode service) {
        JsonNode container = service.remove("container_name");
        if (container == null) {
            return;
        }
        servicesByContainer.put(container.asText(), name);
        for (String network : ProjectModel.keys(service.path("networks"))) {
            service.withObjectProperty("networks")
                    .withObjectProperty(network)
                    .withArrayProperty("aliases")
                    .add(container);
        }
    }

    private void isolateNamespace(String name, ObjectNode service, String key) {
        String mode = service.path(key).asText();
        String owner = servicesByContainer.get(mode.replaceFirst("^container:", ""));
        if (mode.startsWith("container:") && owner != null) {
            service.put(key, "service:" + owner);
        } else if (!mode.matches("|bridge|default|none|private|shareable|service:.*")) {
            shared.require(
                    name + "." + key,
                    "%s has %s: %s, which is outside of its project".formatted(name, key, mode));
        }
    }

    private void isolateReferences(String name, ObjectNode service) {
        List<String> lenders = ProjectModel.texts(service.path("volumes_from"));
        for (int i = 0; i < lenders.size(); i++) {
            String[] parts = lenders.get(i).split(":", 3);
            if (parts.length == 1 || !parts[0].equals("container")) {
                continue;
            }
            String lender = servicesByContainer.get(parts[1]);
            if (lender == null) {
                shared.require(
                        name + ".volumes_from",
                        "%s would mount the volumes of your container %s"
                                .formatted(name, parts[1]));
            } else {
                service.withArrayProperty("volumes_from")
                        .set(i, lender + (parts.length == 3 ? ":" + parts[2] : ""));
            }
        }
        if (!service.path("external_links").isEmpty()) {
            shared.require(
                    name + ".external_links", name + " has external_links to containers of yours");
        }
    }

    private void isolateVolume(String name, ObjectNode volume, Map<String, String> labels) {
        if (isExternal(volume)) {
            shared.require(
                    "volumes." + name,
                    "the volume %s is external, and holds your data".formatted(name));
            return;
        }
        JsonNode options = volume.path("driver_opts");
        boolean isOnEngine = options.isEmpty() || options.path("type").asText().equals("tmpfs");
        if (!volume.path("driver").asText("local").equals("local") || !isOnEngine) {
            shared.require(
                    "volumes." + name,
                    "the volume %s has a driver or driver_opts, and so may hold your data"
                            .formatted(name));
        }
        volume.remove("name");
        addLabels(volume, labels);
    }

    private void isolateNetwork(String name, ObjectNode network, Map<String, String> labels) {
        if (isExternal(network)) {
            shared.require(
                    "networks." + name,
                    "the network %s is external, and leads to your containers".formatted(name));
            return;
        }
        String driver = network.path("driver").asText();
        if (!isBridge(network)) {
            shared.require(
                    "networks." + name,
                    "the network %s has the driver %s, and so leads out of the project"
                            .formatted(name, driver));
        }
        network.remove("name");
        if (network.path("driver_opts") instanceof ObjectNode options) {
            options.remove("com.docker.network.bridge.name");
        }
        addLabels(network, labels);
    }

    static boolean isBridge(JsonNode network) {
        return network.path("driver").asText("bridge").matches("bridge|");
    }

    static boolean isExternal(JsonNode resource) {
        return resource.path("external").asBoolean() || resource.path("external").isObject();
    }

    /// Gives the images that the project builds tags of our own, and keeps it from updating the user's images.
    ///
    /// @param exists whether the engine has an image with a name
    void retagImages(Predicate<String> exists) throws IOException {
        Map<String, String> tags = new HashMap<>();
        String dockerfiles = dockerfiles();
        project.services()
                .forEach((name, service) -> {
                    if (!service.path("pull_policy").asText("never").matches("never|build")) {
                        service.put("pull_policy", "missing");
                    }
                    if (!(service.path("build") instanceof ObjectNode build)) {
                        return;
                    }
                    String image = service.path("image").asText();
                    if (isBase(image, dockerfiles)) {
                        if (exists.test(image)) {
                            shared.require(
                                    name + ".image",
                                    "building %s would replace your image %s, which another Dockerfile needs by that name"
                                            .formatted(name, image));
                        }
                        return;
                    }
                    build.remove(List.of("tags", "cache_to"));
                    addLabels(build, Map.of(BuiltImages.LABEL, "true"));
                    String tag = BuiltImages.tagOf(name + build);
                    service.put("image", tag);
                    tags.put(withTag(image), tag);
                });
        for (ObjectNode service : project.services().values()) {
            String built = tags.get(withTag(service.path("image").asText()));
            if (built != null && !service.has("build")) {
                service.put("image", built);
            }
        }
    }

    private static String withTag(String image) {
        return image.matches(".*:[^/]*") ? image : image + ":latest";
    }

    private static boolean isBase(String image, String dockerfiles) {
        String name = Pattern.quote(image.replaceFirst(":latest$", ""));
        return !image.isEmpty()
                && Pattern.compile(
                                "(?im)(^\\h*FROM\\h+(--\\S+\\h+)*|--from=)"
                                        + name
                                        + "(:latest)?(\\s|$)")
                        .matcher(dockerfiles)
                        .find();
    }

    private String dockerfiles() throws IOException {
        StringBuilder texts = new StringBuilder();
        for (ObjectNode service : project.services().values()) {
            JsonNode build = service.path("build");
            Path file =
                    Path.of(ProjectModel.unescaped(build.path("context").asText()))
                            .resolve(build.path("dockerfile").asText("Dockerfile"));
            if (build.isObject() && Files.isRegularFile(file)) {
                texts.append(Files.readString(file, StandardCharsets.ISO_8859_1)).append('\n');
            }
        }
        return texts.toString();
    }

    private static void addLabels(ObjectNode resource, Map<String, String> labels) {
        labels.forEach(resource.withObjectProperty("labels")::put);
    }
}
