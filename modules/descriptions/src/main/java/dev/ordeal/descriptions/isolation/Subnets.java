package dev.ordeal.descriptions.isolation;

import dev.ordeal.descriptions.compose.Subnet;
import inet.ipaddr.IPAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Moves the fixed subnets of a project that the engine already uses, because Docker refuses networks that overlap.
final class Subnets {
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?<![\\w.])((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)(?!\\w)|(?<![\\w:])\\p{XDigit}{1,4}(:\\p{XDigit}{0,4}){2,7}");

    /// Docker's own pools begin elsewhere.
    private static final IPAddress PRIVATE = Subnet.read("10.128.0.0/9").orElseThrow();

    private Subnets() {}

    /// @param used the subnets of the engine's networks
    static void isolate(ProjectModel project, List<String> used, Consumer<String> notes) {
        List<IPAddress> onEngine = used.stream().flatMap(Subnets::parse).toList();
        List<IPAddress> wanted = of(project);
        List<IPAddress> taken = new ArrayList<>(onEngine);
        taken.addAll(wanted);
        for (IPAddress subnet : wanted) {
            if (onEngine.stream().anyMatch(subnet::overlaps)) {
                freeLike(subnet, taken)
                        .ifPresent(free -> {
                            taken.add(free);
                            project.replaceTexts(text ->
                                    ADDRESS.matcher(text)
                                            .replaceAll(
                                                    match -> moved(match.group(), subnet, free)));
                            notes.accept(
                                    "the subnet %s is in use, so this run has %s. Addresses in the compose file move with it, but those in other files do not"
                                            .formatted(subnet, free));
                        });
            }
        }
    }

    /// The subnets that a project names.
    static List<IPAddress> of(ProjectModel project) {
        return project.resources("networks").values().stream()
                .flatMap(network -> network.path("ipam").path("config").valueStream())
                .flatMap(pool -> parse(pool.path("subnet").asText()))
                .toList();
    }

    static Stream<IPAddress> parse(String text) {
        return Subnet.parse(text).map(Subnet::block).stream();
    }

    private static Optional<IPAddress> freeLike(IPAddress subnet, List<IPAddress> taken) {
        int prefix = subnet.getPrefixLength();
        return Stream.iterate(
                        subnet.isIPv4() ? PRIVATE.getLower().toPrefixBlock(prefix) : subnet,
                        candidate ->
                                subnet.isIPv4()
                                        ? PRIVATE.contains(candidate)
                                        : !candidate.includesMax(),
                        candidate -> candidate.incrementBoundary(1).toPrefixBlock(prefix))
                .limit(1 << 16)
                .filter(candidate -> taken.stream().noneMatch(candidate::overlaps))
                .findFirst();
    }

    private static String moved(String text, IPAddress from, IPAddress to) {
        return Subnet.read(text)
                .filter(from::contains)
                .map(address -> address.mask(from.getHostMask()).bitwiseOr(to.getLower()))
                .map(address -> address.withoutPrefixLength().toString())
                .orElse(text);
    }
}
