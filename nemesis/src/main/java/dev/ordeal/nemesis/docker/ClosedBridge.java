package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.helper.HelperProgram;
import java.util.List;
import java.util.Map;

/// The settings that leave a bridge network of the engine without a way out, while its published ports keep working.
///
/// The default route of its containers leads to an address that nobody has, so they reach only their own subnet. The engine's proxy for
/// published ports connects from within that subnet. An `internal` network is no alternative: it publishes no ports, and older engines
/// still route from it to every address of the host.
public final class ClosedBridge {
    /// The auxiliary addresses that the bridge driver takes as the default gateways of containers.
    public static final String IPV4_GATEWAY = "DefaultGatewayIPv4";

    public static final String IPV6_GATEWAY = "DefaultGatewayIPv6";

    /// Without NAT, a container that changes its own routes still gets no answer from another machine.
    public static final Map<String, String> OPTIONS =
            Map.of("com.docker.network.bridge.enable_ip_masquerade", "false");

    /// The engine's resolver forwards foreign names from the host. With the container's own loopback as its upstream server, it
    /// answers only for the names of containers. Some engines [need a server that answers][Engine#needsNameServer] instead.
    public static final String DNS = "127.0.0.1";

    /// The command of a container of the helper's image that answers every DNS query with "no such name".
    public static final List<String> NAME_SERVER = List.of(HelperProgram.IN_CONTAINER, "dns");

    /// The facts from `docker info` that decide how a network can be left without a way out.
    public record Engine(String operatingSystem, String serverVersion) {
        /// Whether to block the way out of a network with a gateway that nobody has. Not on Docker Desktop, where answers through published
        /// ports need the real gateway. Nor for an internal network since Docker 25, which has no default route and refuses a gateway.
        public boolean needsUnusedGateway(boolean isInternal) {
            return !isDesktop() && (!isInternal || isBefore(25));
        }

        /// Whether the networks need a [name server][#NAME_SERVER] of ours, so that the lookup of an unknown name fails at once. Before
        /// Docker 24, the engine's resolver stays silent if no upstream server answers, and a lookup waits for its timeout. The server
        /// needs an address in a subnet of our choice, which the networks on Docker Desktop do not have.
        public boolean needsNameServer() {
            return !isDesktop() && isBefore(24);
        }

        private boolean isDesktop() {
            return operatingSystem.contains("Docker Desktop");
        }

        private boolean isBefore(int majorVersion) {
            String major = serverVersion.replaceFirst("\\..*", "");
            return major.matches("\\d{1,2}") && Integer.parseInt(major) < majorVersion;
        }
    }

    private ClosedBridge() {}
}
