package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.MessageRule.Effect;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The faults in force on single messages between machines. A late message is already on its way, so it arrives also after a cut, or after
/// its sender has died. It arrives at the latest when its rule is removed, so that no fault outlasts its strike.
public final class MessageFaults {
    /// What happens to one message.
    record Hit(Effect effect, Delay delay) {}

    private final Scheduler scheduler;
    private final List<MessageRule> inForce = new ArrayList<>();
    private final List<MessageRule.Drawn> drawnDelays = new ArrayList<>();

    MessageFaults(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /// Puts a rule into force. Of several that could hit a message, the oldest is asked first.
    public void add(MessageRule rule) {
        rule.beganNanos = scheduler.nanos();
        inForce.add(rule);
        if (rule instanceof MessageRule.Drawn drawn && rule.effect == Effect.DELAY) {
            drawnDelays.add(drawn);
        }
    }

    public void remove(MessageRule rule) {
        inForce.remove(rule);
        rule.delays.forEach(Delay::end);
        rule.delays.clear();
    }

    /// All rules of this run that have delayed messages at random.
    public List<MessageRule.Drawn> drawnDelays() {
        return List.copyOf(drawnDelays);
    }

    /// Null if no rule hits this write to a connection.
    @Nullable Delay delayOfWrite(Host from, Host to, byte[] bytes) {
        Hit hit = hit(from, to, bytes, /* isDatagram= */ false);
        return hit == null ? null : hit.delay;
    }

    /// Null if no rule hits it.
    @Nullable Hit hitOfDatagram(Host from, Host to, byte[] bytes) {
        return hit(from, to, bytes, /* isDatagram= */ true);
    }

    private @Nullable Hit hit(Host from, Host to, byte[] bytes, boolean isDatagram) {
        if (inForce.isEmpty() || from == to) {
            return null;
        }
        MessageRule.Route route = new MessageRule.Route(from.name, to.name);
        String kind = Shapes.ofMessage(bytes, bytes.length);
        for (MessageRule rule : inForce) {
            long nanos =
                    isDatagram || rule.effect != Effect.REPEAT
                            ? rule.delayNanos(route, kind, scheduler.nanos())
                            : MessageRule.MISS;
            if (nanos != MessageRule.MISS) {
                Delay delay = new Delay();
                var _ = scheduler.after(null, nanos, delay::end);
                rule.hits++;
                rule.delays.removeIf(Delay::isOver);
                rule.delays.add(delay);
                return new Hit(rule.effect, delay);
            }
        }
        return null;
    }
}
