package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.SystemSource;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.util.Optional;

/// Finds systems by the name of the YAML file that describes them. A system has the facets that its description has; their methods are
/// those of [YamlSystem].
public final class YamlSource implements SystemSource {
    @Override
    public Optional<TestedSystem> named(String name) {
        if (!name.endsWith(".yaml") && !name.endsWith(".yml")) {
            return Optional.empty();
        }
        return Optional.of(of(Description.read(requireFile(Path.of(name)))));
    }

    /// Reads a description whose client and claims a test in Java supplies, so that the file may lack them.
    public static TestedSystem readForOtherClient(Path file) {
        return of(Description.readForOtherClient(requireFile(file)));
    }

    private static Path requireFile(Path file) {
        if (!DescriptionFiles.exists(file)) {
            throw new InvalidSystemException(
                    "there is no file " + file + ": ordeal init writes one to begin with");
        }
        return file;
    }

    static TestedSystem of(Description description) {
        ForeignNodes nodes = description.attached;
        boolean changesMembers = description.leaders != null && description.leaders.changeMembers();
        ComposedServices composed = description.composed;
        if (composed != null && changesMembers) {
            return new ChangingImages(description, composed);
        }
        if (composed != null) {
            return description.tellsLeader()
                    ? new LedImages(description, composed)
                    : new ImageSystem(description, composed);
        }
        if (!description.tellsLeader()) {
            return nodes == null
                    ? new YamlSystem(description)
                    : new AttachedSystem(description, nodes);
        }
        if (nodes == null) {
            return changesMembers ? new Changing(description) : new Led(description);
        }
        return changesMembers
                ? new ChangingAttached(description, nodes)
                : new LedAttached(description, nodes);
    }

    private static final class Led extends YamlSystem implements Leadership {
        Led(Description description) {
            super(description);
        }
    }

    private static final class Changing extends YamlSystem implements Membership {
        Changing(Description description) {
            super(description);
        }
    }

    private static final class LedAttached extends AttachedSystem implements Leadership {
        LedAttached(Description description, ForeignNodes nodes) {
            super(description, nodes);
        }
    }

    private static final class ChangingAttached extends AttachedSystem implements Membership {
        ChangingAttached(Description description, ForeignNodes nodes) {
            super(description, nodes);
        }
    }

    /// The changes of the members are drawn among all services, so each of them must be a member.
    private static final class ChangingImages extends ImageSystem implements Membership {
        ChangingImages(Description description, ComposedServices composed) {
            super(description, composed);
        }

        @Override
        public Optional<String> whyNoRemoval() {
            return super.whyNoRemoval().or(this::whyNotOnlyMembers);
        }

        @Override
        public Optional<String> whyNoTransfer() {
            return super.whyNoTransfer().or(this::whyNotOnlyMembers);
        }

        @Override
        public Optional<String> whyNoDemotion() {
            return super.whyNoDemotion().or(this::whyNotOnlyMembers);
        }

        private Optional<String> whyNotOnlyMembers() {
            Services services = services(usualNodes());
            return services.nodes().stream()
                    .filter(node -> !services.clientNodes().contains(node))
                    .findFirst()
                    .map(node ->
                            "in simulation, members can only change if all services are among compose.nodes, but %s is not: list it under compose.without"
                                    .formatted(node));
        }
    }

    private static final class LedImages extends ImageSystem implements Leadership {
        LedImages(Description description, ComposedServices composed) {
            super(description, composed);
        }
    }
}
