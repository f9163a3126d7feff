package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Tests of users whose code has one of the usual mistakes with threads. [Correct] has the same without it.
@SuppressWarnings({"DoubleCheckedLocking", "WaitNotInLoop", "NullAway"}) // these are mistakes
final class Mistakes {
    static void inParallel(Runnable... tasks) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (Runnable task : tasks) {
            Thread thread = new Thread(task);
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private int count;

    @OrdealTest(repeatable = true)
    void lostUpdate() throws InterruptedException {
        inParallel(() -> count++, () -> count++);
        assertThat(count).isEqualTo(2);
    }

    @OrdealTest(repeatable = true)
    void arrayElement() throws InterruptedException {
        int[] counts = new int[3];
        inParallel(() -> counts[1]++, () -> counts[1]++);
        assertThat(counts[1]).isEqualTo(2);
    }

    @OrdealTest(repeatable = true)
    void checkThenAct() throws InterruptedException {
        Map<String, Integer> stock = new ConcurrentHashMap<>(Map.of("apple", 1));
        AtomicInteger sold = new AtomicInteger();
        Runnable buys =
                () -> {
                    if (stock.get("apple") > 0) {
                        stock.put("apple", stock.get("apple") - 1);
                        sold.incrementAndGet();
                    }
                };
        inParallel(buys, buys);
        assertThat(sold.get()).isEqualTo(1);
    }

    @OrdealTest(repeatable = true)
    void sharedHashMap() throws InterruptedException {
        Map<Integer, Integer> map = new HashMap<>();
        inParallel(() -> map.put(1, 1), () -> map.put(2, 2));
        assertThat(map).hasSize(2);
    }

    @OrdealTest(repeatable = true)
    void sharedArrayList() throws InterruptedException {
        List<Integer> list = new ArrayList<>();
        inParallel(() -> list.add(1), () -> list.add(2));
        assertThat(list).hasSize(2);
    }

    private static final class Lazy {
        private static @Nullable Object instance;

        static Object get() {
            if (instance == null) {
                instance = new Object();
            }
            return instance;
        }
    }

    @OrdealTest(repeatable = true)
    void lazyInitialization() throws InterruptedException {
        AtomicReference<Object> first = new AtomicReference<>();
        AtomicReference<Object> second = new AtomicReference<>();
        inParallel(() -> first.set(Lazy.get()), () -> second.set(Lazy.get()));
        assertThat(first.get()).isSameAs(second.get());
    }

    private static final class Settings {
        private static @Nullable Settings instance;
        private int size;

        static Settings get() {
            if (instance == null) {
                synchronized (Settings.class) {
                    if (instance == null) {
                        Settings made = new Settings();
                        made.size = 7;
                        instance = made;
                    }
                }
            }
            return instance;
        }
    }

    @OrdealTest(repeatable = true)
    void doubleCheckedLocking() throws InterruptedException {
        Runnable asks = () -> assertThat(Settings.get().size).isEqualTo(7);
        inParallel(asks, asks);
    }

    private static void inBoth(Object first, Object second, Runnable action) {
        synchronized (first) {
            synchronized (second) {
                action.run();
            }
        }
    }

    @OrdealTest(repeatable = true)
    void deadlock() throws InterruptedException {
        Object one = new Object();
        Object other = new Object();
        inParallel(() -> inBoth(one, other, () -> {}), () -> inBoth(other, one, () -> {}));
    }

    @OrdealTest(repeatable = true)
    void missedSignal() throws InterruptedException {
        Object bell = new Object();
        inParallel(
                () -> {
                    synchronized (bell) {
                        try {
                            bell.wait();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                },
                () -> {
                    synchronized (bell) {
                        bell.notifyAll();
                    }
                });
    }

    private volatile int visits;

    @OrdealTest(repeatable = true)
    @SuppressWarnings("NonAtomicVolatileUpdate") // this is the mistake
    void compoundOnVolatile() throws InterruptedException {
        inParallel(() -> visits++, () -> visits++);
        assertThat(visits).isEqualTo(2);
    }

    @OrdealTest(repeatable = true)
    void iterationWhileModified() throws InterruptedException {
        List<Integer> list = new ArrayList<>(List.of(1, 2, 3));
        AtomicInteger sum = new AtomicInteger();
        inParallel(
                () -> {
                    for (int each : list) {
                        sum.addAndGet(each);
                    }
                },
                () -> list.add(4));
        assertThat(sum.get()).isIn(6, 10);
    }

    private static final class Letter {
        private String text = "";
        private boolean ready;

        void post() {
            text = "hello";
            ready = true;
        }

        @Nullable String read() {
            return ready ? text : null;
        }
    }

    /// In the order of the program, this never shows.
    @OrdealTest(repeatable = true)
    void plainFlag() throws InterruptedException {
        Letter letter = new Letter();
        inParallel(letter::post, () -> assertThat(letter.read()).isIn(null, "hello"));
    }

    private static final class Purse {
        private int coins = 10;

        synchronized void give(Purse other) {
            synchronized (other) {
                coins--;
                other.coins++;
            }
        }
    }

    /// Few schedules switch between the two locks.
    @OrdealTest(repeatable = true)
    void pursesLockedInBothOrders() throws InterruptedException {
        Purse mine = new Purse();
        Purse yours = new Purse();
        inParallel(() -> mine.give(yours), () -> yours.give(mine));
        assertThat(mine.coins).isEqualTo(10);
    }

    private boolean stops;

    /// The loop goes on after the last switch that a seed has chosen.
    @OrdealTest(repeatable = true)
    void loopOnAPlainFlag() throws InterruptedException {
        inParallel(
                () -> {
                    while (!stops) {
                        count++;
                    }
                },
                () -> {
                    LockSupport.parkNanos(5_000_000);
                    stops = true;
                });
    }

    private static final class Node {
        private final int value;
        private volatile @Nullable Node next;

        Node(int value, @Nullable Node next) {
            this.value = value;
            this.next = next;
        }
    }

    @OrdealTest(repeatable = true)
    void abaInAStack() throws InterruptedException {
        Node last = new Node(3, null);
        Node middle = new Node(2, last);
        Node first = new Node(1, middle);
        AtomicReference<@Nullable Node> top = new AtomicReference<>(first);
        inParallel(
                () -> {
                    Node seen = top.get();
                    if (seen != null) {
                        Node next = seen.next;
                        top.compareAndSet(seen, next);
                    }
                },
                () -> {
                    // Takes two, and puts the first one back.
                    if (top.compareAndSet(first, middle) && top.compareAndSet(middle, last)) {
                        first.next = last;
                        top.compareAndSet(last, first);
                    }
                });
        Node left = top.get();
        assertThat(left == null ? 0 : left.value).isNotEqualTo(2);
    }

    @OrdealTest(repeatable = true)
    void wrongLock() throws InterruptedException {
        Runnable counts =
                () -> {
                    synchronized (new Object()) {
                        count++;
                    }
                };
        inParallel(counts, counts);
        assertThat(count).isEqualTo(2);
    }
}
