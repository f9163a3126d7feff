package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Host;
import java.io.IOException;
import java.net.DatagramSocketImplFactory;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.SocketImplFactory;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullUnmarked;

/// What the JDK's network classes do in a simulation. Each method has the name and the arguments of the one whose work it does.
@NullUnmarked
public final class NetworkHooks {
    static final Set<String> ASKED =
            Set.of(
                    "java/net/Socket.createImpl()Ljava/net/SocketImpl;",
                    "java/net/ServerSocket.createImpl()Ljava/net/SocketImpl;",
                    "java/net/SocketImpl.createPlatformSocketImpl(Z)Ljava/net/SocketImpl;",
                    "java/net/Socket.socketImplFactory()Ljava/net/SocketImplFactory;",
                    "java/net/InetAddress.getAllByName0(Ljava/lang/String;Z)[Ljava/net/InetAddress;",
                    "java/net/InetAddress.getLocalHost()Ljava/net/InetAddress;",
                    "java/net/InetAddress.getHostFromNameService(Ljava/net/InetAddress;)Ljava/lang/String;",
                    "java/net/InetAddress.isReachable(Ljava/net/NetworkInterface;II)Z",
                    "java/net/NetworkInterface.getByName(Ljava/lang/String;)Ljava/net/NetworkInterface;",
                    "java/net/NetworkInterface.getByIndex(I)Ljava/net/NetworkInterface;",
                    "java/net/NetworkInterface.getByInetAddress(Ljava/net/InetAddress;)Ljava/net/NetworkInterface;",
                    "java/net/NetworkInterface.getNetworkInterfaces()Ljava/util/Enumeration;",
                    "java/net/NetworkInterface.networkInterfaces()Ljava/util/stream/Stream;",
                    "java/net/NetworkInterface.isUp()Z",
                    "java/net/NetworkInterface.isLoopback()Z",
                    "java/net/NetworkInterface.isPointToPoint()Z",
                    "java/net/NetworkInterface.supportsMulticast()Z",
                    "java/net/NetworkInterface.getHardwareAddress()[B",
                    "java/net/NetworkInterface.getMTU()I",
                    // Not SelectorProvider.provider(): programs keep that one for longer than a
                    // simulation lasts.
                    "sun/nio/ch/SelectorProviderImpl.openDatagramChannel()Ljava/nio/channels/DatagramChannel;",
                    "sun/nio/ch/SelectorProviderImpl.openDatagramChannel(Ljava/net/ProtocolFamily;)Ljava/nio/channels/DatagramChannel;",
                    "sun/nio/ch/SelectorProviderImpl.openPipe()Ljava/nio/channels/Pipe;",
                    "sun/nio/ch/SelectorProviderImpl.openServerSocketChannel()Ljava/nio/channels/ServerSocketChannel;",
                    "sun/nio/ch/SelectorProviderImpl.openServerSocketChannel(Ljava/net/ProtocolFamily;)Ljava/nio/channels/ServerSocketChannel;",
                    "sun/nio/ch/SelectorProviderImpl.openSocketChannel()Ljava/nio/channels/SocketChannel;",
                    "sun/nio/ch/SelectorProviderImpl.openSocketChannel(Ljava/net/ProtocolFamily;)Ljava/nio/channels/SocketChannel;",
                    "sun/nio/ch/EPollSelectorProvider.openSelector()Ljava/nio/channels/spi/AbstractSelector;",
                    "sun/nio/ch/KQueueSelectorProvider.openSelector()Ljava/nio/channels/spi/AbstractSelector;",
                    "sun/nio/ch/WEPollSelectorProvider.openSelector()Ljava/nio/channels/spi/AbstractSelector;",
                    "sun/nio/ch/LinuxAsynchronousChannelProvider.openAsynchronousSocketChannel(Ljava/nio/channels/AsynchronousChannelGroup;)Ljava/nio/channels/AsynchronousSocketChannel;",
                    "sun/nio/ch/LinuxAsynchronousChannelProvider.openAsynchronousServerSocketChannel(Ljava/nio/channels/AsynchronousChannelGroup;)Ljava/nio/channels/AsynchronousServerSocketChannel;",
                    "sun/nio/ch/BsdAsynchronousChannelProvider.openAsynchronousSocketChannel(Ljava/nio/channels/AsynchronousChannelGroup;)Ljava/nio/channels/AsynchronousSocketChannel;",
                    "sun/nio/ch/BsdAsynchronousChannelProvider.openAsynchronousServerSocketChannel(Ljava/nio/channels/AsynchronousChannelGroup;)Ljava/nio/channels/AsynchronousServerSocketChannel;");

    private NetworkHooks() {}

    // java.net sockets

    public static Object createImpl() {
        return new PlainSocket(Simulation.inside());
    }

    /// For `new Socket(Proxy.NO_PROXY)`, as HttpURLConnection makes it.
    public static Object createPlatformSocketImpl(boolean server) {
        return createImpl();
    }

    /// For accepted sockets.
    public static Object socketImplFactory() {
        return (SocketImplFactory) () -> new PlainSocket(Simulation.inside());
    }

    /// Called with the value of the field `DatagramSocket.factory`.
    public static DatagramSocketImplFactory datagrams(DatagramSocketImplFactory installed) {
        Simulation sim = Simulation.inside();
        return sim == null ? installed : () -> new PlainDatagrams(sim);
    }

    // Channels and selectors

    public static Object openDatagramChannel(Object provider) {
        return Simulation.inside().nio.openDatagramChannel();
    }

    public static Object openDatagramChannel(Object provider, Object family) {
        return openDatagramChannel(provider);
    }

    public static Object openPipe(Object provider) throws IOException {
        return Simulation.inside().nio.openPipe();
    }

    public static Object openServerSocketChannel(Object provider) {
        return openServerSocketChannel(provider, null);
    }

    public static Object openServerSocketChannel(Object provider, Object family) {
        return Simulation.inside().nio.openServerSocketChannel((ProtocolFamily) family);
    }

    public static Object openSocketChannel(Object provider) {
        return openSocketChannel(provider, null);
    }

    public static Object openSocketChannel(Object provider, Object family) {
        return Simulation.inside().nio.openSocketChannel((ProtocolFamily) family);
    }

    public static Object openSelector(Object provider) {
        return Simulation.inside().nio.openSelector();
    }

    /// Netty must use the JDK's channels: nobody sees what its native ones do.
    public static boolean usual(String property, boolean value) {
        return value || (Hooks.isInside() && property.endsWith("io.netty.transport.noNative"));
    }

    private static Object refuses(String what) {
        throw new UnsupportedOperationException(
                what + " does not run in virtual time; use a SocketChannel");
    }

    public static Object openAsynchronousSocketChannel(Object provider, Object group) {
        return refuses("AsynchronousSocketChannel");
    }

    public static Object openAsynchronousServerSocketChannel(Object provider, Object group) {
        return refuses("AsynchronousServerSocketChannel");
    }

    // Names and addresses

    public static Object getAllByName0(Object name, boolean cached) throws IOException {
        return new InetAddress[] {Simulation.inside().world.net.resolve((String) name)};
    }

    public static Object getLocalHost() {
        return Simulation.inside().node().host.address;
    }

    public static Object getHostFromNameService(Object address) {
        return Simulation.inside().world.net.name((InetAddress) address);
    }

    public static boolean isReachable(Object address, Object by, int hops, int timeout) {
        Simulation sim = Simulation.inside();
        return sim.world.net.isReachable(sim.node(), (InetAddress) address);
    }

    // Network interfaces: lo and eth0

    private static List<NetworkInterface> interfaces() {
        return List.of(
                Jdk.networkInterface("lo", 1, Host.LOOPBACK),
                Jdk.networkInterface("eth0", 2, Simulation.inside().node().host.address));
    }

    private static Object interfaceWith(Predicate<NetworkInterface> wanted) {
        return interfaces().stream().filter(wanted).findFirst().orElse(null);
    }

    public static Object getByName(Object name) {
        return interfaceWith(each -> each.getName().equals(name));
    }

    public static Object getByIndex(int index) {
        return interfaceWith(each -> each.getIndex() == index);
    }

    public static Object getByInetAddress(Object address) {
        return interfaceWith(each -> each.inetAddresses().anyMatch(address::equals));
    }

    public static Object getNetworkInterfaces() {
        return Collections.enumeration(interfaces());
    }

    public static Object networkInterfaces() {
        return interfaces().stream();
    }

    public static boolean isUp(Object by) {
        return true;
    }

    public static boolean isLoopback(Object by) {
        return ((NetworkInterface) by).getName().equals("lo");
    }

    public static boolean isPointToPoint(Object by) {
        return false;
    }

    public static boolean supportsMulticast(Object by) {
        return !isLoopback(by);
    }

    public static Object getHardwareAddress(Object by) {
        byte[] address = Simulation.inside().node().host.address.getAddress();
        byte[] hardware = {2, 0, address[0], address[1], address[2], address[3]};
        return isLoopback(by) ? null : hardware;
    }

    public static int getMTU(Object by) {
        return 1_500;
    }
}
