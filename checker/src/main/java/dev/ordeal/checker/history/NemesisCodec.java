package dev.ordeal.checker.history;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.NemesisEvent.ClusterFailed;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.NemesisEvent.FaultSkipped;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.checker.history.NemesisEvent.LiftProbed;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.NemesisEvent.MessagePlanned;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.NemesisEvent.RuleBroken;
import dev.ordeal.checker.history.NemesisEvent.ViolationSeen;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Converts nemesis events to and from the `f` and `value` of a history's line. It spells the keys of all but [Own] events.
///
/// A line about a fault has its kind as `f` and its stage as `phase`: `strike`, `probe`, `heal`, `healed`, `skipped`. Lines of
/// other tools become [Foreign] events, and are written unchanged.
public final class NemesisCodec {
    private static final String PHASE = "phase";
    private static final String LEADER = "leader";
    private static final String INVARIANT = "invariant";
    private static final String MESSAGE = "message";
    private static final String VIOLATION = "violation";
    private static final String LOAD = "load";
    private static final String FAILURE = "failure";
    private static final String NODE = "node";
    private static final String VARIANT = "variant";
    private static final String TRIGGER = "trigger";
    private static final String EFFECTS = "effects";
    private static final String FOR_PROBE = "forProbe";
    private static final String SITE = "site";
    private static final String ALIAS = "alias";

    /// Stands in the place of an excuse for output that could not be checked.
    private static final String UNCHECKED = "not checked";

    private NemesisCodec() {}

    /// Converts a line to an event.
    public static NemesisEvent read(
            long timeNanos, String f, Map<String, ? extends @Nullable Object> value) {
        NemesisEvent known = known(timeNanos, f, new Fields(value));
        if (known != null) {
            return known;
        }
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(value);
        return OwnEvent.withF(f)
                .map(kind -> kind.at(timeNanos, copy))
                .orElseGet(() -> new Foreign(timeNanos, f, copy));
    }

    /// Null if the line lacks what the event needs.
    private static @Nullable NemesisEvent known(long time, String f, Fields fields) {
        String sentence = fields.text("sentence");
        String reason = fields.text("reason");
        List<String> nodes = fields.texts("nodes");
        // A fault that a user has defined may have the name of another event.
        if (fields.has("strike") && !fields.text(VARIANT).isEmpty()) {
            return fault(time, f, fields, nodes);
        }
        return switch (f) {
            case PHASE -> {
                RunPhase phase = RunPhase.named(fields.text(PHASE)).orElse(null);
                yield phase == null ? null : new PhaseEntered(time, phase);
            }
            case LEADER -> {
                String leader = fields.value.get(LEADER) instanceof String name ? name : null;
                long term = fields.number("term", 0);
                yield fields.has("term") ? new LeaderSeen(time, leader, term) : null;
            }
            case INVARIANT -> {
                String rule = fields.text("rule");
                yield rule.isEmpty() ? null : new RuleBroken(time, rule, sentence, nodes);
            }
            case MESSAGE -> {
                String message = fields.text(MESSAGE);
                yield message.isEmpty() ? null : new MessagePlanned(time, message, sentence, nodes);
            }
            case VIOLATION -> {
                long last = fields.number("operation", -1);
                boolean known = last >= 0 && last <= Integer.MAX_VALUE;
                yield known ? new ViolationSeen(time, (int) last, sentence) : null;
            }
            case FAILURE -> sentence.isEmpty() ? null : new ClusterFailed(time, sentence);
            case LOAD -> {
                long planned = fields.number("planned", 0);
                long lasted = fields.number("lasted", planned);
                int arrivals = (int) fields.number("arrivals", 0);
                int missed = (int) fields.number("missed", 0);
                yield fields.has("planned")
                        ? new LoadEnded(time, planned, lasted, arrivals, missed, reason)
                        : null;
            }
            case NODE -> {
                String node = fields.text(NODE);
                String exit = fields.text("exit");
                List<String> log = fields.texts("log");
                String excuse = fields.text("excuse");
                yield node.isEmpty() || (exit + reason).isEmpty()
                        ? null
                        : new NodeFailed(
                                time,
                                node,
                                exit,
                                reason,
                                log,
                                Excuse.parse(excuse).orElse(null),
                                excuse.equals(UNCHECKED),
                                fields.site());
            }
            default -> fault(time, f, fields, nodes);
        };
    }

    private static @Nullable NemesisEvent fault(
            long time, String f, Fields fields, List<String> nodes) {
        String name = fields.text("fault");
        int id = (int) fields.number("strike", FaultRef.NO_ID);
        FaultRef fault =
                new FaultRef(
                        id,
                        f,
                        name.isEmpty() ? f : name,
                        fields.text(VARIANT),
                        fields.text(TRIGGER),
                        fields.is(FOR_PROBE));
        String evidence = fields.text("evidence");
        return switch (fields.text(PHASE)) {
            case "strike" -> {
                List<Direction> cut = fields.directions("cut");
                StrikeEffects effects = StrikeEffects.parse(fields.texts(EFFECTS));
                yield new FaultInjected(
                        time, fault, effects, nodes, cut, fields.directions("links"));
            }
            case "probe" -> new FaultProbed(time, fault, fields.is("effective"), evidence);
            case "heal" -> new FaultLifted(time, fault, nodes);
            case "healed" -> new LiftProbed(time, fault, fields.is("healed"), evidence);
            case "skipped" -> new FaultSkipped(time, fault, evidence);
            default -> null;
        };
    }

    /// The `f` of an event's line.
    public static String f(NemesisEvent event) {
        return switch (event) {
            case FaultInjected it -> it.fault().kind();
            case FaultProbed it -> it.fault().kind();
            case FaultLifted it -> it.fault().kind();
            case LiftProbed it -> it.fault().kind();
            case FaultSkipped it -> it.fault().kind();
            case LeaderSeen ignored -> LEADER;
            case PhaseEntered ignored -> PHASE;
            case RuleBroken ignored -> INVARIANT;
            case MessagePlanned ignored -> MESSAGE;
            case ViolationSeen ignored -> VIOLATION;
            case LoadEnded ignored -> LOAD;
            case ClusterFailed ignored -> FAILURE;
            case NodeFailed ignored -> NODE;
            case Own it -> it.kind().f();
            case Foreign it -> it.f();
        };
    }

    /// The `value` of an event's line, with its keys in a readable order.
    public static Map<String, @Nullable Object> value(NemesisEvent event) {
        return switch (event) {
            case FaultInjected it -> {
                Map<String, @Nullable Object> value =
                        stage(it.fault(), "strike", EFFECTS, it.effects().words());
                if (!it.cut().isEmpty()) {
                    value.put("cut", pairs(it.cut()));
                }
                if (!it.impaired().isEmpty()) {
                    value.put("links", pairs(it.impaired()));
                }
                value.put("nodes", it.nodes());
                yield value;
            }
            case FaultProbed it -> {
                Map<String, @Nullable Object> value = stage(it.fault(), "probe");
                value.putAll(map("effective", it.effective(), "evidence", it.evidence()));
                yield value;
            }
            case FaultLifted it -> stage(it.fault(), "heal", "nodes", it.nodes());
            case LiftProbed it ->
                    stage(it.fault(), "healed", "healed", it.over(), "evidence", it.evidence());
            case FaultSkipped it -> stage(it.fault(), "skipped", "evidence", it.reason());
            case LeaderSeen it -> map(LEADER, it.leader(), "term", it.term());
            case PhaseEntered it -> map(PHASE, it.phase().toString());
            case RuleBroken it ->
                    map("rule", it.rule(), "sentence", it.sentence(), "nodes", it.nodes());
            case MessagePlanned it ->
                    map(MESSAGE, it.message(), "sentence", it.sentence(), "nodes", it.nodes());
            case ViolationSeen it -> map("operation", it.operation(), "sentence", it.sentence());
            case LoadEnded it ->
                    map(
                            "planned", it.plannedNanos(),
                            "lasted", it.lastedNanos(),
                            "arrivals", it.arrivals(),
                            "missed", it.missed(),
                            "reason", it.reason());
            case ClusterFailed it -> map("sentence", it.sentence());
            case NodeFailed it -> failure(it);
            case Own it -> new LinkedHashMap<>(it.value());
            case Foreign it -> new LinkedHashMap<>(it.value());
        };
    }

    private static Map<String, @Nullable Object> failure(NodeFailed failed) {
        Map<String, @Nullable Object> value = map(NODE, failed.node(), "exit", failed.exit());
        String words = failed.excuse() == null ? "" : failed.excuse().words();
        String excuse = failed.isUnchecked() ? UNCHECKED : words;
        value.putAll(map("reason", failed.reason(), "log", failed.log(), "excuse", excuse));
        if (failed.site() != null) {
            value.put(SITE, encodeSite(failed.site()));
        }
        return value;
    }

    private static Map<String, @Nullable Object> encodeSite(FailureSite site) {
        Map<String, @Nullable Object> value = map("service", site.service(), "error", site.error());
        value.putAll(map("frame", site.frame(), MESSAGE, site.message()));
        if (site.alias() != null) {
            value.put(ALIAS, encodeSite(site.alias()));
        }
        return value;
    }

    /// @param more names, each followed by its value
    private static Map<String, @Nullable Object> stage(
            FaultRef fault, String stage, @Nullable Object... more) {
        Map<String, @Nullable Object> value = new LinkedHashMap<>();
        if (fault.id() != FaultRef.NO_ID) {
            value.put("strike", fault.id());
        }
        value.putAll(map(PHASE, stage, "fault", fault.fault()));
        if (!fault.variant().isEmpty()) {
            value.put(VARIANT, fault.variant());
        }
        if (!fault.trigger().isEmpty()) {
            value.put(TRIGGER, fault.trigger());
        }
        if (fault.isForProbe()) {
            value.put(FOR_PROBE, true);
        }
        value.putAll(map(more));
        return value;
    }

    private static Map<String, @Nullable Object> map(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return map;
    }

    private static List<List<String>> pairs(List<Direction> directions) {
        return directions.stream().map(it -> List.of(it.from(), it.to())).toList();
    }

    /// The details of a line, of any type.
    private record Fields(Map<String, ? extends @Nullable Object> value) {
        String text(String key) {
            return value.get(key) instanceof String text ? text : "";
        }

        boolean has(String number) {
            return value.get(number) instanceof Number;
        }

        long number(String key, long otherwise) {
            return value.get(key) instanceof Number number ? number.longValue() : otherwise;
        }

        boolean is(String key) {
            return Boolean.TRUE.equals(value.get(key));
        }

        @Nullable FailureSite site() {
            return decodeSite(value.get(SITE));
        }

        private static @Nullable FailureSite decodeSite(@Nullable Object encoded) {
            if (!(encoded instanceof Map<?, ?> site)) {
                return null;
            }
            UnaryOperator<String> text = key -> site.get(key) instanceof String part ? part : "";
            return new FailureSite(
                    text.apply("service"),
                    text.apply("error"),
                    text.apply("frame"),
                    text.apply(MESSAGE),
                    decodeSite(site.get(ALIAS)));
        }

        private List<?> list(String key) {
            return value.get(key) instanceof List<?> list ? list : List.of();
        }

        List<String> texts(String key) {
            return list(key).stream().map(String::valueOf).toList();
        }

        List<Direction> directions(String key) {
            List<Direction> directions = new ArrayList<>();
            for (Object item : list(key)) {
                if (item instanceof List<?> pair && pair.size() == 2) {
                    String from = String.valueOf(pair.getFirst());
                    directions.add(new Direction(from, String.valueOf(pair.getLast())));
                }
            }
            return directions;
        }
    }
}
