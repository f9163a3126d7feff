package dev.ordeal.virtual;

import java.time.Duration;

/// The earlier name of [dev.ordeal.virtual.world.Network].
public final class Network {
    private final dev.ordeal.virtual.world.Network current;

    Network(dev.ordeal.virtual.world.Network current) {
        this.current = current;
    }

    public void cutOne(VirtualNode from, VirtualNode to, boolean on) {
        current.cutOne(from.current, to.current, on);
    }

    public boolean isOpen(VirtualNode from, VirtualNode to) {
        return current.isOpen(from.current, to.current);
    }

    public void delay(VirtualNode from, VirtualNode to, Duration extra) {
        current.delay(from.current, to.current, extra);
    }
}
