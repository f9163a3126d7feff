package dev.ordeal.virtual.agent.points;

import java.util.Random;

/// Lets a thread lose the processor for a moment in the middle of its work, as a busy machine does: at one point in each period of time.
/// Which one is drawn among as many as the period before had, so that every point has the same chance.
///
/// It runs in the JVM of a node, where one thread runs at a time and the clock is virtual. So it needs no lock, and repeats with the seed.
/// [PointsJar] says what it may use.
public final class Points {
    private static final long PERIOD_NANOS = 20_000_000;
    private static final int STALL_MILLIS = 1;
    private static final int POINTS_BETWEEN_LOOKS = 64;

    /// A look at the clock takes virtual time, so after so many points of a period there is only one for as many.
    private static final int MANY_POINTS = 1024;

    /// So many rounds of loops take the time of a stall, at least.
    private static final int ROUNDS_OF_A_STALL = 1 << 18;

    private static final Random CHANCE = new Random(0);

    private static long periodBegan;
    private static int reachedInPeriod;
    private static int stallsAt;
    private static int rounds;
    private static long roundsBegan;

    private Points() {}

    static void begin(long seed) {
        periodBegan = System.nanoTime();
        CHANCE.setSeed(seed ^ periodBegan);
    }

    /// Called by the program, wherever [PointPlacing] has put a point.
    public static void reached() {
        int number = ++reachedInPeriod;
        int between = number < MANY_POINTS ? POINTS_BETWEEN_LOOKS : MANY_POINTS;
        if (number == stallsAt || (number & (between - 1)) == 0) {
            looks(number);
        }
    }

    /// Called by the program in each round of a loop. A thread that waits in a loop for another one makes no system call,
    /// so no time would pass, and the other one would never run.
    public static void loops() {
        if (++rounds % ROUNDS_OF_A_STALL == 0) {
            if (System.nanoTime() - roundsBegan < STALL_MILLIS * 1_000_000L) {
                stall();
            }
            roundsBegan = System.nanoTime();
        }
    }

    private static void looks(int number) {
        if (number == stallsAt) {
            stall();
            return;
        }
        long nanos = System.nanoTime();
        if (nanos - periodBegan >= PERIOD_NANOS || number < 0) {
            periodBegan = nanos;
            reachedInPeriod = 0;
            stallsAt = 1 + CHANCE.nextInt(Math.max(1, number));
        }
    }

    private static void stall() {
        try {
            Thread.sleep(STALL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // It is for the program.
        }
    }
}
