package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.junit.OrdealTest;

class VisitsTest {
    private int visits;

    @OrdealTest(repeatable = true)
    void everyVisitCounts() throws InterruptedException {
        Thread first = new Thread(() -> visits++);
        Thread second = new Thread(() -> visits++);
        first.start();
        second.start();
        first.join();
        second.join();
        assertEquals(2, visits);
    }
}
