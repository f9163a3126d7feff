package dev.ordeal.nemesis.virtual;

import static dev.ordeal.checker.history.Nanos.MILLI;
import static java.util.stream.Collectors.toSet;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.MessageControl;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.LateMessage;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.RepeatedRequests;
import dev.ordeal.virtual.world.MessageFaults;
import dev.ordeal.virtual.world.MessageRule;
import dev.ordeal.virtual.world.MessageRule.Effect;
import dev.ordeal.virtual.world.MessageRule.Route;
import dev.ordeal.virtual.world.MessageRule.Share;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// Injects faults of single messages into the simulated network, and counts what they hit.
final class VirtualMessages implements MessageControl {
    /// Linux retransmits a segment after 200 ms at the earliest, and doubles that each time.
    private static final long MIN_RETRANSMISSION_NANOS = 200 * MILLI;

    private static final long MAX_RETRANSMISSION_NANOS = 3 * MIN_RETRANSMISSION_NANOS;

    private static final int REORDERED_PERCENT = 50;
    private static final long MAX_COPY_NANOS = 1_000 * MILLI;

    private final ClusterSpec spec;
    private final SplittableRandom seeds;
    private final Map<Injection, MessageRule> rules = new HashMap<>();

    VirtualMessages(ClusterSpec spec) {
        this.spec = spec;
        seeds = new SplittableRandom(spec.seed());
    }

    /// Even a correct system runs a forwarded request twice if its datagram is repeated, so the description has to ask for that. For a system
    /// that deduplicates requests, the fault repeats those of its clients instead.
    boolean repeatsDatagrams() {
        return !(spec.system() instanceof RepeatedRequests)
                && Explorable.of(spec.system())
                        .tolerates()
                        .getOrDefault("network:duplicate", false);
    }

    @Override
    public boolean handles(Injection injection) {
        if (injection instanceof Injection.Impaired impaired) {
            return switch (impaired.impairment()) {
                case LOSSY, REORDER -> true;
                case DUPLICATE -> repeatsDatagrams();
                case SLOW, SLOW_LINK, FLAPPING, THROTTLED, RESET -> false;
            };
        }
        return (injection instanceof Injection.Sized sized && sized.lost() > 0)
                || injection instanceof Injection.Late
                || injection instanceof Injection.LateMessages;
    }

    @Override
    public void strike(Injection injection) {
        MessageRule rule = ruleOf(injection);
        rules.put(injection, rule);
        faults().add(rule);
    }

    private MessageRule ruleOf(Injection injection) {
        Set<Route> routes =
                injection.impairedLinks().stream().map(VirtualMessages::route).collect(toSet());
        return switch (injection) {
            case Injection.Late late ->
                    new MessageRule.Drawn(
                            Effect.DELAY,
                            routes,
                            new Share(
                                    late.messageKind(),
                                    late.percent(),
                                    late.minNanos(),
                                    late.maxNanos()),
                            late.seed());
            case Injection.LateMessages(var messages) ->
                    new MessageRule.Listed(messages.stream().map(VirtualMessages::pick).toList());
            case Injection.Impaired impaired -> ruleOf(impaired, routes);
            case Injection.Sized sized -> ruleOfLoss(sized.lost(), routes);
            default -> throw new IllegalStateException("not a fault of messages: " + injection);
        };
    }

    /// As strong as between real nodes.
    private MessageRule ruleOf(Injection.Impaired impaired, Set<Route> routes) {
        LinkTrouble trouble = LinkTrouble.of(List.of(impaired));
        return switch (impaired.impairment()) {
            case LOSSY ->
                    ruleOfLoss(trouble.lost().getOrDefault(impaired.links().first(), 0.0), routes);
            case REORDER -> {
                Share late =
                        new Share("", REORDERED_PERCENT, MILLI, LinkTrouble.lateNanos(impaired));
                yield new MessageRule.Drawn(Effect.DELAY, routes, late, seeds.nextLong());
            }
            case DUPLICATE -> {
                Share repeated = new Share("", percent(trouble.repeated()), MILLI, MAX_COPY_NANOS);
                yield new MessageRule.Drawn(Effect.REPEAT, routes, repeated, seeds.nextLong());
            }
            case SLOW, SLOW_LINK, FLAPPING, THROTTLED, RESET ->
                    throw new IllegalStateException("not a fault of messages: " + impaired);
        };
    }

    private MessageRule ruleOfLoss(double share, Set<Route> routes) {
        Share lost =
                new Share("", percent(share), MIN_RETRANSMISSION_NANOS, MAX_RETRANSMISSION_NANOS);
        return new MessageRule.Drawn(Effect.LOSE, routes, lost, seeds.nextLong());
    }

    private static int percent(double share) {
        return (int) Math.round(100 * share);
    }

    private static Route route(Link link) {
        return new Route(link.from().name(), link.to().name());
    }

    private static MessageRule.Pick pick(LateMessage message) {
        return new MessageRule.Pick(
                route(message.link()),
                message.messageKind(),
                message.afterNanos(),
                message.delayNanos());
    }

    @Override
    public void heal(Injection injection) {
        MessageRule rule = rules.remove(injection);
        if (rule != null) {
            faults().remove(rule);
        }
    }

    @Override
    public ProbeResult probe(Injection injection, boolean expectEffect) {
        MessageRule rule = rules.get(injection);
        if (rule == null) {
            return new ProbeResult(!expectEffect, "messages arrive as usual again");
        }
        String counted =
                switch (rule.effect) {
                    case DELAY -> "late messages";
                    case LOSE -> "lost packets";
                    case REPEAT -> "repeated datagrams";
                };
        return new ProbeResult(expectEffect && rule.hits() > 0, counted + ": " + rule.hits());
    }

    private static MessageFaults faults() {
        return VirtualHost.simulation().world.net.messageFaults;
    }
}
