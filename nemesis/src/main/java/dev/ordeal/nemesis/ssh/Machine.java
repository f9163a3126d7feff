package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.helper.HelperProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The namespaces of one node on its host, which last across the node's restarts. Their first process is a helper, which carries the
/// node's packets and impairs its links; see `machine.c`.
final class Machine {
    /// Where the processes of a machine find the run's directory, whatever its path on the host is.
    static final Path RUN_DIRECTORY = Path.of("/tmp/ordeal-run");

    static final String HELPER = RUN_DIRECTORY.resolve(RemoteHost.HELPER).toString();

    final RemoteHost host;

    /// The last byte of its address.
    final int number;

    /// The channel of its first process, whose namespaces other processes join.
    final Channel channel;

    final HelperProcess helper;

    /// The UDP port of the host at which it receives the packets of other machines.
    final int tunnelPort;

    /// The UDP port, in its own network namespace, at which its helper receives probes.
    final int probePort;

    /// Builds a machine.
    ///
    /// @param image the directory on the host that becomes its root; empty: it sees the host's files
    /// @param key the secret that all datagrams of the run's tunnel begin with
    Machine(RemoteHost host, int number, String hostName, Optional<Path> image, long key)
            throws IOException {
        this.host = host;
        this.number = number;
        channel =
                host.spawnHelper(
                        RemoteHost.NEW_PID_NAMESPACE,
                        RemoteHost.NO_NAMESPACES,
                        host.helper(),
                        "machine",
                        hexAddress(),
                        hostName,
                        host.directory().toString(),
                        image.map(Path::toString).orElse(""));
        var _ = channel.awaitOpened();
        helper = RemoteHost.talkTo(channel);
        tunnelPort = Integer.parseInt(helper.ask("tunnel " + key));
        probePort = Integer.parseInt(helper.ask("port"));
    }

    static String ipOf(int number) {
        return "10.0.0." + number;
    }

    /// Its address, as the helper takes it.
    String hexAddress() {
        return IpAddresses.toHex(ipOf(number));
    }
}
