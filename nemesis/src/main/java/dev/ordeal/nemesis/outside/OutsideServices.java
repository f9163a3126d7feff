package dev.ordeal.nemesis.outside;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The outside services of one run: their routes, the effects that requests had, and the outages in force. Any thread may call it.
public final class OutsideServices {
    /// Why other clusters refuse a system that has any.
    public static final String NEEDS_VIRTUAL =
            "outside needs --cluster virtual: only there can Ordeal answer for a host name, make programs trust its certificate, and keep requests from reaching the real service";

    /// What became of a request.
    ///
    /// @param route its name; empty if none matches
    /// @param key the idempotency key; empty if there is none
    /// @param effect its number within the route, from 1; 0 if the request had none
    record Handled(
            String route,
            String key,
            JsonNode fields,
            StubResponse response,
            int effect,
            boolean isReplayed,
            @Nullable Outage outage) {}

    private record Effect(ObjectNode fields, StubResponse response) {}

    private record Key(String route, String value) {}

    private final List<StubRoute> routes;
    private final Map<String, List<Effect>> effects = new LinkedHashMap<>();
    private final Map<Key, Effect> byKey = new HashMap<>();
    private final List<Outage> outages = new ArrayList<>();

    /// @param routes the first one that matches a request answers it
    public OutsideServices(List<StubRoute> routes) {
        this.routes = List.copyOf(routes);
        routes.forEach(route -> effects.put(route.name(), new ArrayList<>()));
    }

    public List<StubRoute> routes() {
        return routes;
    }

    public boolean isEmpty() {
        return routes.isEmpty();
    }

    /// The names of the routes.
    public Set<String> names() {
        return Collections.unmodifiableSet(effects.keySet());
    }

    /// The effects of a route so far, the oldest first. Each has the fields of its request, and `answer` unless that is one of them.
    public synchronized List<JsonNode> effects(String route) {
        return effectsOf(route).stream()
                .<JsonNode>map(effect -> {
                    ObjectNode row = effect.fields.deepCopy();
                    row.putIfAbsent("answer", effect.response.body());
                    return row;
                })
                .toList();
    }

    /// As [#effects], with only the fields of the requests.
    public synchronized List<JsonNode> requests(String route) {
        return effectsOf(route).stream().<JsonNode>map(effect -> effect.fields.deepCopy()).toList();
    }

    private List<Effect> effectsOf(String route) {
        return Objects.requireNonNull(effects.get(route), route);
    }

    /// Fails a share of the requests until the outage is [ended][Outage#end].
    ///
    /// @param target a host or a route; empty: all
    public synchronized Outage beginOutage(OutsideFailure failure, String target, int percent) {
        outages.add(new Outage(failure, target, percent));
        return outages.getLast();
    }

    synchronized Handled handle(
            String host, int port, StubRequest request, RandomGenerator random) {
        ObjectNode fields = request.fields();
        for (StubRoute route : routes) {
            Optional<Map<String, String>> inPath = route.match(request.method(), request.path());
            if (route.host().equals(host) && route.ports().contains(port) && inPath.isPresent()) {
                inPath.get().forEach(fields::put);
                return answer(route, route.idempotencyKey(request, fields), fields, random);
            }
        }
        return new Handled(
                "",
                "",
                fields,
                StubResponse.error(
                        404,
                        "Ordeal's stub has no route for "
                                + request.method()
                                + " "
                                + request.path()),
                0,
                false,
                null);
    }

    private Handled answer(StubRoute route, String key, ObjectNode fields, RandomGenerator random) {
        Outage outage = drawOutage(route, random);
        Effect earlier = byKey.get(new Key(route.name(), key));
        StubResponse rejection = rejection(outage, earlier, fields);
        if (rejection != null) {
            return new Handled(route.name(), key, fields, rejection, 0, false, outage);
        }
        if (earlier != null) {
            return new Handled(route.name(), key, fields, earlier.response, 0, true, outage);
        }
        int number = effectsOf(route.name()).size() + 1;
        Effect effect = new Effect(fields, route.answer().fill(fields, number, uuid(random)));
        effectsOf(route.name()).add(effect);
        if (!key.isEmpty()) {
            byKey.put(new Key(route.name(), key), effect);
        }
        return new Handled(route.name(), key, fields, effect.response, number, false, outage);
    }

    /// The newest comes first, so that a long outage does not hide a short one.
    private @Nullable Outage drawOutage(StubRoute route, RandomGenerator random) {
        outages.removeIf(outage -> outage.ended.isDone());
        for (Outage outage : outages.reversed()) {
            if (outage.hit(route, random)) {
                return outage;
            }
        }
        return null;
    }

    private static @Nullable StubResponse rejection(
            @Nullable Outage outage, @Nullable Effect earlier, JsonNode fields) {
        OutsideFailure failure = outage == null ? null : outage.failure;
        if (failure == OutsideFailure.TOO_MANY_REQUESTS) {
            return StubResponse.error(429, "too many requests");
        }
        if (failure == OutsideFailure.UNAVAILABLE) {
            return StubResponse.error(503, "service unavailable");
        }
        return earlier == null || earlier.fields.equals(fields)
                ? null
                : StubResponse.error(422, "this idempotency key was used for a different request");
    }

    /// Version 4, variant 2.
    private static UUID uuid(RandomGenerator random) {
        return new UUID(
                (random.nextLong() & ~0xf000L) | 0x4000L,
                (random.nextLong() >>> 2) | Long.MIN_VALUE);
    }
}
