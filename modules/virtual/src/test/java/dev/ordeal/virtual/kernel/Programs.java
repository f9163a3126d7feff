package dev.ordeal.virtual.kernel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Small programs, each for some promises of the JDK, POSIX and TCP. They print what does not depend on the machine.
@SuppressWarnings("AddressSelection") // one address is what they are about
enum Programs {
    THREADS {
        @Override
        void run() throws Exception {
            ArrayBlockingQueue<Integer> queue = new ArrayBlockingQueue<>(2);
            try (ExecutorService pool = Executors.newFixedThreadPool(4)) {
                List<Future<Integer>> sums = new ArrayList<>();
                for (int i = 0; i < 4; i++) {
                    sums.add(pool.submit(() -> queue.take() + queue.take()));
                }
                for (int i = 1; i <= 8; i++) {
                    queue.put(i);
                }
                int sum = 0;
                for (Future<Integer> each : sums) {
                    sum += each.get();
                }
                print(sum + " " + queue.poll(50, TimeUnit.MILLISECONDS));
            }
            print(IntStream.range(0, 100_000).parallel().map(each -> each % 7).sum());
        }
    },
    TIME {
        @Override
        void run() throws Exception {
            long begun = System.nanoTime();
            Instant before = Instant.now();
            Thread.sleep(300);
            long nanos = System.nanoTime() - begun;
            Duration wall = Duration.between(before, Instant.now());
            print(nanos >= 300_000_000 && nanos < 5_000_000_000L);
            print(wall.toMillis() >= 299 && wall.toMillis() < 5_000);
        }
    },
    CONNECTIONS {
        @Override
        void run() throws Exception {
            int port;
            try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                port = server.getLocalPort();
                Thread.ofPlatform().daemon().start(() -> answers(server));
                talks(port);
            }
            try (Socket refused = new Socket("127.0.0.1", port)) {
                print(refused);
            } catch (IOException e) {
                print(e);
            }
        }

        private static void talks(int port) throws IOException {
            try (Socket socket = new Socket("localhost", port)) {
                socket.getOutputStream().write("half".getBytes(UTF_8));
                socket.setSoTimeout(100);
                try {
                    print(socket.getInputStream().read());
                } catch (SocketTimeoutException e) {
                    print(e);
                }
                socket.getOutputStream().write("whole".getBytes(UTF_8));
                socket.shutdownOutput();
                socket.setSoTimeout(0);
                print(new String(socket.getInputStream().readAllBytes(), UTF_8));
            }
        }

        private static void answers(ServerSocket server) {
            try (Socket socket = server.accept()) {
                InputStream in = socket.getInputStream();
                OutputStream out = socket.getOutputStream();
                out.write(
                        new String(in.readAllBytes(), UTF_8)
                                .toUpperCase(java.util.Locale.ROOT)
                                .getBytes(UTF_8));
            } catch (IOException e) {
                print(e);
            }
        }
    },
    CHANNELS {
        @Override
        void run() throws Exception {
            try (Selector selector = Selector.open();
                    ServerSocketChannel server = ServerSocketChannel.open()) {
                server.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
                server.register(selector, SelectionKey.OP_ACCEPT);
                try (SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
                    print(selector.select());
                    SocketChannel accepted = server.accept();
                    accepted.configureBlocking(false);
                    selector.selectedKeys().clear();
                    accepted.register(selector, SelectionKey.OP_READ);
                    print(selector.select(50));
                    client.write(ByteBuffer.wrap(new byte[300_000]));
                    int count = 0;
                    while (count < 300_000) {
                        selector.select();
                        selector.selectedKeys().clear();
                        count += Math.max(0, accepted.read(ByteBuffer.allocate(1 << 16)));
                    }
                    print(count + " " + accepted.read(ByteBuffer.allocate(10)));
                    accepted.close();
                    print(client.read(ByteBuffer.allocate(10)));
                    refused(selector);
                }
            }
        }

        private void refused(Selector selector) {
            try (SocketChannel late = SocketChannel.open()) {
                late.configureBlocking(false);
                late.connect(new InetSocketAddress("127.0.0.1", 1)); // Nobody listens there.
                late.register(selector, SelectionKey.OP_CONNECT);
                selector.select();
                print(late.finishConnect());
            } catch (IOException e) {
                print(e);
            }
        }
    },
    PACKETS {
        @Override
        void run() throws Exception {
            try (DatagramSocket one = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                    DatagramSocket other = new DatagramSocket()) {
                byte[] bytes = "packet".getBytes(UTF_8);
                other.send(new DatagramPacket(bytes, bytes.length, one.getLocalSocketAddress()));
                DatagramPacket got = new DatagramPacket(new byte[4], 4);
                one.receive(got);
                print(new String(got.getData(), 0, got.getLength(), UTF_8));
                print(got.getPort() == other.getLocalPort());
            }
        }
    },
    FILES {
        @Override
        void run() throws Exception {
            Path file = Files.writeString(Path.of("file"), "one\ntwo\n");
            FileTime written = Files.getLastModifiedTime(file);
            print(Duration.between(written.toInstant(), Instant.now()).abs().toMinutes());
            Files.writeString(file, "three\n", StandardOpenOption.APPEND);
            print(Files.readAllLines(file));
            Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
            print(Files.getLastModifiedTime(file));
            Files.createLink(Path.of("link"), file);
            Files.createSymbolicLink(Path.of("symbolic"), file);
            Files.delete(file);
            print(
                    Files.readString(Path.of("link")).length()
                            + " "
                            + Files.exists(Path.of("symbolic")));
            try (FileChannel channel =
                    FileChannel.open(
                            Path.of("mapped"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE)) {
                channel.map(FileChannel.MapMode.READ_WRITE, 0, 100).force();
                channel.write(ByteBuffer.wrap(new byte[] {1, 2}), 200);
                channel.force(true);
                try (FileLock lock = channel.lock()) {
                    print(lock.isValid() + " " + channel.size());
                }
            }
            try (var names = Files.list(Path.of("."))) {
                print(names.map(Path::toString).sorted().toList());
            }
            Files.createTempFile("own", ".tmp").toFile().deleteOnExit();
        }
    },
    PROCESSES {
        @Override
        void run() throws Exception {
            Process child = new ProcessBuilder("sh", "-c", "read x; echo got $x; exit 5").start();
            child.outputWriter().append("this\n").close();
            print(child.inputReader().readLine() + " " + child.waitFor());
            Process sleeps = new ProcessBuilder("sleep", "100").start();
            print(sleeps.waitFor(50, TimeUnit.MILLISECONDS));
            print(ProcessHandle.current().children().count());
            sleeps.destroy();
            print(sleeps.waitFor());
            print(ProcessHandle.of(ProcessHandle.current().pid()).orElseThrow().isAlive());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> print("ends")));
            System.exit(6);
        }
    },
    MACHINE {
        @Override
        void run() throws Exception {
            boolean own = false;
            for (NetworkInterface each :
                    Collections.list(NetworkInterface.getNetworkInterfaces())) {
                own |= each.isLoopback() && each.isUp() && each.inetAddresses().count() > 0;
            }
            print(own);
            print(InetAddress.getByName("localhost").isLoopbackAddress());
            print(Runtime.getRuntime().availableProcessors() > 0);
            print(Runtime.getRuntime().maxMemory() > 1 << 20);
        }
    };

    abstract void run() throws Exception;

    private static void print(Object what) {
        System.out.println(what);
    }

    public static void main(String[] arguments) throws Exception {
        valueOf(arguments[0]).run();
    }
}
