package dev.ordeal.virtual.agent;

import java.nio.channels.Channel;
import java.nio.channels.ClosedChannelException;
import java.util.List;

/// What our channels have in common, most of it for selectors.
interface Selectable extends Channel {
    /// The operations that would not wait.
    int ready();

    /// The keys of this channel, which hear of its changes.
    List<VirtualSelector.Key> watchers();

    default void changed() {
        watchers().forEach(VirtualSelector.Key::changed);
    }

    default void checkOpen() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }
}
