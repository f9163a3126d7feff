package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Waiters;
import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.IllegalSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A selector over simulated channels. As epoll does, it looks only at channels that changed or that were ready before.
final class VirtualSelector extends AbstractSelector {
    private final Simulation sim;
    private final Set<SelectionKey> keys = new LinkedHashSet<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private final Set<Key> candidates = new LinkedHashSet<>();
    private final Waiters waiters = new Waiters();
    private boolean woken;

    VirtualSelector(SelectorProvider provider, Simulation sim) {
        super(provider);
        this.sim = sim;
    }

    final class Key extends AbstractSelectionKey {
        private final AbstractSelectableChannel channel;
        private final Selectable source;
        private int interest;
        private int ready;

        Key(AbstractSelectableChannel channel) {
            if (!(channel instanceof Selectable ours)) {
                throw new IllegalSelectorException();
            }
            this.channel = channel;
            source = ours;
        }

        @Override
        public AbstractSelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return VirtualSelector.this;
        }

        @Override
        public int interestOps() {
            check();
            return interest;
        }

        @Override
        public SelectionKey interestOps(int operations) {
            check();
            if ((operations & ~channel.validOps()) != 0) {
                throw new IllegalArgumentException();
            }
            interest = operations;
            changed();
            return this;
        }

        @Override
        public int readyOps() {
            check();
            return ready;
        }

        private void check() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }

        private int now() {
            return isValid() ? source.ready() & interest : 0;
        }

        /// The channel or the interest in it changed.
        void changed() {
            if (now() != 0 && candidates.add(this)) {
                waiters.wake();
            }
        }
    }

    @Override
    protected SelectionKey register(
            AbstractSelectableChannel channel, int operations, Object attachment) {
        Key key = new Key(channel);
        key.attach(attachment);
        keys.add(key);
        key.source.watchers().add(key);
        key.interestOps(operations);
        return key;
    }

    @Override
    public Set<SelectionKey> keys() {
        checkOpen();
        return Collections.unmodifiableSet(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        checkOpen();
        return selected;
    }

    private void checkOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }

    private void forgetCancelled() {
        Set<SelectionKey> cancelled = cancelledKeys();
        synchronized (cancelled) {
            for (SelectionKey each : cancelled) {
                forget((Key) each);
            }
            cancelled.clear();
        }
    }

    private void forget(Key key) {
        keys.remove(key);
        selected.remove(key);
        candidates.remove(key);
        key.source.watchers().remove(key);
        deregister(key);
    }

    /// Moves the keys that are ready to the selected ones; the others are no candidates until they change.
    ///
    /// @return how many keys are ready for more than before
    private int choose() {
        int changed = 0;
        for (Iterator<Key> all = candidates.iterator(); all.hasNext(); ) {
            Key key = all.next();
            int now = key.now();
            if (now == 0) {
                all.remove();
            } else if (selected.add(key)) {
                key.ready = now;
                changed++;
            } else if ((key.ready | now) != key.ready) {
                key.ready |= now;
                changed++;
            }
        }
        return changed;
    }

    private int selectUntil(long deadline) {
        checkOpen();
        forgetCancelled();
        int changed = choose();
        if (candidates.isEmpty() && !woken && deadline > sim.world.nanos()) {
            begin();
            try {
                // What is ready ends the wait even if the program still has its key among the
                // selected ones.
                Blocking.until(
                        () -> woken || !isOpen() || !candidates.isEmpty(),
                        waiters,
                        sim.world,
                        deadline);
            } finally {
                end();
            }
            forgetCancelled();
            changed = choose();
        }
        woken = false;
        return changed;
    }

    @Override
    public int selectNow() {
        return selectUntil(0);
    }

    @Override
    public int select(long millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("Negative timeout");
        }
        return selectUntil(sim.deadline(millis));
    }

    @Override
    public int select() {
        return selectUntil(Blocking.FOREVER);
    }

    @Override
    public Selector wakeup() {
        woken = true;
        waiters.wake();
        return this;
    }

    @Override
    protected void implCloseSelector() throws IOException {
        waiters.wake();
        for (SelectionKey each : List.copyOf(keys)) {
            each.cancel();
        }
        forgetCancelled();
    }
}
