package dev.ordeal.descriptions.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.descriptions.image.Images;
import dev.ordeal.descriptions.image.TestImage;
import dev.ordeal.descriptions.yaml.ComposedServices;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.HealthCheck;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.NetworkSettings;
import dev.ordeal.nemesis.system.RestartPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComposeFileTest {
    private static final String CONFIG =
"""
{"Entrypoint": ["entry"], "Cmd": ["serve"], "Env": ["A=image", "B=image"], "WorkingDir": "/app", "User": "app", "StopSignal": "SIGQUIT",
 "Volumes": {"/data": {}}, "ExposedPorts": {"80/tcp": {}, "53/udp": {}}, "Healthcheck": {"Test": ["CMD", "ping"], "Retries": 9}}
""";

    @TempDir private Path folder;

    /// JUnit would warn of each link in an image.
    @AfterEach
    void deleteCache() throws IOException {
        Fetched.delete(folder.resolve("cache"));
    }

    private ComposeFile read(String text) throws IOException {
        return ComposedServices.read(
                List.of(Files.writeString(folder.resolve("compose.yml"), text)), List.of());
    }

    private ServiceImage image(ComposeFile file, String service) throws IOException {
        Path tar =
                TestImage.save(
                        folder.resolve("images.tar"),
                        "app:latest",
                        CONFIG,
                        "etc/passwd=app:x:7:8::/home/app:/bin/sh");
        ServiceImage image =
                new ServiceImage(
                        file,
                        file.named(service).orElseThrow(),
                        new Images(folder.resolve("cache"), List.of(tar), Set.of()));
        image.prepare(note -> {});
        return image;
    }

    @ParameterizedTest
    @CsvSource({
        "$SET/${SET}x, 1/1x",
        "${EMPTY:-a}${EMPTY-b}${NONE-c}, ac",
        "${SET:+a}${EMPTY:+b}${EMPTY+c}, ac",
        "${NONE:-${SET}}, 1",
        "$$SET $1 $, $SET $1 $"
    })
    void variablesAreFilledIn(String text, String filled) {
        assertThat(new Interpolation(Map.of("SET", "1", "EMPTY", "")::get).fill(text))
                .isEqualTo(filled);
    }

    @ParameterizedTest
    @CsvSource({
        "stop_signal: SIGINT, 2, 10",
        "stop_signal: winch, 28, 10",
        "stop_signal: SIGRTMIN+3, 37, 10",
        "stop_signal: 1, 1, 10",
        "stop_grace_period: 1m30s, 3, 90"
    })
    void theStopSignalComesFromTheServiceOrItsImage(String key, int signal, int seconds)
            throws IOException {
        ComposeFile file =
                read("services: {web: {image: app, init: true, tty: true, " + key + "}}");

        assertThat(image(file, "web").entryPoint())
                .isEqualTo(
                        new EntryPoint(
                                true,
                                false,
                                true,
                                new GracefulStop(signal, Duration.ofSeconds(seconds)),
                                true,
                                Map.of()));
        assertThat(file.notHonoured()).isEmpty();
    }

    @Test
    void aUlimitIsOneNumberOrTwo() throws IOException {
        ComposeFile file =
                read(
                        "services: {web: {image: app, ulimits: {memlock: -1, nofile: {soft: 9, hard: '65536'}}}}");

        assertThat(image(file, "web").entryPoint().ulimits())
                .isEqualTo(
                        Map.of(
                                "memlock",
                                new EntryPoint.Ulimit(-1, -1),
                                "nofile",
                                new EntryPoint.Ulimit(9, 65_536)));
        assertThat(file.notHonoured()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "files: 5 | must be one of as, core",
                "nofile: many | must be a number",
                "nofile: {soft: -1, hard: 5} | must not be above"
            })
    void aWrongUlimitIsAProblem(String ulimit, String problem) {
        assertThatThrownBy(() -> read("services: {web: {image: app, ulimits: {" + ulimit + "}}}"))
                .hasMessageContaining(problem);
    }

    @Test
    void anUnknownStopSignalIsAProblem() {
        assertThatThrownBy(() -> read("services: {web: {image: app, stop_signal: SIGEND}}"))
                .hasMessageContaining("stop_signal: this must be a signal");
    }

    @Test
    void aFreeAddressComesFromTheRangeOfItsFamily() throws IOException {
        ComposeFile file =
                read(
                        """
                        services: {api: {image: app, networks: [inner]}}
                        networks:
                          inner:
                            enable_ipv6: true
                            ipam: {config: [{subnet: 192.0.2.0/24, ip_range: 192.0.2.128/25}, {subnet: "fd00::/48"}]}
                        """);

        assertThat(file.networkSettings().values())
                .flatMap(NetworkSettings::addresses)
                .map(at -> at.address().getHostAddress() + "/" + at.prefixLength())
                .containsExactly("192.0.2.129/24", "fd00:0:0:0:0:0:0:2/48");
    }

    @Test
    void containersGetTheirFixedAddressesOrFreeOnesOfTheSubnet() throws IOException {
        ComposeFile file =
                read(
                        """
                        services:
                          api: {image: app, scale: 2, networks: [inner]}
                          db:
                            image: app
                            hostname: primary
                            extra_hosts: ["old:192.0.2.9", "six=[::1]", "mine:host-gateway"]
                            networks: {inner: {ipv4_address: 192.0.2.3}, outer: {ipv6_address: "fd00::5"}}
                        networks:
                          inner: {ipam: {config: [{subnet: 192.0.2.0/25}]}}
                          outer: {external: true}
                        """);

        assertThat(file.networkSettings().values())
                .map(each ->
                        each.hostname()
                                + each.addresses().stream()
                                        .map(at ->
                                                at.address().getHostAddress()
                                                        + "/"
                                                        + at.prefixLength())
                                        .toList())
                .containsExactlyInAnyOrder(
                        "api-1[192.0.2.2/25]",
                        "api-2[192.0.2.4/25]",
                        "primary[192.0.2.3/25, fd00:0:0:0:0:0:0:5/64]");
        assertThat(file.networkSettings().values())
                .flatMap(NetworkSettings::extraHosts)
                .containsExactly("192.0.2.9\told", "::1\tsix", "10.255.0.1\tmine");
        assertThat(file.notHonoured().orElseThrow())
                .endsWith("file: programs of your machine at mine (db)");
    }

    @Test
    void containersOfOneNetworkNamespaceHaveOneAddress() throws IOException {
        ComposeFile file =
                read(
"""
name: shop
services:
  a: {image: app, network_mode: "service:b"}
  b: {image: app, network_mode: "container:tunnel"}
  c: {image: app, container_name: tunnel, ports: [80, "127.0.0.1::81", "[::1]:90-91:82-83", "53:53/udp", {target: 84, published: 92}]}
  d: {image: app, network_mode: host}
  e: {image: app, network_mode: none}
""");
        List<NetworkSettings> settings = List.copyOf(file.networkSettings().values());

        assertThat(settings)
                .flatMap(NetworkSettings::addresses)
                .map(each -> each.address().getHostAddress())
                .containsExactly("10.255.0.2", "10.255.0.2", "10.255.0.2", "10.255.0.1");
        assertThat(settings.get(2).published().entrySet())
                .map(port -> port.getKey().getPort() + ":" + port.getValue())
                .containsExactly("90:82", "91:83", "92:84");
        assertThat(settings.get(2).dnsNames())
                .contains("shop-c-1", "c.shop_default", "tunnel.shop_default");
        assertThat(file.notHonoured().orElseThrow()).endsWith("file: network_mode none (e)");
    }

    @ParameterizedTest
    @CsvSource({"a, would wait for itself", "c, no such service"})
    void aNetworkModeThatLeadsNowhereIsAProblem(String other, String problem) {
        assertThatThrownBy(() ->
                        read(
                                "services: {a: {image: app, network_mode: 'service:b'}, b: {image: app, network_mode: 'service:%s'}}"
                                        .formatted(other)))
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 192.0.2.256, 192.0.2.0/24, must be an address",
        "1, 192.0.2.200, 192.0.2.0/25, no subnet of this network contains",
        "2, 192.0.2.5, 192.0.2.0/24, another container has",
        "1, 192.0.2, 192.0.2.0/25, must be an address",
        "1, 192.0.2.1-5, 192.0.2.0/25, must be an address",
        "1, 192.0.2.5/25, 192.0.2.0/25, must be an address",
        "1, 192.0.2.5, 192.0.2.0, must be a subnet",
        "1, 192.0.2.5, 192.0.2.0/33, must be a subnet"
    })
    void anImpossibleAddressIsAProblem(int scale, String address, String subnet, String problem) {
        String text =
                """
                services: {web: {image: app, scale: %s, networks: {inner: {ipv4_address: %s}}}}
                networks: {inner: {ipam: {config: [{subnet: %s}]}}}
                """
                        .formatted(scale, address, subnet);

        assertThatThrownBy(() -> read(text)).hasMessageContaining(problem);
    }

    @Test
    void anEnvFileIsReadAsPeopleSaveIt() throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve(".env"),
                        "\uFEFF# note\r\nexport A = a#1 # note\r\nB='$A\nb'\nC=\"$A\\n\\$\\\"\" # note\nD=\nE\nF");

        assertThat(EnvFile.read(file, Map.of("E", "e")::get))
                .isEqualTo(Map.of("A", "a#1", "B", "$A\nb", "C", "a#1\n$\"", "D", "", "E", "e"));
    }

    @Test
    void anEnvFileIsUnicodeOrRefusedWithItsLine() throws IOException {
        Path file = folder.resolve(".env");
        String text = "A=1\rB=café\r";

        Files.writeString(file, "\uFEFF" + text, StandardCharsets.UTF_16LE);
        assertThat(EnvFile.read(file, name -> null)).isEqualTo(Map.of("A", "1", "B", "café"));

        Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> EnvFile.readRaw(file))
                .hasMessageStartingWith("line 2 of " + file + " is not in UTF-8 (byte 0xE9)");

        Files.writeString(file, text, StandardCharsets.UTF_16LE);
        assertThatThrownBy(() -> EnvFile.readRaw(file))
                .hasMessageContaining("UTF-16 without a byte order mark");
    }

    @Test
    void theFileGoesBeforeTheImage() throws IOException {
        Files.writeString(folder.resolve(".env"), "OF_DOT_ENV=dot");
        ComposeFile file =
                read(
"""
services:
  plain: &plain {image: app, environment: [B=$OF_DOT_ENV]}
  worker:
    command: work --name="a b" '' c\\ d
    <<: *plain
  other: {<<: [*plain], entrypoint: [sh], environment: {A: 010, NOT_OF_USER: }}
""");

        assertThat(image(file, "plain").launch("n").command()).containsExactly("entry", "serve");
        Launch worker = image(file, "worker").launch("n");
        assertThat(worker.command()).containsExactly("entry", "work", "--name=a b", "", "c d");
        assertThat(worker.environment())
                .containsAllEntriesOf(Map.of("A", "image", "B", "dot", "HOME", "/home/app"));
        Launch other = image(file, "other").launch("n");
        assertThat(other.command()).containsExactly("sh");
        assertThat(other.environment())
                .containsEntry("A", "8")
                .containsOnlyKeys("A", "B", "HOME", "HOSTNAME", "PATH");
    }

    @Test
    void volumesRunAndTheWorkingDirectoryAreOnTheDisk() throws IOException {
        ComposeFile file =
                read(
"""
services:
  api:
    image: app
    volumes: [".:/src:ro", "./missing:/logs/", {type: volume, source: v, target: /v}]
    tmpfs: /cache:size=1m
""");

        Container container = image(file, "api").container();

        assertThat(container.volumes())
                .map(volume -> volume.kind() + " " + volume.target())
                .containsExactly(
                        "PROGRAM /app",
                        "TMPFS /cache",
                        "DATA /data",
                        "DATA /logs",
                        "PROGRAM /run",
                        "READ_ONLY /src",
                        "DATA /v");
        assertThat(container.user()).isEqualTo(new Container.Owner(7, 8));
        assertThat(file.notHonoured()).isEmpty();
    }

    @Test
    void volumesFromSharesAnonymousVolumesAndThoseOfTheImage() throws IOException {
        ComposeFile file =
                read(
"""
services:
  web: {image: app, volumes_from: ["api:ro", "container:outside"]}
  api: {image: app, volumes: [/static, "v:/v"]}
""");

        assertThat(image(file, "web").container().volumes())
                .filteredOn(volume -> volume.kind() == Container.Kind.READ_ONLY)
                .map(Container.Volume::sharedAs)
                .containsExactly("api:data", "api:static", "v");
        assertThat(image(file, "api").container().volumes())
                .map(Container.Volume::sharedAs)
                .contains("api:data", "api:static", "v");
        assertThat(file.notHonoured().orElseThrow()).contains("volumes_from");
    }

    @Test
    void volumesAreSharedByTheirNameOrTheirRealPath() throws IOException {
        Files.createSymbolicLink(
                folder.resolve("link"), Files.createDirectory(folder.resolve("real")));
        ComposeFile file =
                read(
"""
services:
  api:
    image: app
    read_only: true
    volumes: ["v:/a:ro", "./link/new:/b", /c, {type: volume, source: v, target: /d, volume: {subpath: x/y}}]
""");

        Container container = image(file, "api").container();

        assertThat(container.volumes())
                .filteredOn(volume -> volume.target().length() == 2)
                .map(volume -> volume.kind() + " " + volume.sharedAs())
                .containsExactly(
                        "READ_ONLY v",
                        "DATA " + folder.toRealPath().resolve("real/new"),
                        "DATA ",
                        "DATA v/x/y");
        assertThat(container.isReadOnly()).isTrue();
        assertThat(file.notHonoured()).isEmpty();
    }

    @Test
    void dependenciesSayWhatIsAwaited() throws IOException {
        ComposeFile file =
                read(
"""
services:
  worker: {image: app, command: work, depends_on: {migrate: {condition: service_completed_successfully}}}
  migrate: {image: app, links: ["db:sql"], depends_on: {db: {condition: service_healthy}}}
  db: {image: app, restart: "on-failure:2", healthcheck: {interval: 1m0.5s}}
  debug: {image: app, profiles: [debug]}
""");

        assertThat(file.services()).map(file::isJob).containsExactly(false, true, false);
        assertThat(file.awaitedBy(file.services().getFirst()))
                .map(service -> service.name)
                .containsExactly("db", "migrate");
        assertThat(file.services().getLast().aliases).containsExactly("sql");
        Lifecycle db = image(file, "db").lifecycle();
        assertThat(db.healthCheck())
                .isEqualTo(
                        new HealthCheck(
                                List.of("ping"),
                                new HealthCheck.Timing(
                                        60_500_000_000L, 30_000_000_000L, 0, 5_000_000_000L, 9),
                                true));
        assertThat(db.ports()).isEmpty();
        assertThat(db.restart()).isEqualTo(new RestartPolicy(false, 2));
        Lifecycle worker = image(file, "worker").lifecycle();
        assertThat(worker.dependencies()).hasToString("{migrate=READY}");
        assertThat(worker.healthCheck()).isNull();
        assertThat(worker.ports()).isNull();
    }

    @Test
    void whatIsNotHonouredIsNamed() throws IOException {
        assertThat(
                        read(
"""
services:
  a: {image: app, restart: always, volumes: ["v:/v", "./engine.sock:/run/engine.sock"], labels: [x]}
  b: {image: app, restart: "no", volumes: ["v:/v"], privileged: true}
""")
                                .notHonoured()
                                .orElseThrow())
                .endsWith(": the volume /run/engine.sock (a); privileged (b)");
    }

    @Test
    void allMistakesAreReportedWithTheirLines() {
        assertThatThrownBy(() ->
                        read(
"""
services:
  a:
    image: ${NOT_OF_USER:?which one}
    command: echo "open
    depends_on: [c]
    env_file: none.env
  b: {depends_on: [b]}
"""))
                .hasMessageContainingAll(
                        ":3: services.a.image: set the variable NOT_OF_USER",
                        ":4: services.a.command: a quote",
                        ":5: services.a.depends_on: there is no service \"c\"",
                        ":6: services.a.env_file: there is no file",
                        ":7: services.b.image: a service needs",
                        "b would wait for itself");
    }

    @Test
    void cyclesAndMissingFilesAreReportedInTheirOwnFile() throws IOException {
        Files.writeString(folder.resolve("part.yml"), "include: [part.yml]");

        assertThatThrownBy(() ->
                        read(
"""
include: [part.yml, none.yml]
services:
  a: {extends: b}
  b: {extends: a}
  c: {extends: {file: part.yml, service: d}}
"""))
                .hasMessageContainingAll(
                        "part.yml:1: include.1:",
                        "includes itself",
                        "compose.yml:1: include.2: there is no file",
                        "b extends itself",
                        ":5: services.c.extends: there is no service \"d\" in part.yml");
    }

    @Test
    void aliasesAreLimitedOnlyByWhatTheyExpandTo() throws IOException {
        StringBuilder text = new StringBuilder("x-0: &a0 {image: app}\nservices:\n");
        for (int i = 0; i < 64; i++) {
            text.append("  s%s: *a0\n".formatted(i));
        }
        assertThat(read(text.toString()).services()).hasSize(64);

        for (int i = 1; i < 40; i++) {
            text.append("x-%1$s: &a%1$s [*a%2$s, *a%2$s]\n".formatted(i, i - 1));
        }
        assertThatThrownBy(() -> read(text.toString()))
                .hasMessageContaining("aliases expand to more than");
        assertThatThrownBy(() -> read("services: &all {a: {<<: *all}}"))
                .hasMessageContaining("aliases expand to more than");
    }

    @Test
    void aDotEnvThatIsANamedPipeIsNotOpened() throws Exception {
        Path file = folder.resolve("docker-compose.yml");
        Process mkfifo = new ProcessBuilder("mkfifo", folder.resolve(".env").toString()).start();
        assertThat(mkfifo.waitFor()).isZero();

        assertThat(ProjectFiles.around(file, Map.of())).containsExactly(file);
    }

    @Test
    void onlyAFileWithADefaultNameHasAnOverrideFile() throws IOException {
        Path file = folder.resolve("docker-compose.yml");
        Path other = folder.resolve("test.yml");
        Path override = Files.createFile(folder.resolve("compose.override.yaml"));

        assertThat(ProjectFiles.around(file, Map.of())).containsExactly(file, override);
        assertThat(ProjectFiles.around(other, Map.of())).containsExactly(other);
        Files.writeString(folder.resolve(".env"), "COMPOSE_FILE=docker-compose.yml:test.yml");
        assertThat(ProjectFiles.around(file, Map.of())).containsExactly(file, other);
    }
}
