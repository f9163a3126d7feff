package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.world.HostAddress;
import dev.ordeal.virtual.world.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The resolvers of glibc, musl, Go and nginx ask the DNS server of a container.
@Timeout(240)
final class ResolverIT {
    @TempDir private Path folder;
    private final List<String> unknown = new ArrayList<>();
    private SimulatedMachines machines;

    @BeforeEach
    void container() throws IOException {
        machines = new SimulatedMachines(folder, 1);
        Network net = machines.world.net;
        net.fixAddresses("one", List.of(address("192.0.2.2"), address("198.51.100.2")));
        net.fixAddresses("db", List.of(address("203.0.113.3"), address("198.51.100.3")));
        net.makeContainer(net.host("one"), unknown::add);
        net.host("db").aliases.add("my_store");
        for (int i = 1; i <= 40; i++) {
            net.host("api-" + i).aliases.addAll(i <= 2 ? List.of("pair", "api") : List.of("api"));
        }
        Files.createDirectories(machines.own("one"));
        Files.writeString(
                Files.createDirectories(folder.resolve("machines/one")).resolve("resolv.conf"),
                "nameserver 127.0.0.11\noptions ndots:0\n");
    }

    private static HostAddress address(String literal) throws IOException {
        return new HostAddress(InetAddress.getAllByName(literal)[0], 24);
    }

    private LinuxProgram start(String machine, String script) throws IOException {
        return machines.start(machine, List.of("/bin/sh", "-c", script));
    }

    /// Forty addresses take TCP. musl has that only since 1.2.4, and uses the thirty of the truncated answer before.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cc -o $0 src/test/c/lookup.c",
                "musl-gcc -o $0 src/test/c/lookup.c",
                "CGO_ENABLED=0 go build -o $0 src/test/go/lookup.go"
            })
    void namesOfMachinesResolveAndOthersFailAtOnce(String build) throws Exception {
        ProcessBuilder compiler =
                new ProcessBuilder(
                        "sh", "-c", build, machines.own("one").resolve("lookup").toString());
        assertThat(compiler.redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor())
                .isZero();

        machines.run(
                start(
                        "one",
                        "timeout 0.2 ./lookup DB my_store. pair pair pay.example _grpc_config.db api"));

        assertThat(machines.printed)
                .startsWith(
                        "1 198.51.100.3 db",
                        "1 198.51.100.3 db",
                        "2 10.0.0.3 api-1",
                        "2 10.0.0.4 api-2",
                        "unknown",
                        "unknown");
        assertThat(machines.printed.getLast())
                .matches(build.startsWith("musl") ? "[34]0 .*" : "40 .*");
        assertThat(unknown).containsOnly("pay.example");
    }

    @Test
    void nginxFindsItsUpstreamAndCallsItFromTheCommonSubnet() throws Exception {
        String nginx =
                """
                echo 'daemon off; master_process off; user root; pid pid; events {} http { access_log off; resolver 127.0.0.11;' > conf
                for each in client_body proxy fastcgi uwsgi scgi; do echo "${each}_temp_path .;"; done >> conf
                echo 'server { listen 8000; location / { %s; } } }' >> conf
                timeout 2 /usr/sbin/nginx -e stderr -p . -c conf &
                """;
        String request =
                "sleep 1; bash -c 'exec 3<>/dev/tcp/192.0.2.2/8000; echo GET / >&3; cat <&3'";

        machines.run(
                start("db", nginx.replace("%s", "return 200 $remote_addr")),
                start(
                        "one",
                        nginx.replace("%s", "set $name db; proxy_pass http://$name:8000")
                                + request));

        assertThat(machines.printed).endsWith("198.51.100.2");
    }

    @Test
    void theInterfaceHasAllFixedAddresses() throws Exception {
        machines.run(start("one", "hostname -I"));

        assertThat(machines.printed)
                .singleElement()
                .asString()
                .startsWith("192.0.2.2 198.51.100.2 ");
    }
}
