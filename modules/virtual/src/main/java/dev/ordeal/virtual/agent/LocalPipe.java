package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Host;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.Objects;

/// A pipe: one direction of a connection of the node to itself.
final class LocalPipe extends Pipe {
    private final Source source;
    private final Sink sink;

    LocalPipe(SelectorProvider provider) throws IOException {
        try (ServerSocketChannel server = provider.openServerSocketChannel()) {
            server.bind(new java.net.InetSocketAddress(Host.LOOPBACK, 0));
            SocketChannel from = provider.openSocketChannel();
            from.connect(Objects.requireNonNull(server.getLocalAddress()));
            sink = new Sink(provider, (TcpChannel) from);
            source = new Source(provider, (TcpChannel) Objects.requireNonNull(server.accept()));
        }
    }

    @Override
    public SourceChannel source() {
        return source;
    }

    @Override
    public SinkChannel sink() {
        return sink;
    }

    private static final class Source extends SourceChannel implements Selectable {
        private final TcpChannel channel;

        Source(SelectorProvider provider, TcpChannel channel) {
            super(provider);
            this.channel = channel;
        }

        @Override
        public int ready() {
            return channel.ready() & SelectionKey.OP_READ;
        }

        @Override
        public List<VirtualSelector.Key> watchers() {
            return channel.watchers();
        }

        @Override
        public int read(ByteBuffer to) throws IOException {
            return channel.read(to);
        }

        @Override
        public long read(ByteBuffer[] to, int offset, int length) throws IOException {
            return channel.read(to, offset, length);
        }

        @Override
        public long read(ByteBuffer[] to) throws IOException {
            return channel.read(to);
        }

        @Override
        protected void implCloseSelectableChannel() throws IOException {
            channel.close();
        }

        @Override
        protected void implConfigureBlocking(boolean block) throws IOException {
            channel.configureBlocking(block);
        }
    }

    private static final class Sink extends SinkChannel implements Selectable {
        private final TcpChannel channel;

        Sink(SelectorProvider provider, TcpChannel channel) {
            super(provider);
            this.channel = channel;
        }

        @Override
        public int ready() {
            return channel.ready() & SelectionKey.OP_WRITE;
        }

        @Override
        public List<VirtualSelector.Key> watchers() {
            return channel.watchers();
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            return channel.write(from);
        }

        @Override
        public long write(ByteBuffer[] from, int offset, int length) throws IOException {
            return channel.write(from, offset, length);
        }

        @Override
        public long write(ByteBuffer[] from) throws IOException {
            return channel.write(from);
        }

        @Override
        protected void implCloseSelectableChannel() throws IOException {
            channel.close();
        }

        @Override
        protected void implConfigureBlocking(boolean block) throws IOException {
            channel.configureBlocking(block);
        }
    }
}
