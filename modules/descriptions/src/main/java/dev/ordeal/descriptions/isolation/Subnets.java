package dev.ordeal.descriptions.isolation;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Moves the fixed subnets of a project that the engine already uses, because Docker refuses networks that overlap.
final class Subnets {
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?<![\\w.])((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)(?!\\w)|(?<![\\w:])\\p{XDigit}{1,4}(:\\p{XDigit}{0,4}){2,7}");

    /// Docker's own pools begin elsewhere.
    private static final Range PRIVATE = Range.of("10.128.0.0/9").orElseThrow();

    private Subnets() {}

    /// @param bits 32 or 128
    private record Range(BigInteger first, int prefix, int bits) {
        static Optional<Range> of(String text) {
            String[] parts = text.split("/", 2);
            if (!ADDRESS.matcher(parts[0]).matches()
                    || (parts.length == 2 && !parts[1].matches("\\d{1,3}"))) {
                return Optional.empty();
            }
            try {
                // A literal address is not looked up.
                byte[] address =
                        InetAddress.getByName(
                                        parts[0].contains(":") ? "[" + parts[0] + "]" : parts[0])
                                .getAddress();
                int bits = address.length * Byte.SIZE;
                int prefix = parts.length == 2 ? Math.min(bits, Integer.parseInt(parts[1])) : bits;
                return Optional.of(
                        new Range(
                                new BigInteger(1, address)
                                        .shiftRight(bits - prefix)
                                        .shiftLeft(bits - prefix),
                                prefix,
                                bits));
            } catch (UnknownHostException e) {
                return Optional.empty();
            }
        }

        BigInteger end() {
            return first.add(BigInteger.ONE.shiftLeft(bits - prefix));
        }

        boolean overlaps(Range other) {
            return bits == other.bits
                    && first.compareTo(other.end()) < 0
                    && other.first.compareTo(end()) < 0;
        }

        Range at(BigInteger address) {
            return new Range(address, prefix, bits);
        }

        String address() {
            int width = bits == 32 ? 8 : 16;
            return IntStream.rangeClosed(1, bits / width)
                    .mapToObj(part ->
                            first.shiftRight(bits - part * width)
                                    .mod(BigInteger.ONE.shiftLeft(width)))
                    .map(part -> part.toString(bits == 32 ? 10 : 16))
                    .collect(Collectors.joining(bits == 32 ? "." : ":"));
        }

        @Override
        public String toString() {
            return address() + "/" + prefix;
        }
    }

    /// @param used the subnets of the engine's networks
    static void isolate(ProjectModel project, List<String> used, Consumer<String> notes) {
        List<Range> onEngine = used.stream().flatMap(text -> Range.of(text).stream()).toList();
        List<Range> wanted =
                project.resources("networks").values().stream()
                        .flatMap(network -> network.path("ipam").path("config").valueStream())
                        .flatMap(pool -> Range.of(pool.path("subnet").asText()).stream())
                        .toList();
        List<Range> taken = new ArrayList<>(onEngine);
        taken.addAll(wanted);
        for (Range subnet : wanted) {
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

    private static Optional<Range> freeLike(Range subnet, List<Range> taken) {
        boolean isIpv4 = subnet.bits == 32;
        return Stream.iterate(
                        isIpv4 ? subnet.at(PRIVATE.first) : subnet,
                        candidate -> !isIpv4 || candidate.end().compareTo(PRIVATE.end()) <= 0,
                        candidate -> candidate.at(candidate.end()))
                .limit(1 << 16)
                .filter(candidate -> taken.stream().noneMatch(candidate::overlaps))
                .findFirst();
    }

    private static String moved(String text, Range from, Range to) {
        return Range.of(text)
                .filter(from::overlaps)
                .map(address ->
                        address.at(address.first.subtract(from.first).add(to.first)).address())
                .orElse(text);
    }
}
