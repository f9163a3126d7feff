package dev.ordeal.search.planning;

/// The number of tries in the next generation. It starts small and doubles, because the first tries teach most.
public final class GenerationSize {
    private static final int FIRST = 8;
    private static final int MAX = 64;

    private int tries = FIRST;

    public int tries() {
        return tries;
    }

    public void grow() {
        tries = Math.min(MAX, 2 * tries);
    }
}
