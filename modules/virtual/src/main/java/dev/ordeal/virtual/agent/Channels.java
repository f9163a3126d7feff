package dev.ordeal.virtual.agent;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/// Opens the channels and selectors of a simulation.
final class Channels extends SelectorProvider {
    private final Simulation sim;

    Channels(Simulation sim) {
        this.sim = sim;
    }

    private static void check(ProtocolFamily family) {
        if (family == StandardProtocolFamily.UNIX) {
            throw new UnsupportedOperationException(
                    "Unix domain sockets do not run in virtual time; use TCP on localhost");
        }
    }

    @Override
    public SocketChannel openSocketChannel() {
        return new TcpChannel(this, sim, null);
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) {
        check(family);
        return openSocketChannel();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        return new TcpServerChannel(this, sim);
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) {
        check(family);
        return openServerSocketChannel();
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        return new UdpChannel(this, sim);
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        return openDatagramChannel();
    }

    @Override
    public Pipe openPipe() throws IOException {
        return new LocalPipe(this);
    }

    @Override
    public AbstractSelector openSelector() {
        return new VirtualSelector(this, sim);
    }
}
