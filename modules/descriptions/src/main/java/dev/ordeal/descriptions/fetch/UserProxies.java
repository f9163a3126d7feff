package dev.ordeal.descriptions.fetch;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses the proxy for a download: that of Maven's settings, then that of the environment (`HTTPS_PROXY`), then Java's own.
final class UserProxies extends ProxySelector {
    private final List<MavenSettings.Proxy> proxies;

    UserProxies(List<MavenSettings.Proxy> ofMaven, Map<String, String> environment) {
        proxies = new ArrayList<>(ofMaven);
        String direct =
                Stream.of(variable(environment, "no_proxy").split(","))
                        .map(String::strip)
                        .filter(host -> !host.isEmpty())
                        // A domain stands for its hosts too.
                        .map(host -> host.startsWith(".") ? "*" + host : host + "|*." + host)
                        .collect(Collectors.joining("|"));
        for (String protocol : List.of("https", "http")) {
            address(variable(environment, protocol + "_proxy"))
                    .ifPresent(address -> {
                        int port = address.getPort() < 0 ? 80 : address.getPort();
                        String host = address.getHost();
                        proxies.add(new MavenSettings.Proxy(protocol, host, port, direct));
                    });
        }
    }

    private static String variable(Map<String, String> environment, String name) {
        return environment.getOrDefault(
                name, environment.getOrDefault(name.toUpperCase(Locale.ROOT), ""));
    }

    private static Optional<URI> address(String text) {
        try {
            return Optional.of(URI.create(text.contains("://") ? text : "http://" + text))
                    .filter(address -> address.getHost() != null);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// A proxy for HTTP serves HTTPS too, if there is no other.
    @Override
    public List<Proxy> select(URI to) {
        return Stream.of(to.getScheme(), "http")
                .flatMap(it ->
                        proxies.stream().filter(proxy -> proxy.protocol().equalsIgnoreCase(it)))
                .filter(proxy -> proxy.serves(to.getHost()))
                .findFirst()
                .map(it -> InetSocketAddress.createUnresolved(it.host(), it.port()))
                .map(address -> List.of(new Proxy(Proxy.Type.HTTP, address)))
                .or(() -> Optional.ofNullable(ProxySelector.getDefault()).map(it -> it.select(to)))
                .orElse(List.of(Proxy.NO_PROXY));
    }

    @Override
    public void connectFailed(URI to, SocketAddress proxy, IOException e) {
        // The download fails with this exception.
    }
}
