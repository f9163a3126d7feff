package dev.ordeal.virtual.agent;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The objects of a process to which weak references lead. They stay as long as the process and the reference; the JDK keeps some references
/// for the whole JVM.
final class WeaklyHeld {
    /// Lives as long as the reference whose queue it is.
    private static final class Queue extends ReferenceQueue<Object> {
        @SuppressWarnings({"unused", "FieldCanBeLocal"}) // the collector sees it
        private @Nullable Object held;

        Queue(Object held) {
            this.held = held;
        }
    }

    private List<WeakReference<Queue>> queues = new ArrayList<>();
    private int full = 1_000;

    ReferenceQueue<Object> queue(Object object) {
        Queue queue = new Queue(object);
        if (queues.size() == full) {
            queues.removeIf(each -> each.refersTo(null));
            full = 1_000 + 2 * queues.size();
        }
        queues.add(new WeakReference<>(queue, null)); // The other constructor leads here.
        return queue;
    }

    /// The process has ended: the garbage collector decides again.
    void release() {
        for (WeakReference<Queue> each : queues) {
            Queue queue = each.get();
            if (queue != null) {
                queue.held = null;
            }
        }
        queues = new ArrayList<>();
    }
}
