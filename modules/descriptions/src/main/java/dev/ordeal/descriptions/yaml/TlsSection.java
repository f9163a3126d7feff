package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.http.Tls;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The key `http.tls`, with the scheme of `http.to`: which ports speak HTTPS, and how their certificates are verified.
///
/// @param ports the names of those that speak HTTPS
record TlsSection(Tls tls, List<String> ports) {
    static TlsSection read(Section file, Path here) {
        String scheme = HttpTarget.read(file).map(HttpTarget::scheme).orElse("");
        Optional<Section> section = file.section("http").flatMap(http -> http.section("tls"));
        boolean clientsUseTls = scheme.isEmpty() ? section.isPresent() : scheme.equals("https");
        List<String> usual = clientsUseTls ? List.of(TestedSystem.CLIENT) : List.of();
        Tls typed = section.map(keys -> readTls(keys, here)).orElse(Tls.DEFAULT);
        List<String> ports = section.flatMap(TlsSection::readPorts).orElse(usual);
        section.ifPresent(Section::nothingElse);
        if (!scheme.isEmpty() && ports.contains(TestedSystem.CLIENT) != clientsUseTls) {
            section.orElseThrow()
                    .problem(
                            "ports",
                            "http.to begins with %s://, so http.tls.ports must %s client"
                                    .formatted(scheme, clientsUseTls ? "include" : "leave out"));
        }
        return new TlsSection(typed, ports);
    }

    private static Optional<List<String>> readPorts(Section keys) {
        return keys.isEmptyList("ports") ? Optional.of(List.of()) : keys.optionalTexts("ports");
    }

    private static Tls readTls(Section keys, Path here) {
        return new Tls(
                keys.oneOrMore("ca").stream()
                        .flatMap(path -> readCertificates(keys, here, path).stream())
                        .toList(),
                keys.optionalText("name").orElse(""));
    }

    private static List<Certificate> readCertificates(Section keys, Path here, String path) {
        try (InputStream in = Files.newInputStream(here.resolve(path))) {
            List<Certificate> certificates =
                    List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
            if (certificates.isEmpty()) {
                keys.problem("ca", path + " is empty: it must have certificates in PEM format");
            }
            return certificates;
        } catch (IOException | InvalidPathException e) {
            keys.problem("ca", "there is no readable file \"%s\" in %s".formatted(path, here));
        } catch (CertificateException e) {
            keys.problem("ca", path + " must have certificates in PEM format, and no key");
        }
        return List.of();
    }

    /// Adds a problem for each port that no service has, since a misspelt name would leave its port without TLS.
    void requireAmong(Section file, Collection<String> names) {
        for (String port : ports) {
            if (!names.contains(port) && !port.matches(TestedSystem.CLIENT + "|\\d+")) {
                file.problem(
                        "http",
                        "http.tls.ports: there is no port \"%s\"; choose from %s"
                                .formatted(port, String.join(", ", names)));
            }
        }
    }

    /// Returns the settings for one service, whose name its certificates must have unless `name` is given.
    ///
    /// @param service empty for numbered nodes
    TlsSection forService(String service) {
        return ports.isEmpty() ? this : new TlsSection(tls.withDefaultName(service), ports);
    }

    /// Returns how to reach the port with this name.
    Endpoint endpoint(String port, Address address) {
        return new Endpoint(address, ports.contains(port) ? tls : null);
    }
}
