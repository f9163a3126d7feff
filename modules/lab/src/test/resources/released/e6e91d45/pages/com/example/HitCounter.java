package com.example;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

public class HitCounter {
    private final AtomicLong hits = new AtomicLong();
    private final Queue<String> log = new ConcurrentLinkedQueue<>();

    public void hit() {
        long next = hits.get() + 1;
        log.add("hit number " + next);
        hits.set(next);
    }

    public long hits() {
        return hits.get();
    }
}
