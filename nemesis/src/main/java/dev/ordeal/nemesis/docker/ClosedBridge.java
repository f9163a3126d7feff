package dev.ordeal.nemesis.docker;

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
    /// answers only for the names of containers.
    public static final String DNS = "127.0.0.1";

    /// The facts from `docker info` that decide how a network can be left without a way out.
    public record Engine(String operatingSystem, String serverVersion) {
        /// Whether to block the way out of a network with a gateway that nobody has. Not on Docker Desktop, where answers through published
        /// ports need the real gateway. Nor for an internal network since Docker 25, which has no default route and refuses a gateway.
        public boolean needsUnusedGateway(boolean isInternal) {
            boolean isBeforeDocker25 = serverVersion.matches("(1?\\d|2[0-4])\\..*");
            return !operatingSystem.contains("Docker Desktop") && (!isInternal || isBeforeDocker25);
        }
    }

    private ClosedBridge() {}
}
