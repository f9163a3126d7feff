package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.ordeal.nemesis.outside.AnswerTemplate;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.outside.StubRoute;
import dev.ordeal.nemesis.system.Services;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the key `outside`: hosts, and the routes that their stubs answer.
final class OutsideSection {
    private static final Pattern HOST =
            Pattern.compile(
                    "((?:[a-z0-9][a-z0-9-]{0,62}\\.)*[a-z][a-z0-9-]{0,62})(?::([1-9]\\d{0,4}))?");
    private static final Pattern REQUEST =
            Pattern.compile("([A-Za-z]+) +(/(?:[!-~&&[^?#{}]]|\\{[A-Za-z]\\w*})*)");
    private static final List<Integer> DEFAULT_PORTS = List.of(80, 443);

    private final List<StubRoute> routes = new ArrayList<>();

    private OutsideSection() {}

    static OutsideServices read(Section file, List<ServiceDescription> services) {
        OutsideSection reader = new OutsideSection();
        file.section("outside")
                .ifPresent(hosts ->
                        hosts.keys().forEach(key -> reader.readHost(hosts, key, services)));
        return new OutsideServices(reader.routes);
    }

    private void readHost(Section hosts, String key, List<ServiceDescription> services) {
        Matcher address = HOST.matcher(key.toLowerCase(Locale.ROOT));
        boolean isValid = address.matches();
        String host = isValid ? address.group(1) : key;
        List<Integer> ports =
                isValid && address.group(2) != null
                        ? List.of(Integer.parseInt(address.group(2)))
                        : DEFAULT_PORTS;
        if (!isValid || ports.getFirst() > 65_535) {
            hosts.problem(
                    key,
                    "the keys under outside must be host names such as api.example.com or api.example.com:8443, without scheme, path or wildcard; not \"%s\""
                            .formatted(key));
        } else if (isInside(host, services)) {
            hosts.problem(key, host + " is a host inside the simulation, so it cannot be outside");
        }
        Section named = hosts.section(key).orElseThrow();
        if (hosts.isMap(key) && named.keys().isEmpty()) {
            hosts.problem(key, key + " has no route: add  charges: {http: POST /charges}");
        }
        named.keys().forEach(name -> readRoute(named, name, host, ports));
    }

    private static boolean isInside(String host, List<ServiceDescription> services) {
        return Services.isReserved(host)
                || host.matches("ordeal|n\\d+|.*\\.localhost")
                || services.stream()
                        .anyMatch(service ->
                                host.matches("(?i)" + Pattern.quote(service.name()) + "(-?\\d+)?"));
    }

    private void readRoute(Section named, String name, String host, List<Integer> ports) {
        if (!name.matches("(?!late$|lost$)[A-Za-z][\\w-]*")) {
            named.problem(
                    name,
                    "a route name must consist of letters, digits and dashes, and cannot be late or lost: rename \"%s\""
                            .formatted(name));
        } else if (routes.stream().anyMatch(other -> other.name().equals(name))) {
            named.problem(name, "another host has a route named %s: rename one".formatted(name));
        }
        Section route = named.section(name).orElseThrow();
        String typed = route.text("http");
        Matcher request = REQUEST.matcher(typed.strip());
        boolean isValid = request.matches();
        String method = isValid ? request.group(1).toUpperCase(Locale.ROOT) : "";
        String path = isValid ? request.group(2) : typed;
        if (!isValid) {
            route.refuse(
                    "http",
                    "http must be a method and a path, without a host or query, such as \"POST /charges/{id}/refunds\"; not \"%s\""
                            .formatted(typed));
        } else if (!Collections.disjoint(StubRoute.placeholders(path), AnswerTemplate.GENERATED)) {
            route.problem(
                    "http",
                    "the stub generates {uuid} and {number} itself: rename the placeholder in the path");
        }
        StubRoute read =
                new StubRoute(
                        name, host, ports, method, path, idempotency(route), answer(route, path));
        routes.stream()
                .filter(earlier -> isValid && earlier.hides(read))
                .findFirst()
                .ifPresent(earlier ->
                        route.problem(
                                "http",
                                "%s comes first and matches every request for %s: swap them, or leave one out"
                                        .formatted(earlier.name(), name)));
        routes.add(read);
        route.nothingElse();
    }

    private static String idempotency(Section route) {
        String source = route.optionalText("idempotency").orElse("");
        if (!source.matches("(?i)(?!(true|false|yes|no)$)[\\w.-]+|/.+")) {
            route.refuse(
                    "idempotency",
                    "idempotency must be a header such as Idempotency-Key, or a JSON pointer such as /request_id; not \"%s\""
                            .formatted(source));
        }
        return source;
    }

    private static AnswerTemplate answer(Section route, String path) {
        AnswerTemplate answer =
                new AnswerTemplate(
                        route.number("status", 200, 599).orElse(200),
                        route.map("headers", RequestHeaders::header),
                        route.json("answer").orElseGet(JsonNodeFactory.instance::objectNode));
        List<String> known = new ArrayList<>(AnswerTemplate.GENERATED);
        known.addAll(StubRoute.placeholders(path));
        answer.placeholders().stream()
                .filter(name -> !known.contains(name))
                .forEach(name ->
                        route.problem(
                                "answer",
                                "an answer has no placeholder {%s}: choose from {%s}, or write {/%s} for a field of the request"
                                        .formatted(name, String.join("}, {", known), name)));
        return answer;
    }
}
