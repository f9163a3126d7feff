package dev.ordeal.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InitCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int init(String... more) {
        String[] arguments = new String[more.length + 1];
        arguments[0] = "init";
        System.arraycopy(more, 0, arguments, 1, more.length);
        return Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    @ParameterizedTest
    @ValueSource(strings = {"python", "java", "node", "go"})
    void writesAValidDescription(String language) {
        Path mine = folder.resolve("mine");
        assertThat(init("--client", language, mine.toString())).isZero();
        TestedSystem system = Systems.named(mine.resolve("ordeal.yaml").toString()).orElseThrow();
        assertThat(system.claims().of("register")).contains("linearizable");
        assertThat(out.toString()).contains("set start to the command that starts your system");

        Path example = folder.resolve("example");
        assertThat(init("--client", language, "--example", example.toString())).isZero();
        assertThat(Systems.named(example.resolve("ordeal.yaml").toString())).isPresent();
        assertThat(out.toString())
                .endsWith(
                        "run it: ./ordeal run register --system %s/ordeal.yaml --faults partition\n"
                                .formatted(example));
    }

    @Test
    void overwritesNothing() throws IOException {
        Path mine = Files.writeString(folder.resolve("client.py"), "mine");
        assertThat(init(folder.toString())).isEqualTo(254);
        assertThat(err.toString())
                .isEqualTo(
                        "ordeal: %s exists, and init never overwrites files: remove it, or name another directory (see 'ordeal init --help')\n"
                                .formatted(mine));
        assertThat(mine).hasContent("mine");
        assertThat(folder.resolve("ordeal.yaml")).doesNotExist();
    }

    @Test
    void theDescriptionRefersToASchemaBesideIt() {
        assertThat(init(folder.toString())).isZero();
        assertThat(folder.resolve("ordeal.yaml"))
                .content()
                .startsWith("# yaml-language-server: $schema=ordeal.schema.json\n");
        assertThat(folder.resolve("ordeal.schema.json")).content().contains("\"claims\"");
    }

    @Test
    void keepsAnExistingSchema() throws IOException {
        Path schema = Files.writeString(folder.resolve("ordeal.schema.json"), "{}");
        assertThat(init(folder.toString())).isZero();
        assertThat(schema).hasContent("{}");
    }

    @Test
    void rejectsAnUnknownLanguage() {
        assertThat(init("--client", "cobol", folder.toString())).isEqualTo(254);
        assertThat(err.toString()).contains("--client must be one of python, java, node, go, not");
    }

    @Test
    void describesTheServicesOfAComposeFile() throws IOException {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        Path compose =
                Files.writeString(
                        folder.resolve("my #1.yml"),
"""
services:
  db: {image: redis, ports: ["6379:6379"], privileged: true}
  api: {image: app, ports: ["127.0.0.1:80:3000"], deploy: {replicas: 2}}
  mail_worker: {image: app, depends_on: [db, api]}
""");

        assertThat(init("--from", compose.toString(), folder.resolve("test").toString())).isZero();

        TestedSystem system =
                Systems.named(folder.resolve("test/ordeal.yaml").toString())
                        .orElseThrow()
                        .inVirtualTime();
        Services services = system.services(system.usualNodes());
        assertThat(services.nodes()).hasToString("[db, api-1, api-2, mail-worker]");
        assertThat(services.clientNodes()).hasToString("[api-1, api-2]");
        assertThat(out.toString()).contains("call api at port 3000", "privileged (db)");
        assertThat(RunPreferences.of(system).cluster()).contains("virtual");
        // A certificate of today is valid on that date, also if this test runs across midnight.
        assertThat(RunPreferences.of(system).date().orElseThrow())
                .isBetween(today.plusDays(1), today.plusDays(2));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {image: "postgres:16", environment: {POSTGRES_PASSWORD: x}}         | true
                    {image: mariadb, environment: {MARIADB_DATABASE: shop}}              | true
                    {image: mariadb, environment: {MARIADB_ROOT_PASSWORD: x}}            | false
                    {image: postgres, environment: {POSTGRES_PASSWORD_FILE: /run/pw}}    | false
                    {image: prometheuscommunity/postgres-exporter}                       | false
                    """)
    void comparesRowsIfItCanLogInToADatabase(String store, boolean hasRows) throws IOException {
        Path compose =
                Files.writeString(
                        folder.resolve("compose.yml"),
                        "services: {api: {image: app, ports: [80], environment: {POSTGRES_HOST: store}}, store: %s}"
                                .formatted(store));

        assertThat(init("--from", compose.toString(), folder.toString())).isZero();

        assertThat(Files.readString(folder.resolve("ordeal.yaml")))
                .contains(
                        hasRows
                                ? "\ndatabase: {service: store}\nserial: {rows: true}"
                                : "\nserial: true");
        assertThat(Systems.named(folder.resolve("ordeal.yaml").toString())).isPresent();
    }

    @Test
    void ranksTheApplicationAboveItsToolsAndShowsTheCandidates() throws IOException {
        Path compose =
                Files.writeString(
                        folder.resolve("compose.yml"),
"""
services:
  admin: {image: dpage/pgadmin4, ports: ["5050:80"], depends_on: [forge]}
  edge: {image: traefik, ports: ["443:443", "80:80"], volumes: ["./docker.sock:/var/run/docker.sock"]}
  forge: {image: forge, expose: [22], labels: [traefik.http.services.forge.loadbalancer.server.port=3100]}
""");

        assertThat(init("--from", compose.toString(), folder.toString())).isZero();

        assertThat(out.toString())
                .contains(
                        "call forge at port 3100",
                        "  forge: 3100, 22\n  admin: 80\n  edge: 80, 443\n");
    }

    @Test
    void aWrongComposeFileGetsNoDescription() throws IOException {
        Path compose = Files.writeString(folder.resolve("compose.yml"), "services: {api: {}}");

        assertThat(init("--from", compose.toString(), folder.toString())).isEqualTo(254);

        assertThat(err.toString()).contains("compose.yml:1: services.api.image");
        assertThat(folder.resolve("ordeal.yaml")).doesNotExist();
    }

    @Test
    void clientsCallAllPeersOfOneImage() throws IOException {
        Path compose =
                Files.writeString(
                        folder.resolve("compose.yaml"),
                        """
                        services:
                          kv1: {build: ., image: kv, ports: ["7001:7001"]}
                          kv2: {image: kv, ports: ["7002:7002"]}
                          kv3: {image: kv, ports: ["7003:7001"]}
                        """);

        assertThat(init("--from", compose.toString(), folder.toString())).isZero();

        TestedSystem system = Systems.named(folder.resolve("ordeal.yaml").toString()).orElseThrow();
        assertThat(system.inVirtualTime().services(3).all())
                .flatMap(Service::ports)
                .containsExactly(
                        new Port("client", 7001),
                        new Port("client", 7002),
                        new Port("client", 7001));
    }

    @Test
    void theRaftExampleHasAShortDescription() throws IOException {
        assertThat(init("--example", "raft", folder.toString())).isZero();

        Path description = folder.resolve("ordeal.yaml");
        assertThat(Systems.named(description.toString())).containsInstanceOf(Leadership.class);
        assertThat(Files.readAllLines(description)).hasSizeLessThanOrEqualTo(27);
    }
}
