package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TemplateTest {
    /// n2 of two, which reaches n1 by a proxy.
    static Placement placement() {
        NodeId n1 = new NodeId("n1");
        NodeId n2 = new NodeId("n2");
        SortedMap<String, Address> own = ports("10.0.0.2", 7002, 8002);
        return new Placement(
                n2,
                new TreeSet<>(List.of(n1, n2)),
                new TreeMap<>(java.util.Map.of(n1, ports("proxy", 31, 8001), n2, own)),
                own,
                Path.of("/run/n2"),
                null,
                false,
                true);
    }

    private static SortedMap<String, Address> ports(String host, int peer, int client) {
        return new TreeMap<>(
                java.util.Map.of(
                        "peer", new Address(host, peer), "client", new Address(host, client)));
    }

    private static Template template(String text) {
        return new Template(text, Path.of("/here"), List.of("client", "peer"), false);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "plain                             | plain",
                "--id={id}/{n}                     | --id=n2/2",
                "http://{ip}:{client}              | http://10.0.0.2:8002",
                "{listen:peer}                     | 10.0.0.2:7002",
                "{address:peer}                    | 10.0.0.2:7002",
                "{data} of {folder} and {here}     | /run/n2/data of /run/n2 and /here",
                "{peers:{id}=http://{ip}:{peer}}   | n1=http://proxy:31,n2=http://10.0.0.2:7002",
                "x{others:{n}@{address:peer}}x     | x1@proxy:31x",
                "{peers:{id}>{others:{n}}}         | n1>2,n2>1",
                "{{\"id\": \"{id}\"}}              | {\"id\": \"n2\"}",
            })
    void placeholdersAreFilledIn(String text, String filled) {
        assertThat(template(text).fill(placement())).isEqualTo(filled);
    }

    @Test
    void anUnknownPlaceholderIsNamedWithThoseThatThereAre() {
        assertThatThrownBy(() -> template("--port={prot}"))
                .hasMessageStartingWith("there is no placeholder {prot}: choose from {id}, {n}, ")
                .hasMessageContaining("{client}, {peer}")
                .hasMessageEndingWith("a plain brace is written {{");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{id", "{peers:{id}", "{listen:other}", "{listen}", "{}"})
    void whatIsNoPlaceholderIsRefused(String text) {
        assertThatThrownBy(() -> template(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aWordCanBecomeArgumentsForEachNode() {
        List<Template> words =
                List.of(
                        template("{each_peer:--peer {n}={address:peer}}"),
                        template("{each_other:{id}}"),
                        template("all: {each_peer:{id}}"));

        assertThat(Template.command(words, placement(), placement()))
                .containsExactly(
                        "--peer", "1=proxy:31", "--peer", "2=10.0.0.2:7002", "n1", "all: n1 n2");
    }
}
