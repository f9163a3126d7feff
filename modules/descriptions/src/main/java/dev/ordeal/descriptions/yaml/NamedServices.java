package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the key `services`, and checks how they fit together.
final class NamedServices {
    /// The keys of a file without `services` that now belong to each of them.
    private static final List<String> OF_EACH =
            List.of(
                    "start",
                    "ports",
                    "files",
                    "ready",
                    "leader",
                    "chores",
                    "faults",
                    "stop_signal",
                    "stop_grace_period",
                    "data_files");

    private final Section file;
    private final UserCommands commands;
    private final NodeIdentities identities;
    final List<Pattern> leaderLines = new ArrayList<>();
    private final Map<String, Section> sections = new LinkedHashMap<>();
    final List<ServiceDescription> all = new ArrayList<>();
    final List<ServiceReader.Chore> chores = new ArrayList<>();
    final List<FaultDefinition> faults = new ArrayList<>();

    /// Null: no service has `leader`.
    @Nullable Leaders leaders;

    /// The service that has.
    String led = "";

    NamedServices(Section file, UserCommands commands, NodeIdentities identities) {
        this.identities = identities;
        this.file = file;
        this.commands = commands;
        OF_EACH.forEach(key ->
                file.refuse(key, key + " belongs to a service: move it under services.NAME"));
        file.refuse(
                "nodes",
                "nodes cannot be combined with services: write  count: 2  under each service instead");
        List.of("attach", "compose", "links", "members")
                .forEach(key ->
                        file.refuse(
                                key,
                                key + " cannot be combined with services: remove one of them"));
        Section services = file.section("services").orElseThrow();
        services.keys().forEach(name -> read(services, name));
        all.forEach(this::checkOrder);
        Optional<HttpTarget> target = HttpTarget.read(file);
        target.ifPresent(to -> to.requireAmong(services.keys()));
        if (target.isEmpty()
                && all.stream()
                        .flatMap(it -> it.ports().stream())
                        .noneMatch(port -> port.name().equals(TestedSystem.CLIENT))) {
            file.problem(
                    "services",
                    "no service has a port named client: add  ports: {client: 8000}  to the service that clients call");
        }
        int nodes = all.stream().mapToInt(ServiceDescription::count).sum();
        if (nodes > Services.MOST_NODES) {
            file.problem(
                    "services",
                    "the services have %s nodes in total, but the limit is %s"
                            .formatted(nodes, Services.MOST_NODES));
        }
    }

    private void read(Section services, String name) {
        Section service = services.section(name).orElseThrow();
        sections.put(name, service);
        ServiceReader reader = new ServiceReader(file, service, name, commands);
        service.require("start");
        all.add(
                new ServiceDescription(
                        name,
                        service.number("count", 1, ClusterSpec.MOST).orElse(1),
                        reader.ports,
                        reader.launch(reader.templates(file, "environment")),
                        reader.ready(),
                        service.optionalTexts("after").orElse(List.of())));
        leaderLines.addAll(reader.leaderLines());
        reader.leaders(identities)
                .ifPresent(found -> {
                    if (leaders != null) {
                        service.problem(
                                "leader",
                                "only one service can have leader, and " + led + " has it");
                    }
                    leaders = found;
                    led = name;
                });
        chores.addAll(reader.chores());
        for (FaultDefinition fault : reader.faults(List.of())) {
            if (faults.stream().anyMatch(other -> other.name().equals(fault.name()))) {
                service.problem(
                        "faults",
                        "another service also has a fault \"%s\": rename one of them"
                                .formatted(fault.name()));
            }
            faults.add(fault);
        }
        service.nothingElse();
        whyNotNamed(name, services.keys()).ifPresent(why -> services.problem(name, why));
    }

    private static Optional<String> whyNotNamed(String name, Set<String> names) {
        if (!name.matches("[a-z][a-z0-9-]{0,49}")) {
            return Optional.of(
                    "a service name must be a host name of up to 50 lowercase letters, digits and dashes, not \"%s\""
                            .formatted(name));
        }
        String stem = name.replaceFirst("-\\d+$", "");
        if (!stem.equals(name) && names.contains(stem)) {
            return Optional.of(
                    "%s would be the name of a node of %s: rename it".formatted(name, stem));
        }
        return Optional.of("another machine is called " + name + ": rename the service")
                .filter(why -> Services.isReserved(name));
    }

    private void checkOrder(ServiceDescription service) {
        Section section = Objects.requireNonNull(sections.get(service.name()));
        for (String other : service.after()) {
            if (!sections.containsKey(other)) {
                section.problem(
                        "after",
                        "after: there is no service \"%s\"; choose from %s"
                                .formatted(other, String.join(", ", sections.keySet())));
            }
        }
        Set<String> awaited = new HashSet<>(service.after());
        for (int depth = 0; depth < all.size(); depth++) {
            all.stream()
                    .filter(it -> awaited.contains(it.name()))
                    .forEach(it -> awaited.addAll(it.after()));
        }
        if (awaited.contains(service.name())) {
            section.problem("after", "after: %s would wait for itself".formatted(service.name()));
        }
    }
}
