package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sockets between two simulated machines, which [AsRealIT] cannot compare with real ones.
@Tag("landing")
@Timeout(120)
final class SocketsIT {
    private final SimulatedMachines machines;

    SocketsIT(@TempDir Path folder) {
        machines = new SimulatedMachines(folder, 1);
    }

    private LinuxProgram start(String machine, String program) throws IOException {
        return machines.start(
                machine,
                List.of("python3", "-uc", "import time\nfrom socket import *\n" + program));
    }

    private void cuts(int second, LinuxProgram from, LinuxProgram to, boolean on) {
        var _ =
                machines.world.after(
                        Duration.ofSeconds(second).toNanos(),
                        () -> machines.world.net.cutOne(from, to, on));
    }

    @Test
    void ipv6ReachesAnotherMachineUnlessTheLinkIsCut() throws IOException, InterruptedException {
        LinuxProgram server =
                start(
                        "one",
                        """
                        packets = socket(AF_INET6, SOCK_DGRAM)
                        packets.bind(("fd10::1", 53))
                        listener = create_server(("::", 80), family=AF_INET6, dualstack_ipv6=True)
                        for _ in range(2):
                            connection, peer = listener.accept()
                            print(peer[0], "at", connection.getsockname()[0])
                        data, peer = packets.recvfrom(9)
                        print(data, peer[0])
                        """);
        LinuxProgram client =
                start(
                        "two",
                        """
                        packets = socket(AF_INET6, SOCK_DGRAM)
                        time.sleep(2)
                        packets.sendto(b"lost", ("fd10::1", 53))
                        try:
                            create_connection(("fd10::1", 80), 1)
                        except OSError as failure:
                            print(failure)
                        time.sleep(5)
                        connections = [create_connection((at, 80)) for at in ("fd10::1", "10.0.0.1")]
                        packets.sendto(b"healed", ("fd10::1", 53))
                        """);
        cuts(1, client, server, true);
        cuts(6, client, server, false);
        machines.run(server, client);

        assertThat(machines.printed)
                .containsExactly(
                        "timed out",
                        "fd10::2 at fd10::1",
                        "::ffff:10.0.0.2 at ::ffff:10.0.0.1",
                        "b'healed' fd10::2");
    }

    /// Where Linux cannot make that interface, a machine has only the loopback one.
    @Test
    void itsInterfaceHasBothAddressesAndItsNameTheOldOne()
            throws IOException, InterruptedException {
        machines.run(
                start(
                        "one",
                        """
                        print(any(name == "eth0" for _, name in if_nameindex()))
                        print([each[4][0] for each in getaddrinfo("one", 80, type=SOCK_STREAM)])
                        import struct
                        kernel = socket(AF_NETLINK, SOCK_RAW)
                        kernel.send(struct.pack("IHHIIB7x", 24, 22, 0x301, 1, 0, AF_INET6))  # all addresses
                        answer = kernel.recv(9999)
                        while answer[4:5] == bytes([20]):
                            print(inet_ntop(AF_INET6, answer[28:44]), answer[17], "tentative" * (answer[18] & 0x40))
                            answer = answer[struct.unpack_from("I", answer)[0]:]
                        """));

        assumeThat(machines.printed.getFirst()).isNotEqualTo("False");
        assertThat(machines.printed)
                .containsExactlyInAnyOrder("True", "['10.0.0.1']", "::1 128 ", "fd10::1 64 ");
    }

    @Test
    void whoWaitsForNewsOfInterfacesLetsTimePass() throws IOException, InterruptedException {
        machines.run(
                start(
                        "one",
                        """
                        import select, signal
                        news = socket(AF_NETLINK, SOCK_RAW)
                        poll = select.epoll()
                        poll.register(news, select.EPOLLIN)
                        print(select.select([news], [], [], 60)[0], poll.poll(60))
                        signal.signal(signal.SIGALRM, lambda *_: exit("nothing came"))
                        signal.alarm(60)
                        news.recv(99)
                        """));

        assertThat(machines.printed).containsExactly("[] []", "nothing came");
    }

    @Test
    void aGroupOfIpv6HasMembersOnAllMachines() throws IOException, InterruptedException {
        String member =
                """
                group = socket(AF_INET6, SOCK_DGRAM)
                group.bind(("ff05::7", 7))
                group.setsockopt(IPPROTO_IPV6, IPV6_JOIN_GROUP, inet_pton(AF_INET6, "ff05::7") + bytes(4))
                group.setsockopt(IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 0)
                time.sleep(1)
                group.sendto(gethostname().encode(), ("ff05::7", 7))
                time.sleep(1)
                print(gethostname(), group.recvfrom(9)[1][0], __import__("select").select([group], [], [], 1)[0])
                """;
        machines.run(start("one", member), start("two", member));

        assertThat(machines.printed).containsExactlyInAnyOrder("one fd10::2 []", "two fd10::1 []");
    }

    @Test
    void probesNoticeAPartition() throws IOException, InterruptedException {
        LinuxProgram server =
                start(
                        "one",
                        """
                        listener = create_server(("", 80))
                        listener.setsockopt(SOL_SOCKET, SO_KEEPALIVE, 1)
                        for option, value in (TCP_KEEPIDLE, 10), (TCP_KEEPINTVL, 2), (TCP_KEEPCNT, 3):
                            listener.setsockopt(IPPROTO_TCP, option, value)
                        begun = time.time()
                        try:
                            listener.accept()[0].recv(1)
                        except OSError as failure:
                            print(failure, round(time.time() - begun))
                        """);
        LinuxProgram client =
                start(
                        "two",
                        "time.sleep(1); c = create_connection(('10.0.0.1', 80)); time.sleep(99)");
        cuts(5, client, server, true);
        machines.run(server, client);

        assertThat(machines.printed).containsExactly("[Errno 110] Connection timed out 21");
    }

    @Test
    void theLogNamesWhatHasNoEffect() throws IOException, InterruptedException {
        machines.run(
                start(
                        "one",
                        """
                        tcp = socket()
                        tcp.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1)
                        tcp.setsockopt(SOL_SOCKET, SO_RCVLOWAT, 100)
                        tcp.setsockopt(IPPROTO_TCP, 14, 1)
                        for refused in lambda: tcp.setsockopt(SOL_SOCKET, 60, 1), lambda: socket(proto=132):
                            try:
                                refused()
                            except OSError as failure:
                                print(failure)
                        """));

        assertThat(machines.printed)
                .containsExactly(
                        "ordeal: unsupported system call setsockopt (SO_RCVLOWAT): ignored",
                        "ordeal: unsupported system call setsockopt (option 14 of level 6): ignored",
                        "ordeal: unsupported system call setsockopt (SO_ZEROCOPY): returned ENOPROTOOPT",
                        "[Errno 92] Protocol not available",
                        "ordeal: unsupported system call socket (protocol 132): returned EPROTONOSUPPORT",
                        "[Errno 93] Protocol not supported");
    }

    @Test
    void aProbeForUdpSegmentationFailsWithoutALineInTheLog() throws Exception {
        machines.run(
                start(
                        "one",
                        """
                        try:
                            socket(type=SOCK_DGRAM).setsockopt(IPPROTO_UDP, 103, 512)
                        except OSError as failure:
                            print(failure)
                        """));

        assertThat(machines.printed).containsExactly("[Errno 92] Protocol not available");
    }

    @Test
    void onlyWhoClosesFirstHoldsItsPortForAMinute() throws Exception {
        machines.run(
                start(
                        "one",
                        """
                        import time
                        for port, server_first in (7001, True), (7002, False):
                            with create_server(("127.0.0.1", port)) as listening:
                                ends = [create_connection(("127.0.0.1", port)), listening.accept()[0]]
                            ends[server_first].close()
                            ends[not server_first].recv(1)
                            ends[not server_first].close()
                            for seconds in range(99):
                                try:
                                    socket().bind(("", port))
                                    break
                                except OSError:
                                    time.sleep(1)
                            print(seconds)
                        """));

        assertThat(machines.printed).containsExactly("60", "0");
    }
}
