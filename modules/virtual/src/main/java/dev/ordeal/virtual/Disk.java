package dev.ordeal.virtual;

import java.time.Duration;

/// The earlier name of [dev.ordeal.virtual.world.Disk].
public final class Disk {
    private final dev.ordeal.virtual.agent.VirtualNode node;

    Disk(dev.ordeal.virtual.agent.VirtualNode node) {
        this.node = node;
    }

    public void slow(Duration longer) {
        node.disk.slow(longer);
    }

    public void full(boolean on) {
        node.disk.full(on);
    }

    public void failing(boolean on) {
        node.disk.failing(on);
    }

    public boolean isSlow() {
        return node.disk.isSlow();
    }

    public boolean isFull() {
        return node.disk.isFull();
    }

    public boolean isFailing() {
        return node.disk.isFailing();
    }

    /// Undoes everything that was not synced.
    ///
    /// @return what was lost, in words; empty if nothing was
    public String loseUnsynced() {
        return node.losePower(0).inWords();
    }
}
