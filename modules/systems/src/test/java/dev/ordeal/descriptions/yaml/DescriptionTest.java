package dev.ordeal.descriptions.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.LinkRouting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class DescriptionTest {
    private static final String GOOD =
            """
            name: store
            nodes: 3
            ports: {client: 8000, peer: 9000}
            start: [sh, server.sh, "--id", "{id}"]
            environment: {HOME: "{data}"}
            files: {"conf/a.conf": "id = {id}\\n"}
            links: proxy
            ready: "http://{ip}:{client}/health"
            client: [python3, client.py]
            claims: {register: linearizable}
            """;

    @TempDir private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("ordeal.yaml"), text);
    }

    private List<String> problems(String text) throws IOException {
        Path file = file(text);
        InvalidSystemException thrown =
                catchThrowableOfType(InvalidSystemException.class, () -> Description.read(file));
        assertThat(thrown).as("thrown of\n" + text).isNotNull();
        return thrown.problems().stream()
                .map(problem -> problem.replace(folder + "/", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {kill: {do: [wipe]}} | kill is a built-in fault: give yours another name
                    {mine: {undo: [start]}} | faults.mine.do is missing: add  do: [kill, wipe]
                    {mine: {do: []}} | do needs at least one step
                    {mine: {do: [kil, wipe]}} | there is no step "kil": write kill
                    {mine: {do: [{kill: all, wipe: all}]}} | kill and wipe cannot be combined in one step
                    {mine: {do: [{kill: boss}]}} | must be one of target, leader, follower, other, others, all, not "boss"
                    {mine: {do: [kill], probe: [wipe]}} | probe can only have the steps run and http
                    {mine: {do: [[rm, "{member}"]]}} | there is no placeholder {member}
                    {mine: {do: [[rm, "{target:admin}"]]}} | there is no placeholder {target:admin}
                    {mine: {do: [{run: [ls], keep: {member: id}}]}} | keep.member must be a JSON pointer
                    {mine: {do: [{run: [ls], keep: {id: /id}}]}} | keep: "id" must be a single word that is no placeholder yet
                    {mine: {do: [{http: GET /, port: admin}]}} | port must be one of [client, peer]
                    """)
    void aWrongFaultIsExplained(String faults, String problem) throws IOException {
        assertThat(problems(GOOD + "faults: " + faults))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void aListOfWordsIsACommandUnlessItBeginsWithAStep() throws IOException {
        String faults =
                "faults: {a: {do: [pg_ctl, stop]}, b: {do: [stop, wipe]}}\ntolerates: {b: false}";

        List<FaultDefinition> read = Description.read(file(GOOD + faults)).faults;

        assertThat(read.getFirst().steps())
                .singleElement()
                .extracting(step -> ((FaultStep.Run) step.action()).text())
                .isEqualTo("pg_ctl stop");
        assertThat(read.getLast().steps()).containsExactly(FaultStep.stop(), FaultStep.wipe());
    }

    @Test
    void testsInImagesNeedAComposeFileAndOneOfItsServices() throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), "services: {web: {image: app}}");
        String compose = "compose: {file: compose.yaml}\n";
        assertThat(problems(GOOD + "tests: {service: web, load: [pytest]}"))
                .singleElement()
                .asString()
                .contains("compose is missing");
        assertThat(
                        problems(
                                compose
                                        + "http: {to: 'web:80'}\ntests: {service: wbe, load: [pytest]}"))
                .singleElement()
                .asString()
                .contains("ordeal.yaml:3: tests.service: there is no service \"wbe\"");
        assertThat(problems(compose + "tests: {antithesis: all, load: [pytest]}"))
                .singleElement()
                .asString()
                .contains("leave out tests.load");
        assertThat(problems("compose: {file: none.yaml}\ntests: {antithesis: all}"))
                .singleElement()
                .asString()
                .contains("there is no file");
    }

    @Test
    void aSystemIsFoundByTheNameOfItsFile() throws IOException {
        Files.writeString(folder.resolve("server.sh"), "");
        TestedSystem system = Systems.named(file(GOOD).toString()).orElseThrow();
        assertThat(system.name()).isEqualTo("store");
        assertThat(system.usualNodes()).isEqualTo(3);
        assertThat(system.linkRouting()).isEqualTo(LinkRouting.ADDRESSES);
        assertThat(system.claims().of("register")).contains("linearizable");
        var launch = system.launch(TemplateTest.placement());
        assertThat(launch.command())
                .containsExactly(
                        "sh", folder.toRealPath().resolve("server.sh").toString(), "--id", "n2");
        assertThat(launch.environment()).containsEntry("HOME", "/run/n2/data");
        assertThat(launch.files()).containsEntry("conf/a.conf", "id = n2\n");
    }

    @Test
    void linesOfLogsThatAreFailuresAreAddedToTheUsualOnes() throws IOException {
        TestedSystem system =
                Systems.named(
                                file(GOOD
                                                + "log: {failures: [\"lost data\", '/page \\d+"
                                                + " torn/'], allowed: [\"panic: test\"], expected:"
                                                + " [\"steps down\"]}\n")
                                        .toString())
                        .orElseThrow();
        Pattern failures = LogRules.anyOf(system.logRules().failures());
        String memory = "java.lang.OutOfMemoryError: Java heap space";
        assertThat(
                        List.of(
                                "panic: x",
                                "we lost data",
                                "page 17 torn",
                                "page x torn",
                                memory,
                                "may lead to a crash with OutOfMemoryError (decrease the heap)",
                                "-XX:+HeapDumpOnOutOfMemoryError"))
                .filteredOn(line -> failures.matcher(line).find())
                .containsExactly("panic: x", "we lost data", "page 17 torn", memory);
        assertThat(system.logRules().allowed()).containsExactly("panic: test");
        assertThat(system.logRules().expected()).containsExactly("steps down");
        assertThat(problems(GOOD + "log: {failures: [\"/a(/\"]}\n"))
                .containsExactly(
                        "ordeal.yaml:11: log.failures: /a(/ is no regular expression: Unclosed group");
    }

    @Test
    void checksOfTheUserRunBesideTheirFile() throws IOException {
        Path file = file(GOOD + "checks: {stock: [python3, stock.py]}\n");
        assertThat(Systems.named(file.toString()).orElseThrow().checkPrograms())
                .containsExactly(
                        new CheckProgram(
                                "stock",
                                List.of("python3", "stock.py"),
                                folder.toAbsolutePath(),
                                /* waits= */ null,
                                /* stackPorts= */ null));
        assertThat(problems(GOOD + "checks: {queue: [a], Stock: [a], record: [a], mine: b}\n"))
                .containsExactly(
                        "ordeal.yaml:11: there is already a check named queue: rename yours",
                        "ordeal.yaml:11: a check name must consist of lowercase letters, digits and dashes, not \"Stock\"",
                        "ordeal.yaml:11: there is already a check named record: rename yours",
                        "ordeal.yaml:11: checks.mine must be a list of strings, not \"b\": write  stock: [python3, stock.py]");
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        InvalidSystemException thrown =
                catchThrowableOfType(
                        InvalidSystemException.class, () -> Systems.named("nowhere.yaml"));
        assertThat(thrown)
                .hasMessage("there is no file nowhere.yaml: ordeal init writes one to begin with");
        assertThat(Systems.named("nowhere")).isEmpty();
    }

    static List<Arguments> wrong() {
        return List.of(
                Arguments.of(
                        "nodes: 3",
                        "nodes: many",
                        "ordeal.yaml:2: nodes must be a whole number from 1 to 9, not \"many\""),
                Arguments.of(
                        "nodes: 3",
                        "nodes: 30",
                        "ordeal.yaml:2: nodes must be a whole number from 1 to 9, not \"30\""),
                Arguments.of(
                        "name: store",
                        "name: [a]",
                        "ordeal.yaml:1: name must be a string, not a list"),
                Arguments.of(
                        "nodes: 3",
                        "NODES: 3",
                        "ordeal.yaml:2: there is no key \"NODES\": write nodes"),
                Arguments.of(
                        "nodes: 3",
                        "nods: 3",
                        "ordeal.yaml:2: there is no key \"nods\": write nodes"),
                Arguments.of(
                        "nodes: 3",
                        "volumes: 3",
                        "ordeal.yaml:2: there is no key \"volumes\": correct or remove it; the valid keys are name, settings, services, http, ports, attach, compose, nodes, start, environment, files, stop_signal, stop_grace_period, data_files, links, ready, members, leader, bootstrap, join, chores, faults, database, outside, client_of, client, claims, lacks, may_lose_commits, lock_expiry, operations, deduplicates, settle, tests, log, serial, checks, docker, ssh, inherit, cluster, date, secrets, tolerates, invariants, failover, availability, never_elected"),
                Arguments.of(
                        "{client: 8000, peer: 9000}",
                        "{peer: 9000}",
                        "ordeal.yaml:3: ports has no client: add the port that clients connect to,  client: 8000"),
                Arguments.of(
                        "links: proxy",
                        "log: FATAL",
                        "ordeal.yaml:7: log must be a map, not \"FATAL\": write  log: {failures: [\"checksum mismatch\"]}"),
                Arguments.of(
                        "links: proxy",
                        "invariants: {raft: {leads: 'leads (?P<term>.+)', once: true}}",
                        "ordeal.yaml:7: once belongs beside a pattern applied that has the group value"),
                Arguments.of(
                        "links: proxy",
                        "links: magic",
                        "ordeal.yaml:7: links must be one of direct, http-proxy, proxy, not \"magic\""),
                Arguments.of(
                        "\"http://{ip}:{client}/health\"",
                        "udp",
                        "ordeal.yaml:8: ready must be tcp, tcp:PORT with one of the ports [client, peer], a URL such as \"http://{ip}:{client}/health\", or a command as a list; not \"udp\""),
                Arguments.of(
                        "[python3, client.py]",
                        "python3 client.py",
                        "ordeal.yaml:9: client must be a list of strings, not \"python3 client.py\": write  client: [python3, client.py]"),
                Arguments.of(
                        "register: linearizable",
                        "register: eventual",
                        "ordeal.yaml:10: claims.register must be one of linearizable, stale-reads, not \"eventual\""),
                Arguments.of(
                        "register: linearizable",
                        "queue: ordered",
                        "ordeal.yaml:10: claims.queue must be one of linearizable, unordered, at-least-once, not \"ordered\""),
                Arguments.of(
                        "{register: linearizable}",
                        "register",
                        "ordeal.yaml:10: claims must be a map, not \"register\": write  claims: {register: linearizable}"),
                Arguments.of(
                        "{register: linearizable}",
                        "{}",
                        "ordeal.yaml:10: claims is empty: state the system's guarantee for each workload that its client supports, such as  {register: linearizable}"),
                Arguments.of(
                        "client: [python3, client.py]",
                        "client_of: nothing",
                        "ordeal.yaml:9: client_of: there is no system \"nothing\"; choose from "
                                + String.join(", ", Systems.names())),
                Arguments.of(
                        "client: [python3, client.py]",
                        "client: [python3, client.py]\nclient_of: etcd",
                        "ordeal.yaml:9: client_of and client cannot be combined: remove one of them"),
                Arguments.of(
                        "peer: 9000",
                        "peer: 8000",
                        "ordeal.yaml:3: ports has the number 8000 twice: each port of a node needs a different number"),
                Arguments.of(
                        "peer: 9000",
                        "peer: 9000, id: 1",
                        "ordeal.yaml:3: a port cannot be called id, since {id} is a built-in placeholder: rename it"),
                Arguments.of(
                        "conf/a.conf",
                        "../a.conf",
                        "ordeal.yaml:6: files: \"../a.conf\" must be a path in the node's own directory, such as conf/app.conf"),
                Arguments.of(
                        "\"{id}\"]",
                        "{id}]",
                        "ordeal.yaml:4: start must be a string, not a map: quote values that contain { }"),
                Arguments.of(
                        "start: [",
                        "starts: [",
                        "ordeal.yaml:4: there is no key \"starts\": write start"),
                Arguments.of(
                        "start: [",
                        "# start: [",
                        "ordeal.yaml:1: start is missing: add  start: [python3, server.py, \"--id\", \"{id}\", \"--listen\", \"{listen:client}\"]"));
    }

    @Test
    void namesOperationsThatTheSystemLacks() throws IOException {
        Path file = folder.resolve("ordeal.yaml");
        Files.writeString(file, GOOD + "lacks: [cas]\n");
        assertThat(Systems.named(file.toString()).orElseThrow().claims().lacking())
                .containsExactly("cas");
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void aMistakeIsOneLineWithItsNumber(String right, String wrong, String said)
            throws IOException {
        assertThat(GOOD).contains(right);
        assertThat(problems(GOOD.replace(right, wrong))).containsExactly(said);
    }

    @Test
    void aKeyIsThereOnce() throws IOException {
        assertThat(problems(GOOD + "nodes: 4\n"))
                .containsExactly("ordeal.yaml:11: \"nodes\" appears twice: remove one of them");
    }

    @Test
    void everythingThatIsWrongIsSaidAtOnce() throws IOException {
        assertThat(problems("name: a b\nnodes: 0\nharbours: {}\n"))
                .extracting(problem -> problem.replaceAll("^(ordeal.yaml:\\d+: [a-z]+).*", "$1"))
                .containsExactly(
                        "ordeal.yaml:1: name",
                        "ordeal.yaml:1: ports",
                        "ordeal.yaml:1: start",
                        "ordeal.yaml:1: client",
                        "ordeal.yaml:1: claims",
                        "ordeal.yaml:2: nodes",
                        "ordeal.yaml:3: there");
    }

    @ParameterizedTest
    @MethodSource("noYaml")
    void whatIsNoYamlIsSaidInOneLine(String text, String said) throws IOException {
        assertThat(problems(text)).singleElement().asString().startsWith(said);
    }

    /// As editors and other machines write it.
    @ParameterizedTest
    @MethodSource("otherForms")
    void aDescriptionIsReadInEveryForm(String form, byte[] content) throws IOException {
        Path file = Files.write(folder.resolve("ordeal.yaml"), content);
        assertThat(Description.read(file).nodes).as(form).isEqualTo(3);
        assertThat(Description.read(file).load.claims).isEqualTo(Claims.linearizable("register"));
    }

    static List<Arguments> otherForms() {
        String quoted =
                GOOD.replace("3", "\"3\"").replace("8000", "'8000'").replace("linear", "Linear");
        return List.of(
                Arguments.of("CRLF", GOOD.replace("\n", "\r\n").getBytes(UTF_8)),
                Arguments.of("byte order mark", ("\uFEFF" + GOOD).getBytes(UTF_8)),
                Arguments.of("UTF-16", ("\uFEFF" + GOOD).getBytes(UTF_16LE)),
                Arguments.of("quoted numbers", quoted.getBytes(UTF_8)),
                Arguments.of("tab", GOOD.replace(": 3", ":\t3\t# nodes").getBytes(UTF_8)),
                Arguments.of("document", ("---\n" + GOOD + "...\n").getBytes(UTF_8)));
    }

    @Test
    void textInAnotherEncodingIsSaidWithItsLine() throws IOException {
        Path file = folder.resolve("ordeal.yaml");
        Files.write(file, (GOOD + "# caf\u00e9\n").getBytes(ISO_8859_1));
        assertThatExceptionOfType(InvalidSystemException.class)
                .isThrownBy(() -> Description.read(file))
                .withMessageStartingWith(
                        file + ":11: this line is not in UTF-8 (byte 0xE9): convert");
        Files.write(file, GOOD.getBytes(UTF_16LE));
        assertThatExceptionOfType(InvalidSystemException.class)
                .isThrownBy(() -> Description.read(file))
                .withMessageContaining("UTF-16 without a byte order mark");
    }

    static List<Arguments> noYaml() {
        return List.of(
                Arguments.of(
                        "name: a\nports:\n\tclient: 1\n",
                        "ordeal.yaml:3: YAML does not allow tabs for indentation: use spaces"),
                Arguments.of(
                        "name: a\nnodes:3\nports: {}\n",
                        "ordeal.yaml:2: this is not YAML: expected a key and a value: write  key: value"),
                Arguments.of(
                        "name: a\nclient: [\"a]\nports: {}\n",
                        "ordeal.yaml:2: this is not YAML: the quote that begins here"),
                Arguments.of(
                        "name: a\n---\nname: b\n",
                        "ordeal.yaml:2: the file must contain a single YAML document"),
                Arguments.of(
                        "name: a\nports: " + "[".repeat(1500) + "]".repeat(1500),
                        "ordeal.yaml:2: more than 50 lists and maps are nested here"),
                Arguments.of("", "ordeal.yaml:1: the file is empty"),
                Arguments.of("name: a\nname: b: c\n", "ordeal.yaml:2: this is not YAML: "),
                Arguments.of("name: [a\nports: 1", "ordeal.yaml:2: this is not YAML: "),
                Arguments.of(
                        "- a\n",
                        "ordeal.yaml:1: the file must be a map, not a list: write  name: my-store"));
    }

    private static final String RUNNING =
            """
            name: running
            ports: {client: 8000, peer: 9000}
            attach:
              nodes:
                n1: {client: "127.0.0.1:8001"}
                n2: {client: "127.0.0.1:8002"}
              kill: [stop, "{id}"]
              start: [start, "{n}"]
            client: [python3, client.py]
            claims: {register: linearizable}
            """;

    @Test
    void aConditionThatDoesNotHoldIsNamed() throws IOException {
        Path file = file(GOOD.replace("\"http://{ip}:{client}/health\"", "[\"false\"]"));
        TestedSystem system = Systems.named(file.toString()).orElseThrow();
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> system.ready(TemplateTest.placement(), Duration.ofHours(1)))
                .withMessage("its condition \"ready\" does not hold");
    }

    @Test
    void nodesThatRunAlreadyHaveTheirAddressesAndCommands() throws IOException {
        TestedSystem system = Systems.named(file(RUNNING).toString()).orElseThrow();
        assertThat(system)
                .isInstanceOfSatisfying(
                        Attached.class,
                        attached -> {
                            assertThat(attached.usualNodes()).isEqualTo(2);
                            assertThat(attached.whyNotNodes(3))
                                    .hasValueSatisfying(
                                            why -> assertThat(why).contains("leave --nodes out"));
                            assertThat(attached.whyNot(Attached.Ability.KILL)).isEmpty();
                            assertThat(attached.whyNot(Attached.Ability.PAUSE))
                                    .contains(
                                            "the description of running has no command for it: add pause and resume under attach");
                        });
    }

    @Test
    void containersNeedNoCommands() throws IOException {
        String text =
                RUNNING.replace("8001\"}", "8001\", container: one}")
                        .replace("8002\"}", "8002\", container: two}");
        Attached system = (Attached) Systems.named(file(text).toString()).orElseThrow();
        for (Attached.Ability ability : Attached.Ability.values()) {
            assertThat(system.whyNot(ability)).isEmpty();
        }
    }

    static List<Arguments> wrongAttach() {
        return List.of(
                Arguments.of(
                        "n2: {",
                        "n3: {",
                        "ordeal.yaml:6: nodes must be named n1, n2, … in this order, but node 2 is called \"n3\": rename it"),
                Arguments.of(
                        "\"127.0.0.1:8002\"",
                        "nowhere",
                        "ordeal.yaml:6: client must be HOST:NUMBER, such as 127.0.0.1:8001, not \"nowhere\""),
                Arguments.of(
                        "{client: \"127.0.0.1:8002\"}",
                        "{peer: \"h:1\"}",
                        "ordeal.yaml:6: attach.nodes.n2.client is missing: add  client: \"127.0.0.1:8001\""),
                Arguments.of(
                        "\"{n}\"",
                        "\"{nn}\"",
                        "ordeal.yaml:8: attach.start: there is no placeholder {nn}: choose from {id}, {n}, {container}, {began}"),
                Arguments.of(
                        "kill:",
                        "murder:",
                        "ordeal.yaml:7: there is no key \"attach.murder\": correct or remove it; the valid keys are nodes, kill, stop, start, pause, resume, state, log, cut, open, probe"),
                Arguments.of(
                        "ports:",
                        "nodes: 3\nports:",
                        "ordeal.yaml:2: nodes cannot be combined with attach or compose, which already define the nodes: remove it"));
    }

    @ParameterizedTest
    @MethodSource("wrongAttach")
    void whatIsWrongWithAttachedNodesIsSaid(String right, String wrong, String said)
            throws IOException {
        assertThat(RUNNING).contains(right);
        assertThat(problems(RUNNING.replace(right, wrong))).containsExactly(said);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, '', 2s",
        "zookeeper, '', session",
        "etcd, 'lock_expiry: 1s', 1s",
        "redis, '', unstated"
    })
    void locksExpireAsThoseOfTheClientUnlessTheDescriptionSaysOtherwise(
            String system, String line, String expiry) throws IOException {
        String text =
                GOOD.replace("client: [python3, client.py]", "client_of: " + system)
                        .replace("register", "lock");

        assertThat(Description.read(file(text + line)).load.claims.lockExpiry().text())
                .isEqualTo(expiry);
    }

    @Test
    void aComposeFileThatIsNotThereIsNamed() throws IOException {
        assertThat(
                        problems(
                                """
                                name: composed
                                ports: {client: 8080}
                                compose: {file: nowhere.yml, nodes: [a, b]}
                                client_of: etcd
                                claims: {register: linearizable}
                                """))
                .containsExactly(
                        "ordeal.yaml:3: compose.file: there is no file nowhere.yml: correct it");
    }
}
