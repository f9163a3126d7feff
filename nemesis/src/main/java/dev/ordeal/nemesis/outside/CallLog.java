package dev.ordeal.nemesis.outside;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The requests that the stubs of a run received, and what the user must know about them. Any thread may call it.
public final class CallLog {
    private static final int MAX_CALLS = 50_000;
    private static final int MAX_PROBLEMS = 5;

    /// Fewer failed handshakes may all have met a fault.
    private static final int MIN_FAILED_HANDSHAKES = 3;

    private final List<ObjectNode> calls = new ArrayList<>();
    private final Set<String> calledRoutes = new HashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> trusting = new HashSet<>();
    private final Map<String, List<Ends>> failedHandshakes = new TreeMap<>();
    private long leftOut;

    /// The two ends of a connection.
    record Ends(String from, int fromPort, String to, int toPort) {
        String machines() {
            return from + " to " + to;
        }
    }

    /// Returns the entry, for [#answered].
    synchronized ObjectNode arrived(
            long nanos, Ends ends, StubRequest request, OutsideServices.Handled handled) {
        String line = request.method() + " " + request.path();
        ObjectNode call = JsonNodeFactory.instance.objectNode().put("arrived", nanos);
        call.put("from", ends.from).put("fromPort", ends.fromPort);
        call.put("to", ends.to).put("toPort", ends.toPort);
        call.put("request", line).put("route", handled.route()).put("key", handled.key());
        call.set("fields", handled.fields());
        call.put("status", handled.response().status());
        if (handled.effect() > 0) {
            call.put("effect", handled.effect());
        }
        if (handled.isReplayed()) {
            call.put("replayed", true);
        }
        if (handled.outage() != null) {
            call.put("fault", handled.outage().failure.word);
        }
        if (calls.size() < MAX_CALLS) {
            calls.add(call);
        } else {
            leftOut++;
        }
        calledRoutes.add(handled.route());
        if (handled.route().isEmpty()) {
            problem(
                    "%s answered 404 to %s: add a route for it under outside"
                            .formatted(ends.to, line.replaceAll("[^ -~]", "?")));
        } else if (handled.effect() == 0
                && !handled.isReplayed()
                && handled.response().status() == 422) {
            problem(
                    "%s answered 422, because %s used one idempotency key for different requests to %s"
                            .formatted(ends.to, ends.from, handled.route()));
        }
        return call;
    }

    synchronized void answered(long nanos, ObjectNode call) {
        call.put("answered", nanos);
    }

    synchronized void problem(String sentence) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(sentence);
        }
    }

    synchronized void handshakeEnded(Ends ends, boolean hasSucceeded) {
        if (hasSucceeded) {
            trusting.add(ends.machines());
        } else {
            failedHandshakes.computeIfAbsent(ends.machines(), first -> new ArrayList<>()).add(ends);
        }
    }

    /// Finds the machines that cannot reach a stub, because they do not trust its certificate. Their calls to it were not tested.
    ///
    /// @return the cause and its remedy, by the name of the machine
    public synchronized Map<String, String> findDistrust() {
        Map<String, String> byMachine = new TreeMap<>();
        failedHandshakes.forEach((machines, failed) -> {
            if (!trusting.contains(machines) && failed.size() >= MIN_FAILED_HANDSHAKES) {
                byMachine.putIfAbsent(failed.getFirst().from, describeDistrust(machines));
            }
        });
        return byMachine;
    }

    private static String describeDistrust(String machines) {
        return "every TLS handshake from %s failed: if the program has its own trust store, add %s to it, or let it use http://"
                .formatted(machines, CertificateAuthority.FILE);
    }

    /// A JSON object for each request, one in each line.
    public synchronized String jsonLines() {
        return calls.stream().map(call -> call + "\n").collect(Collectors.joining())
                + (leftOut == 0 ? "" : "{\"leftOut\":" + leftOut + "}\n");
    }

    /// What suggests that the stubs do not fit the application. A single failed handshake does not: faults cause those, too.
    public synchronized List<String> notes(Set<String> routes) {
        List<String> notes = new ArrayList<>(problems);
        failedHandshakes.keySet().stream()
                .filter(machines -> !trusting.contains(machines))
                .forEach(machines -> notes.add(describeDistrust(machines)));
        List<String> uncalled =
                routes.stream().filter(route -> !calledRoutes.contains(route)).toList();
        if (!uncalled.isEmpty()) {
            notes.add(
                    "no request reached these routes under outside: "
                            + String.join(", ", uncalled));
        }
        return notes;
    }
}
