package dev.ordeal.virtual.agent;

import com.sun.net.httpserver.HttpServer;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.ConsoleHandler;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.net.ssl.SSLContext;

/// What decides how ordinary code runs, other than its input: [ThreadTest] expects the same from the same seed.
public final class ThreadPrograms extends InSimulation {
    public static void main(String[] arguments) throws Exception {
        run(new ThreadPrograms(), arguments[0]);
        // A second time in the same JVM: no run may see that it is not the first.
        run(new ThreadPrograms(), arguments[0]);
    }

    private VirtualNode node() {
        return sim().node("n1");
    }

    public void chance() {
        start(
                node(),
                () -> {
                    say(ThreadLocalRandom.current().nextLong());
                    say(new Random().nextLong() + " " + Math.random());
                    say(new SecureRandom().nextLong());
                    say(new SplittableRandom().nextLong());
                    say(RandomGenerator.getDefault().nextLong());
                    say(UUID.randomUUID());
                    List<Integer> cards = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9));
                    Collections.shuffle(cards);
                    say(cards);
                });
    }

    public void references() {
        start(
                node(),
                () -> {
                    WeakReference<Object> reference = new WeakReference<>(new Object());
                    System.gc();
                    say(reference.get() != null);
                });
    }

    public void orders() {
        start(
                node(),
                () -> {
                    say(Set.of("a", "b", "c", "d", "e") + " " + Map.of(1, 2, 3, 4, 5, 6));
                    Map<Object, Integer> hashed = new HashMap<>();
                    IdentityHashMap<Object, Integer> identity = new IdentityHashMap<>();
                    for (int i = 0; i < 20; i++) {
                        hashed.put(new Object(), i);
                        identity.put(new Object(), i);
                    }
                    say(hashed.values() + " " + identity.values());
                    say(new HashSet<>(List.of(TimeUnit.values())));
                    say(new Object().toString());
                });
    }

    public void names() {
        start(
                node(),
                () -> {
                    say(new Thread(() -> {}).getName());
                    try (ExecutorService pool = Executors.newFixedThreadPool(1)) {
                        say(pool.submit(() -> Thread.currentThread().getName()).get());
                    }
                    say(
                            CompletableFuture.supplyAsync(() -> Thread.currentThread().getName())
                                    .get());
                    say(
                            Thread.currentThread().isVirtual()
                                    + " "
                                    + Runtime.getRuntime().availableProcessors());
                });
    }

    /// Classes of the JDK that keep something for the whole JVM: what a program leaves there, or what they do only the first time.
    public void leftBehind() {
        VirtualNode node = node();
        node.surroundings.output(
                this::say,
                line -> {
                    if (line.startsWith("INFO")) {
                        say(line);
                    }
                });
        start(
                node,
                () -> {
                    ObjectName name = new ObjectName("test:type=Value");
                    MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
                    say(
                            beans.isRegistered(name)
                                    + " "
                                    + MBeanServerFactory.findMBeanServer(null).size());
                    beans.registerMBean(new StandardMBean(() -> 1, Callable.class), name);
                    Logger logger = Logger.getLogger("test");
                    logger.info("logged");
                    Logger all = logger.getParent();
                    say(
                            all.getHandlers().length
                                    + " "
                                    + all.equals(Logger.getGlobal().getParent()));
                    all.addHandler(new ConsoleHandler());
                    SSLContext.getDefault();
                    say(answer());
                    say(Instant.now() + " " + new Random().nextInt());
                    say(
                            CompletableFuture.supplyAsync(
                                            () -> ThreadLocalRandom.current().nextInt())
                                    .get());
                });
    }

    private static String answer() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    try (OutputStream body = exchange.getResponseBody()) {
                        body.write("answered".getBytes(StandardCharsets.UTF_8));
                    }
                });
        server.start();
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://localhost:" + server.getAddress().getPort());
            return client.sendAsync(
                                    HttpRequest.newBuilder(uri).build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .thenApplyAsync(response -> response.body())
                            .get(5, TimeUnit.SECONDS)
                    + " "
                    + client.executor().isPresent();
        } finally {
            server.stop(0);
        }
    }

    public void neighbors() {
        for (String name : List.of("n1", "n2")) {
            VirtualNode node = sim().node(name);
            node.surroundings.output(this::say, this::say);
            node.main(ChildJvm.classPath(), Neighbor.class.getName());
        }
    }

    /// Leaves its marks where all programs of a JVM find them.
    public static final class Neighbor {
        public static void main(String[] arguments) {
            ClassLoader own = Neighbor.class.getClassLoader();
            System.out.println(own.equals(ClassLoader.getSystemClassLoader()));
            System.out.println(TimeZone.getDefault().getID().equals("Etc/GMT-14"));
            TimeZone.setDefault(TimeZone.getTimeZone("Etc/GMT-14"));
            System.out.println(Locale.getDefault().equals(Locale.ROOT));
            Locale.setDefault(Locale.ROOT);
            System.out.println(System.getProperty("mark"));
            System.setProperty("mark", "here");
            // A second one is an error in the same JVM.
            URL.setURLStreamHandlerFactory(protocol -> null);
        }
    }

    public void timers() {
        start(
                node(),
                () -> {
                    Timer timer = new Timer();
                    CompletableFuture<Long> rang = new CompletableFuture<>();
                    long start = System.currentTimeMillis();
                    timer.schedule(
                            new TimerTask() {
                                @Override
                                public void run() {
                                    rang.complete(System.currentTimeMillis() - start);
                                }
                            },
                            60_000);
                    say(rang.get());
                    timer.cancel();
                    sayMillis(() ->
                            CompletableFuture.runAsync(
                                            () -> {},
                                            CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS))
                                    .get());
                    ScheduledExecutorService pool = Executors.newScheduledThreadPool(2);
                    AtomicInteger ticks = new AtomicInteger();
                    var _ =
                            pool.scheduleAtFixedRate(
                                    ticks::incrementAndGet, 0, 100, TimeUnit.MILLISECONDS);
                    Thread.sleep(10_050);
                    pool.shutdown();
                    say(ticks + " ticks, ended " + pool.awaitTermination(1, TimeUnit.MINUTES));
                });
    }

    /// Who gets a lock next, and who is notified, is the seed's choice.
    public void locks() {
        Object monitor = new Object();
        ReentrantLock lock = new ReentrantLock();
        Condition turn = lock.newCondition();
        List<String> order = new ArrayList<>();
        int[] ready = new int[1];
        VirtualNode node = node();
        for (int i = 0; i < 6; i++) {
            int me = i;
            start(
                    node,
                    () -> {
                        for (int round = 0; round < 3; round++) {
                            synchronized (monitor) {
                                order.add("m" + me);
                                monitor.notify();
                                monitor.wait(5);
                            }
                            lock.lock();
                            try {
                                order.add("l" + me);
                                turn.signal();
                                turn.await(5, TimeUnit.MILLISECONDS);
                            } finally {
                                lock.unlock();
                            }
                        }
                        synchronized (monitor) {
                            if (++ready[0] == 6) {
                                say(order);
                            }
                        }
                    });
        }
    }

    public void pools() {
        start(
                node(),
                () -> {
                    say(IntStream.range(0, 100_000).parallel().map(i -> i % 7).sum());
                    say(ForkJoinPool.commonPool().getParallelism());
                    List<String> done = Collections.synchronizedList(new ArrayList<>());
                    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
                        for (int i = 0; i < 8; i++) {
                            int me = i;
                            var _ =
                                    each.submit(() -> {
                                        Thread.sleep(me % 3);
                                        return done.add("v" + me);
                                    });
                        }
                    }
                    say(done);
                    Thread interrupted =
                            new Thread(() -> {
                                try {
                                    Thread.sleep(1_000_000);
                                } catch (InterruptedException e) {
                                    done.add("interrupted");
                                }
                            });
                    interrupted.start();
                    Thread.sleep(10);
                    interrupted.interrupt();
                    interrupted.join();
                    say(
                            done.getLast()
                                    + " "
                                    + interrupted.getState()
                                    + " "
                                    + interrupted.isAlive());
                });
    }

    @SuppressWarnings("restricted")
    public void refusals() {
        start(
                node(),
                () -> {
                    sayThrown(() -> new ProcessBuilder("hostname").start());
                    sayThrown(() -> Runtime.getRuntime().exec(new String[] {"ls", "-l"}));
                    try {
                        System.loadLibrary("netty_transport_native_epoll");
                    } catch (UnsatisfiedLinkError e) {
                        say(String.valueOf(e.getMessage()));
                    }
                });
    }
}
