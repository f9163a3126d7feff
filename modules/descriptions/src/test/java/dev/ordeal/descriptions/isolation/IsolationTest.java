package dev.ordeal.descriptions.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.docker.ClosedBridge;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rewrites projects in the forms that versions 1 and 2 of Compose print, without an engine.
final class IsolationTest {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(
                            JsonReadFeature.ALLOW_SINGLE_QUOTES,
                            JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
                    .build();

    @TempDir private Path directory;

    private ProjectModel project(String json, String... without) throws IOException {
        ProjectModel project =
                new ProjectModel(
                        (ObjectNode)
                                JSON.readTree(
                                        json.replace("HERE", directory.toRealPath().toString())));
        project.retainServices(Set.of(), List.of(without));
        return project;
    }

    private BindMounts isolate(ProjectModel project, String... share) throws IOException {
        SharedResources shared = new SharedResources(List.of(share), directory);
        BindMounts mounts = new BindMounts(project, directory, shared);
        Isolation isolation = new Isolation(project, shared);
        isolation.rename(Map.of("run", "1"));
        isolation.retagImages(image -> true);
        shared.throwIfRefused();
        HostPorts.isolate(project, shared, Map.of());
        return mounts;
    }

    private static String at(ProjectModel project, String pointer) {
        return project.root().at(pointer).toString().replace('"', '\'');
    }

    @Test
    void everyNetworkOfTheProjectRoutesToAnAddressThatNobodyHas() throws IOException {
        ProjectModel project =
                project(
                        """
                        {services: {app: {networks: {fixed: {ipv4_address: '172.30.1.254'}}},
                                    old: {network_mode: 'bridge'},
                                    side: {network_mode: 'service:app'},
                                    proxy: {networks: {theirs: {}, fixed: {}}}},
                         networks: {fixed: {enable_ipv6: true, ipam: {config: [{subnet: '172.30.1.0/24'}]}},
                                    theirs: {external: true}}}
                        """);
        ClosedNetworks.leaveDefaultBridge(project);
        project.retainServices(Set.of(), List.of());

        new ClosedNetworks(project, List.of("10.128.0.0/10"), new Random(1))
                .close(new ClosedBridge.Engine("Debian", "28.5.2"));

        assertThat(at(project, "/networks/fixed/ipam/config"))
                .contains("'DefaultGatewayIPv4':'172.30.1.253'", "'DefaultGatewayIPv6':'fd6f:");
        assertThat(at(project, "/networks/default/ipam/config/0/aux_addresses/DefaultGatewayIPv4"))
                .matches("'10\\.(19[2-9]|2\\d\\d)\\.\\d+\\.254'");
        assertThat(at(project, "/networks/theirs")).isEqualTo("{'external':true}");
        assertThat(at(project, "/services/old"))
                .isEqualTo("{'networks':{'default':{}},'dns':['127.0.0.1']}");
        assertThat(at(project, "/services/side") + at(project, "/services/proxy"))
                .doesNotContain("dns");
    }

    @Test
    void aServiceKeepsOnlyNameServersThatItReachesAndOtherwiseGetsOurs() throws IOException {
        ProjectModel project =
                project(
                        """
                        {services: {app: {networks: {front: {}}, dns: ['192.0.2.1']},
                                    db: {networks: {back: {}}, depends_on: {app: {condition: 'service_healthy'}}},
                                    own: {networks: {back: {}}, dns: ['192.0.2.1', '172.30.2.9']}},
                         networks: {front: {ipam: {config: [{subnet: '172.30.1.0/24'}]}},
                                    back: {internal: true, ipam: {config: [{subnet: '172.30.2.0/24'}]}}}}
                        """);
        ClosedNetworks networks = new ClosedNetworks(project, List.of(), new Random(1));

        networks.close(new ClosedBridge.Engine("Debian", "20.10.24"));
        networks.addNameServer("helper", Map.of("run", "1"));

        assertThat(at(project, "/services/ordeal-dns/networks"))
                .isEqualTo(
                        "{'back':{'ipv4_address':'172.30.2.253'},'front':{'ipv4_address':'172.30.1.253'}}");
        assertThat(at(project, "/services/ordeal-dns/labels")).isEqualTo("{'run':'1'}");
        assertThat(at(project, "/services/app/dns")).isEqualTo("['172.30.1.253']");
        assertThat(at(project, "/services/db/dns")).isEqualTo("['172.30.2.253']");
        assertThat(at(project, "/services/db/depends_on")).contains("'app'", "'ordeal-dns'");
        assertThat(at(project, "/services/own/dns")).isEqualTo("['172.30.2.9']");
    }

    @Test
    void aClientPortIsPublishedUnlessTheFileDoesThatOrTheServiceCannot() throws IOException {
        ProjectModel project =
                project(
                        """
                        {services: {exposed: {expose: ['80'], ports: ['80/udp']},
                                    ranged: {ports: ['79-81']},
                                    long: {ports: [{target: 80, published: '8080'}]},
                                    side: {network_mode: 'service:long'},
                                    other: {expose: ['80']}}}
                        """);
        List<String> notes = new ArrayList<>();

        HostPorts.publishClientPorts(
                project, Map.of("exposed", 80, "ranged", 80, "long", 80, "side", 80), notes::add);

        assertThat(at(project, "/services/exposed/ports")).isEqualTo("['80/udp','127.0.0.1::80']");
        assertThat(notes).singleElement().asString().contains("does not publish exposed:80, so");
    }

    @ParameterizedTest
    @CsvSource({
        "20.10.24+dfsg1, true",
        "24.0.9, true",
        "25.0.0, false",
        "28.5.2, false",
        "dev, false"
    })
    void anInternalNetworkGetsAGatewayOnlyOnEnginesThatAcceptOne(
            String version, boolean getsGateway) throws IOException {
        ProjectModel project =
                project(
                        "{services: {db: {networks: {back: {}}}}, networks: {back: {internal: true}}}");

        new ClosedNetworks(project, List.of(), new Random(1))
                .close(new ClosedBridge.Engine("Debian", version));

        assertThat(at(project, "/networks/back").contains(ClosedBridge.IPV4_GATEWAY))
                .isEqualTo(getsGateway);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    volumes.data          | volumes: ['data:/d:rw']                               | volumes: {data: {external: true, name: 'data'}}
                    volumes.data          | volumes: [{type: 'volume', source: 'data', target: '/d'}] | volumes: {data: {driver_opts: {type: 'nfs', device: ':/x'}}}
                    networks.proxy        | networks: {proxy: null}                               | networks: {proxy: {external: {name: 'proxy'}}}
                    networks.lan          | networks: {lan: null}                                 | networks: {lan: {driver: 'macvlan'}}
                    networks.default      | image: 'a'                                            | networks: {default: {external: true}}
                    app.network_mode      | network_mode: 'host'                                  | volumes: {}
                    app.network_mode      | network_mode: 'container:vpn'                         | volumes: {}
                    app.pid               | pid: 'host'                                           | volumes: {}
                    app.privileged        | privileged: true                                      | volumes: {}
                    app.devices           | devices: ['/dev/sda:/dev/sda:rwm']                    | volumes: {}
                    app.volumes_from      | volumes_from: ['container:db:rw']                     | volumes: {}
                    app.external_links    | external_links: ['db']                                | volumes: {}
                    /no/such/docker.sock  | volumes: ['/no/such/docker.sock:/docker.sock:ro']     | volumes: {}
                    /                     | volumes: [{type: 'bind', source: '/', target: '/host', read_only: true}] | volumes: {}
                    """)
    void whatCannotBeIsolatedNeedsItsEntryInShare(
            String entry, String serviceKeys, String projectKeys) throws IOException {
        String json =
                "{services: {app: {%s}, other: {network_mode: 'none'}}, %s}"
                        .formatted(serviceKeys, projectKeys);

        assertThatThrownBy(() -> isolate(project(json)))
                .isInstanceOf(InvalidSystemException.class)
                .hasMessageContaining("share: [" + entry + "]");
        assertThat(isolate(project(json), entry).copied()).isEmpty();
        assertThat(isolate(project(json, "app")).copied()).isEmpty();
    }

    @Test
    void anExternalVolumeThatIsSharedGetsNoLabelByWhichItCouldBeRemoved() throws IOException {
        ProjectModel project =
                project(
                        "{services: {app: {volumes: ['theirs:/a', 'ours:/b']}}, volumes: {theirs: {external: true, name: 'x'}, ours: {name: 'y'}, unused: {external: true}}}");

        isolate(project, "volumes.theirs");

        assertThat(at(project, "/volumes"))
                .isEqualTo("{'theirs':{'external':true,'name':'x'},'ours':{'labels':{'run':'1'}}}");
    }

    @Test
    void referencesToAContainerNameStayInsideTheProject() throws IOException {
        ProjectModel project =
                project(
                        """
                        {services: {
                          db: {container_name: 'shop-db', labels: {'traefik.enable': 'true'}},
                          side: {network_mode: 'container:shop-db', volumes_from: ['container:shop-db:ro', 'service:mailer:rw'],
                                 depends_on: {db: {}, mailer: {}}},
                          mailer: {}, debug: {profiles: ['debug'], privileged: true}}}
                        """,
                        "mailer");

        isolate(project);

        assertThat(project.services()).containsOnlyKeys("db", "side");
        assertThat(at(project, "/services/db"))
                .isEqualTo("{'networks':{'default':{'aliases':['shop-db']}},'labels':{'run':'1'}}");
        assertThat(at(project, "/services/side"))
                .startsWith(
                        "{'network_mode':'service:db','volumes_from':['db:ro'],'depends_on':{'db':{}}");
    }

    @Test
    void aBuildNeverTakesTheUsersTag() throws IOException {
        ProjectModel project =
                project(
                        "{services: {web: {image: 'shop', build: {context: 'HERE', tags: ['shop:1']}}, worker: {image: 'shop:latest'}, db: {image: 'redis', pull_policy: 'always'}}}");

        isolate(project);

        assertThat(at(project, "/services/web/image"))
                .startsWith("'ordeal-build:")
                .isEqualTo(at(project, "/services/worker/image"));
        assertThat(at(project, "/services")).doesNotContain("shop", "always");
    }

    @Test
    void anImageThatIsTheBaseOfAnotherIsNotReplaced() throws IOException {
        Files.writeString(directory.resolve("Dockerfile"), "from shop-base AS app\n");
        String json =
                "{services: {base: {image: 'shop-base', build: {context: 'HERE/base'}}, web: {build: {context: 'HERE'}}}}";

        assertThatThrownBy(() -> isolate(project(json)))
                .hasMessageContaining("share: [base.image]");
    }

    @Test
    void portsArePublishedAtFreeOnesUnlessTheyAreShared() throws IOException {
        ProjectModel project =
                project(
                        "{services: {app: {ports: [{target: 80, published: '8080', protocol: 'tcp'}, {target: 80, published: 8081}, '127.0.0.1:53:53/udp', {target: 9, published: 9000}]}}}");

        isolate(project, "9000");

        assertThat(at(project, "/services/app/ports"))
                .isEqualTo(
                        "['127.0.0.1::80/tcp','127.0.0.1::53/udp',{'target':9,'published':9000}]");
    }

    @Test
    void aProgramThatCallsAPortByItsNumberNeverReachesTheUsersStack() throws IOException {
        SharedResources shared = new SharedResources(List.of(), directory);
        String json;
        Map<String, String> programs;
        try (ServerSocket users = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            json = "{services: {app: {ports: ['%s:80']}}}".formatted(users.getLocalPort());
            programs =
                    Map.of(
                            "check.py",
                            "connect((\"localhost\", %s))".formatted(users.getLocalPort()));
            ProjectModel beside = project(json);
            assertThatThrownBy(() -> HostPorts.isolate(beside, shared, programs))
                    .hasMessageContaining("check.py calls port");
        }
        ProjectModel alone = project(json);

        HostPorts.isolate(alone, shared, programs);

        assertThat(alone).isEqualTo(project(json));
    }

    @Test
    void aSubnetMovesWithItsAddressesOnlyIfItIsInUse() throws IOException {
        ProjectModel project =
                project(
                        """
                        {services: {app: {command: 'join 172.28.1.7:80 172.29.0.1 [fd00:1::7]:80', networks: {a: {ipv4_address: '172.28.0.5'}, b: null}}},
                         networks: {a: {ipam: {config: [{subnet: '172.28.0.0/16'}, {subnet: 'fd00:1::/64'}]}}, b: {ipam: {config: [{subnet: '172.29.0.0/24'}]}}}}
                        """);

        Subnets.isolate(
                project, List.of("172.28.5.0/24", "", "10.128.0.0/24", "fd00:1::/64"), note -> {});

        assertThat(at(project, "/services/app"))
                .contains("join 10.129.1.7:80 172.29.0.1 [fd00:1:0:1::7]:80", "10.129.0.5");
        assertThat(at(project, "/networks"))
                .contains("10.129.0.0/16", "fd00:1:0:1::/64", "172.29.0.0/24");
    }

    @Test
    void onlyMountsThatCouldChangeAreCopied() throws IOException {
        for (String name : List.of("site/uploads", "config", "relabelled", "target")) {
            Files.createDirectories(directory.resolve(name));
        }
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("target"));
        ProjectModel project =
                project(
                        """
                        {services: {app: {volumes: ['HERE/site/uploads:/u:rw', 'HERE/site:/s:ro', 'HERE/config:/c:ro', 'HERE/missing:/m:ro',
                                                    'HERE/relabelled:/r:ro,Z', 'HERE/link:/l', '/dev/null:/n', '/proc:/p:ro']}}}
                        """);

        assertThat(isolate(project).copied())
                .extracting(path -> path.getFileName().toString())
                .containsExactly("site", "missing", "relabelled", "target");
    }

    @Test
    void aLargeMountIsRefusedUnlessItIsSharedOrOnlyOurResults() throws IOException {
        Path file =
                Files.createDirectories(directory.resolve("data/results/runs")).resolve("large");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(BindMounts.MAX_BYTES + 1);
        }
        String json = "{services: {app: {volumes: ['HERE/data:/data:rw']}}}";
        assertThat(isolate(project(json)).copied()).hasSize(1);

        Files.move(file, directory.resolve("data/large"));

        assertThatThrownBy(() -> isolate(project(json))).hasMessageContaining("1 GiB");
        assertThat(isolate(project(json), "./data").copied()).isEmpty();
    }

    private void refuseIfReachable(
            String service, List<String> keys, String program, String... share) throws IOException {
        SharedResources shared = new SharedResources(List.of(share), directory);
        UsersStack.refuseIfReachable(
                project("{services: {db: {%s}}}".formatted(service)),
                shared,
                keys,
                Map.of("test.sh", program));
        shared.throwIfRefused();
    }

    @Test
    void noProgramRunsBesideAStackThatHasAPortOfTheProject() throws IOException {
        try (ServerSocket users = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            String service = "ports: ['127.0.0.1:%s:80', '81']".formatted(users.getLocalPort());

            assertThatThrownBy(() -> refuseIfReachable(service, List.of("tests"), ""))
                    .hasMessageContaining("share: [localhost]");
            refuseIfReachable(service, List.of("tests"), "", "localhost");
            refuseIfReachable(service, List.of(), "");
        }
    }

    @Test
    void noProgramEntersAContainerOfTheUserByItsName() throws IOException {
        String service = "container_name: 'db'";
        for (String program :
                List.of(
                        "docker exec -i db psql",
                        "docker compose --env-file ./x -p shop exec db psql",
                        "run(['docker', 'compose', '-p', 'shop'])",
                        "docker-compose -f a.yml -p shop exec db psql")) {
            assertThatThrownBy(() -> refuseIfReachable(service, List.of(), program))
                    .hasMessageContaining("test.sh names a container or project");
        }
        assertThatThrownBy(() ->
                        refuseIfReachable("image: 'a'", List.of(), "docker exec my-shop-db-1 psql"))
                .hasMessageContaining("test.sh names a container");
        refuseIfReachable("image: 'a'", List.of(), "docker exec ${COMPOSE_PROJECT_NAME}-db-1 psql");
        refuseIfReachable(service, List.of(), "docker compose exec db psql -p 5432");
        refuseIfReachable(service, List.of(), "docker compose -p $COMPOSE_PROJECT_NAME ps");
    }
}
