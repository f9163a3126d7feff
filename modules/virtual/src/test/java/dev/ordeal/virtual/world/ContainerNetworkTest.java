package dev.ordeal.virtual.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ContainerNetworkTest extends TwoMachines {
    private static final byte[] ADDRESS_OF_TWO =
            HexFormat.of().parseHex("abcd01000001000000000000" + "0374776f00" + "00010001");

    ContainerNetworkTest() {
        super(1);
        world.net.makeContainer(one.host, this::see);
    }

    @Test
    void theResolverAnswersOnlyWholeQueriesAndLeavesItsPortFree() throws IOException {
        Datagrams ownServer = world.net.datagrams(one);
        ownServer.bind(new InetSocketAddress(Host.ANY, 53), false);
        Datagrams client = world.net.datagrams(one);
        client.bind(null, false);
        for (int length = 0; length <= ADDRESS_OF_TWO.length; length++) {
            client.send(Arrays.copyOf(ADDRESS_OF_TWO, length), Resolver.ADDRESS);
        }
        run(MILLI);

        assertThat(Objects.requireNonNull(client.receive()).bytes())
                .startsWith(0xab, 0xcd, 0x81, 0x80)
                .endsWith(10, 0, 0, 2);
        assertThat(client.receive()).isNull();
        assertThat(ownServer.receive()).isNull();
    }

    @Test
    void localhostDoesNotLeadToAnotherMachine() throws IOException {
        var _ = world.net.listen(two, new InetSocketAddress(Host.ANY, 80), 0);
        Endpoint attempt = world.net.begin(one, null, new InetSocketAddress(Host.LOOPBACK, 80));
        run(SECOND);

        assertThat(attempt.isRefused()).isTrue();
    }

    @Test
    void aDefaultAddressGivesWayToAFixedOne() {
        world.net.fixAddresses(
                "four", List.of(new HostAddress(Host.named(null, new byte[] {10, 0, 0, 3}), 24)));

        assertThat(world.net.host("three").address.getHostAddress()).isEqualTo("10.1.0.3");
        assertThat(world.net.host("four").address.getHostAddress()).isEqualTo("10.0.0.3");
    }

    @Test
    void aPrefixMayEndWithinAByte() {
        HostAddress own = new HostAddress(two.host.address, 25);

        assertThat(own.sharesSubnetWith(Host.named(null, new byte[] {10, 0, 0, 127}))).isTrue();
        assertThat(own.sharesSubnetWith(Host.named(null, new byte[] {10, 0, 0, (byte) 128})))
                .isFalse();
    }
}
