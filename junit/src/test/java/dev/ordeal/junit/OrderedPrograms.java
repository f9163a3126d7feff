package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/// Correct programs, whose threads are ordered by all that the JDK has for it.
@SuppressWarnings({"LockNotBeforeTry", "UnusedVariable", "NullAway"}) // as short as possible
final class OrderedPrograms {
    private static final class Cell {
        private int value;

        int next() {
            return ++value;
        }
    }

    private static final class Sum extends RecursiveTask<Cell> {
        private final int from;
        private final int to;
        private Cell result = new Cell();

        Sum(int from, int to) {
            this.from = from;
            this.to = to;
        }

        @Override
        protected Cell compute() {
            if (to - from == 1) {
                result.value = from;
                return result;
            }
            Sum left = new Sum(from, (from + to) / 2);
            Sum right = new Sum((from + to) / 2, to);
            left.fork();
            result = right.compute();
            result.value += left.join().value;
            return result;
        }
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void forkAndJoin() {
        assertThat(new ForkJoinPool(3).invoke(new Sum(0, 8)).value).isEqualTo(28);
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void streamsInParallel() {
        int[] squares = new int[20];
        Cell offset = new Cell();
        offset.next();
        IntStream.range(0, 20).parallel().forEach(i -> squares[i] = i * i + offset.value);
        assertThat(Arrays.stream(squares).sum()).isEqualTo(2490);
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void executors() throws Exception {
        Map<String, Cell> cells = new HashMap<>();
        cells.put("a", new Cell());
        try (ExecutorService one = Executors.newSingleThreadExecutor();
                ExecutorService many = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 3; i++) {
                Future<?> _ = one.submit(() -> cells.get("a").next());
            }
            one.submit(() -> cells.put("b", new Cell())).get();
            assertThat(cells.get("a").value).isEqualTo(3);
            List<Callable<Integer>> reads = List.of(() -> cells.size(), () -> cells.size());
            for (Future<Integer> each : many.invokeAll(reads)) {
                assertThat(each.get()).isEqualTo(2);
            }
        }
        cells.clear();
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void timers() throws Exception {
        Cell cell = new Cell();
        cell.next();
        Semaphore done = new Semaphore(0);
        Timer timer = new Timer();
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        cell.next();
                        done.release();
                    }
                },
                10);
        done.acquire();
        timer.cancel();
        try (ScheduledExecutorService later = Executors.newScheduledThreadPool(2)) {
            later.schedule(cell::next, 5, TimeUnit.MILLISECONDS).get();
        }
        assertThat(cell.value).isEqualTo(3);
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void futures() throws Exception {
        List<Integer> seen = new ArrayList<>();
        CompletableFuture<Cell> cell = new CompletableFuture<>();
        CompletableFuture<?> all =
                cell.thenApplyAsync(Cell::next)
                        .thenAcceptAsync(seen::add)
                        .thenRunAsync(() -> seen.add(7));
        Thread.ofVirtual()
                .start(() -> {
                    Cell made = new Cell();
                    made.value = 4;
                    cell.complete(made);
                })
                .join();
        all.get();
        assertThat(seen).containsExactly(5, 7);
    }

    private static final class Worker extends Thread {
        private int result;

        @Override
        public void run() {
            result = 5;
        }
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void threadsOfTheUser() throws Exception {
        Worker worker = new Worker();
        worker.start();
        worker.join();
        assertThat(worker.result).isEqualTo(5);
        Worker polled = new Worker();
        polled.start();
        while (polled.isAlive()) {
            Thread.sleep(1);
        }
        assertThat(polled.result).isEqualTo(5);
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void barriersAndHandovers() throws Exception {
        int[] parts = new int[2];
        CyclicBarrier barrier = new CyclicBarrier(2);
        SynchronousQueue<int[]> handover = new SynchronousQueue<>();
        List<Callable<Integer>> tasks = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            int mine = i;
            tasks.add(() -> {
                parts[mine] = mine + 1;
                barrier.await();
                int sum = parts[0] + parts[1];
                barrier.await();
                if (mine == 0) {
                    parts[0] = 10;
                    handover.put(parts);
                } else {
                    sum += handover.take()[0];
                }
                return sum;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            int sum = 0;
            for (Future<Integer> each : threads.invokeAll(tasks)) {
                sum += each.get();
            }
            assertThat(sum).isEqualTo(16);
        }
    }

    private static final class OwnLock extends ReentrantLock {
        private static final long serialVersionUID = 1;
    }

    private final OwnLock lock = new OwnLock();
    private int locked;

    private static final class Published {
        private static final AtomicIntegerFieldUpdater<Published> READY =
                AtomicIntegerFieldUpdater.newUpdater(Published.class, "ready");

        private static final VarHandle STATE;

        static {
            try {
                STATE = MethodHandles.lookup().findVarHandle(Published.class, "state", int.class);
            } catch (ReflectiveOperationException e) {
                throw new ExceptionInInitializerError(e);
            }
        }

        private volatile int ready;

        @SuppressWarnings("UnusedVariable") // by its handle
        private int state;

        private int content;
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void locksAndHandles() throws Exception {
        Published published = new Published();
        Published handled = new Published();
        Mistakes.inParallel(
                () -> {
                    lock.lock();
                    locked++;
                    lock.unlock();
                    published.content = 3;
                    Published.READY.set(published, 1);
                    handled.content = 4;
                    Published.STATE.setRelease(handled, 1);
                },
                () -> {
                    if (lock.tryLock()) {
                        locked++;
                        lock.unlock();
                    }
                    if (Published.READY.get(published) == 1) {
                        assertThat(published.content).isEqualTo(3);
                    }
                    if ((int) Published.STATE.getAcquire(handled) == 1) {
                        assertThat(handled.content).isEqualTo(4);
                    }
                });
        assertThat(locked).isBetween(1, 2);
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void whatMapsHandOn() throws Exception {
        ConcurrentHashMap<Integer, Cell> cells = new ConcurrentHashMap<>();
        AtomicReference<List<Integer>> snapshot = new AtomicReference<>(List.of());
        Mistakes.inParallel(
                () -> {
                    for (int i = 0; i < 5; i++) {
                        Cell cell = new Cell();
                        cell.value = i + 1;
                        cells.put(i, cell);
                        List<Integer> longer = new ArrayList<>(snapshot.get());
                        longer.add(i);
                        snapshot.set(longer);
                    }
                },
                () -> {
                    for (Cell each : cells.values()) {
                        assertThat(each.value).isPositive();
                    }
                    cells.forEach((key, cell) -> assertThat(cell.value).isEqualTo(key + 1));
                    for (int each : snapshot.get()) {
                        assertThat(each).isNotNegative();
                    }
                });
    }

    @OrdealTest(repeatable = true, seeds = 4)
    void ordealsOfTheUser(Ordeal ordeal) throws Exception {
        Cell cell = new Cell();
        cell.next();
        int[] counts = new int[1];
        ordeal.clients(2)
                .operations(5)
                .run(client ->
                        client.increment(
                                "hits",
                                1,
                                () -> {
                                    synchronized (cell) {
                                        cell.next();
                                        counts[0]++;
                                    }
                                }));
        assertThat(cell.value).isEqualTo(11);
        assertThat(counts[0]).isEqualTo(10);
    }
}
