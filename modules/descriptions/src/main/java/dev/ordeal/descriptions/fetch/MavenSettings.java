package dev.ordeal.descriptions.fetch;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// The parts of Maven's `settings.xml` that decide where files come from, read as Maven reads them.
///
/// @param central the address of Maven Central or of its mirror, with a slash at the end
record MavenSettings(URI central, Path repository, List<Proxy> proxies) {
    private static final URI CENTRAL = URI.create("https://repo.maven.apache.org/maven2/");

    /// Parts of a text that Maven replaces: `${user.home}`, `${env.HOME}`.
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(env\\.)?([^}]+)}");

    record Proxy(String protocol, String host, int port, String direct) {
        boolean serves(String to) {
            return Stream.of(direct.split("[|,]"))
                    .map(String::strip)
                    .filter(pattern -> !pattern.isEmpty())
                    .noneMatch(pattern ->
                            Pattern.compile(
                                            Pattern.quote(pattern).replace("*", "\\E.*\\Q"),
                                            Pattern.CASE_INSENSITIVE)
                                    .matcher(to)
                                    .matches());
        }
    }

    /// @param file beside which the local repository usually is
    static MavenSettings read(Path file) {
        Path repository = file.resolveSibling("repository");
        if (!Files.isRegularFile(file)) {
            return new MavenSettings(CENTRAL, repository, List.of());
        }
        try {
            DocumentBuilder reader =
                    DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            Element settings = reader.parse(file.toFile()).getDocumentElement();
            String other = text(settings, "localRepository");
            return new MavenSettings(
                    mirror(all(settings, "mirror")),
                    other.isEmpty() ? repository : Path.of(other),
                    all(settings, "proxy").stream()
                            .filter(proxy -> !text(proxy, "active").equals("false"))
                            .map(MavenSettings::proxy)
                            .toList());
        } catch (IOException
                | ParserConfigurationException
                | SAXException
                | IllegalArgumentException e) {
            throw new IllegalStateException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static Proxy proxy(Element proxy) {
        String protocol = text(proxy, "protocol");
        String port = text(proxy, "port");
        return new Proxy(
                protocol.isEmpty() ? "http" : protocol,
                text(proxy, "host"),
                port.isEmpty() ? 8080 : Integer.parseInt(port),
                text(proxy, "nonProxyHosts"));
    }

    /// The mirror that names only Maven Central, or else the first one that includes it.
    private static URI mirror(List<Element> mirrors) {
        return Stream.concat(
                        mirrors.stream().filter(it -> text(it, "mirrorOf").equals("central")),
                        mirrors.stream().filter(it -> includesCentral(text(it, "mirrorOf"))))
                .findFirst()
                .map(mirror -> URI.create(text(mirror, "url").replaceFirst("/?$", "/")))
                .orElse(CENTRAL);
    }

    /// A later part may exclude what an earlier one includes: `external:*,!central`.
    private static boolean includesCentral(String mirrorOf) {
        List<String> parts = Stream.of(mirrorOf.split(",")).map(String::strip).toList();
        return parts.stream()
                .filter(part -> part.equals("central") || part.equals("!central"))
                .findFirst()
                .map(part -> part.equals("central"))
                .orElse(parts.contains("*") || parts.contains("external:*"));
    }

    private static List<Element> all(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        List<Element> elements = new ArrayList<>();
        for (int i = 0; i < found.getLength(); i++) {
            elements.add((Element) found.item(i));
        }
        return elements;
    }

    private static String text(Element element, String name) {
        NodeList found = element.getElementsByTagName(name);
        String text = found.getLength() == 0 ? "" : found.item(0).getTextContent().strip();
        return VARIABLE.matcher(text)
                .replaceAll(variable ->
                        Matcher.quoteReplacement(
                                Optional.ofNullable(
                                                variable.group(1) == null
                                                        ? System.getProperty(variable.group(2))
                                                        : System.getenv(variable.group(2)))
                                        .orElse(variable.group())));
    }
}
