package dev.ordeal.descriptions.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MavenSettingsTest {
    private static final String CENTRAL = "https://repo.maven.apache.org/maven2/";

    @TempDir private Path folder;

    private MavenSettings settings(String content) throws IOException {
        return MavenSettings.read(
                Files.writeString(
                        folder.resolve("settings.xml"), "<settings>" + content + "</settings>"));
    }

    private static String mirror(String of, String url) {
        return "<mirror><mirrorOf>%s</mirrorOf><url>%s</url></mirror>".formatted(of, url);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "central                  | true",
                "*                        | true",
                "external:*               | true",
                "external:*,!repo         | true",
                "'external:*, !central'   | false",
                "*,!central               | false",
                "!central,*               | false",
                "x,central                | true",
                "jboss                    | false",
                "external:http:*          | false",
            })
    void aMirrorStandsForTheRepositoriesThatItIncludes(String of, boolean central)
            throws IOException {
        assertThat(settings(mirror(of, "https://mine/maven")).central())
                .hasToString(central ? "https://mine/maven/" : CENTRAL);
    }

    @Test
    void aMirrorOfCentralAloneComesFirst() throws IOException {
        assertThat(
                        settings(mirror("*", "https://all/") + mirror("central", "https://c/"))
                                .central())
                .hasToString("https://c/");
        assertThat(MavenSettings.read(folder.resolve("none")).central()).hasToString(CENTRAL);
    }

    @Test
    void theLocalRepositoryMayBeElsewhere() throws IOException {
        assertThat(settings("<localRepository>${user.home}/repo</localRepository>").repository())
                .isEqualTo(Path.of(System.getProperty("user.home"), "repo"));
        assertThat(settings("").repository()).isEqualTo(folder.resolve("repository"));
    }

    private static String chosen(ProxySelector proxies, String to) {
        return proxies.select(URI.create(to)).getFirst().address()
                        instanceof InetSocketAddress address
                ? address.getHostString() + ":" + address.getPort()
                : "none";
    }

    @Test
    void downloadsUseTheProxyOfTheSettings() throws IOException {
        List<MavenSettings.Proxy> ofMaven =
                settings(
                                """
                                <proxies>
                                  <proxy><active>false</active><host>off</host><port>1</port></proxy>
                                  <proxy><host>proxy</host><port>3128</port>
                                    <nonProxyHosts>localhost|*.mine.org</nonProxyHosts></proxy>
                                </proxies>
                                """)
                        .proxies();
        UserProxies proxies =
                new UserProxies(
                        ofMaven, Map.of("HTTPS_PROXY", "http://other:81", "no_proxy", "a.b"));
        assertThat(chosen(proxies, CENTRAL)).isEqualTo("other:81");
        assertThat(chosen(proxies, "http://repo.org/")).isEqualTo("proxy:3128");
        assertThat(chosen(proxies, "http://repo.mine.org/")).isEqualTo("none");
        assertThat(chosen(new UserProxies(ofMaven, Map.of()), CENTRAL)).isEqualTo("proxy:3128");
    }

    @Test
    void downloadsUseTheProxyOfTheEnvironment() {
        UserProxies proxies =
                new UserProxies(
                        List.of(), Map.of("https_proxy", "other:81", "NO_PROXY", "b.org,.c.org"));
        assertThat(chosen(proxies, CENTRAL)).isEqualTo("other:81");
        for (String direct : List.of("https://b.org/", "https://a.b.org/", "https://a.c.org/")) {
            assertThat(chosen(proxies, direct)).as(direct).isEqualTo("none");
        }
    }
}
