package dev.ordeal.lab.cli.service;

import dev.ordeal.nemesis.system.Address;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.client.Standing;
import dev.ordeal.node.rpc.Credentials;
import dev.ordeal.node.rpc.ServiceClient;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Sends requests to a group of servers: to the first reachable one, and from there to the leader.
///
/// It sends a request to another server only if the request certainly had no effect: it was never sent, or a follower refused it.
/// It never repeats a request with an unknown outcome. All methods block. Use an instance in one thread only.
final class ServerGroup implements AutoCloseable {
    private static final Duration STANDING_WAIT = Duration.ofSeconds(1);

    private final Map<Address, ServiceClient> servers = new LinkedHashMap<>();

    /// The result of a request, and the server that answered.
    record Answer(Address server, Response response) {}

    ServerGroup(List<Address> addresses, Credentials credentials) {
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no server was given");
        }
        for (Address address : addresses) {
            servers.put(address, new ServiceClient(address.host(), address.port(), credentials));
        }
    }

    /// Sends a request and follows refusals to the leader: directly if the leader is in this group, otherwise through the server
    /// that refused.
    ///
    /// @param timeout for all attempts together
    Answer ask(Request request, Duration timeout) {
        return follow(
                timeout,
                true,
                (server, left, mayForward) -> call(server, request, left, mayForward));
    }

    /// Sends a membership request in the same way. Servers do not forward such requests.
    Answer administer(AdminRequest request, Duration timeout) {
        return follow(
                timeout,
                false,
                (server, left, mayForward) ->
                        call(
                                server,
                                left,
                                (client, answer) -> client.administer(request, left, answer)));
    }

    /// Sends the request to one server.
    private interface Attempt {
        Response at(Address server, Duration timeout, boolean mayForward);
    }

    private Answer follow(Duration timeout, boolean mayForward, Attempt attempt) {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<Address> untried = new ArrayList<>(servers.keySet());
        List<String> unreachable = new ArrayList<>();
        Address server = untried.getFirst();
        while (true) {
            untried.remove(server);
            Response response = attempt.at(server, left(deadline), false);
            Optional<Address> next = Optional.empty();
            if (response instanceof Response.Broken broken && broken.neverSent()) {
                unreachable.add(server + ": " + broken.message());
                next = untried.stream().findFirst();
                if (next.isEmpty()) {
                    String why = String.join("; ", unreachable);
                    return new Answer(server, new Response.Broken(broken.grpcCode(), why, true));
                }
            } else if (response instanceof Response.Refused refused && !leads(server)) {
                next = leader(untried, refused);
                if (mayForward && next.isEmpty() && refused.leader() != null) {
                    return new Answer(server, attempt.at(server, left(deadline), true));
                }
            }
            if (next.isEmpty()) {
                return new Answer(server, response);
            }
            server = next.get();
        }
    }

    /// Sends a request only to this server, which refuses it if it is not the leader.
    Answer askOnly(Address server, Request request, Duration timeout) {
        return new Answer(server, call(server, request, timeout, false));
    }

    /// The status of each server; a failed future if the server does not answer. All futures are complete.
    Map<Address, CompletableFuture<Standing>> standings(Duration timeout) {
        Map<Address, CompletableFuture<Standing>> answers = new LinkedHashMap<>();
        servers.forEach((address, client) ->
                answers.put(
                        address,
                        whyNoHost(address)
                                .map(why ->
                                        CompletableFuture.<Standing>failedFuture(
                                                new UnknownHostException(why)))
                                .orElseGet(() -> client.standing(timeout))));
        answers.values().forEach(one -> one.exceptionally(failure -> null).join());
        return answers;
    }

    private boolean leads(Address server) {
        return standing(server).filter(Standing::leads).isPresent();
    }

    private Optional<Standing> standing(Address server) {
        return Optional.ofNullable(
                client(server).standing(STANDING_WAIT).exceptionally(failure -> null).join());
    }

    /// The server that the refusal names as leader. If it names none, the server that reports that it is the leader.
    private Optional<Address> leader(List<Address> among, Response.Refused refused) {
        Predicate<Standing> isLeader =
                refused.leader() == null
                        ? Standing::leads
                        : standing -> standing.node().equals(refused.leader());
        return among.stream()
                .filter(server -> standing(server).filter(isLeader).isPresent())
                .findFirst();
    }

    private Response call(Address server, Request request, Duration timeout, boolean mayForward) {
        return call(
                server,
                timeout,
                (client, answer) -> client.call(request, timeout, mayForward, answer));
    }

    private Response call(
            Address server,
            Duration timeout,
            BiConsumer<ServiceClient, Consumer<Response>> request) {
        Optional<String> noHost = whyNoHost(server);
        if (noHost.isPresent()) {
            return new Response.Broken("UNAVAILABLE", noHost.get(), true);
        }
        CompletableFuture<Response> answer = new CompletableFuture<>();
        request.accept(client(server), answer::complete);
        try {
            return answer.get(timeout.toMillis() + 1_000, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return new Response.Broken("DEADLINE_EXCEEDED", "", false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Response.Broken("CANCELLED", "interrupted", false);
        }
    }

    private ServiceClient client(Address server) {
        ServiceClient client = servers.get(server);
        if (client == null) {
            throw new IllegalArgumentException(server + " is none of " + servers.keySet());
        }
        return client;
    }

    private static Optional<String> whyNoHost(Address server) {
        try {
            InetAddress.getByName(server.host());
            return Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.of("there is no host " + server.host());
        }
    }

    private static Duration left(long deadline) {
        return Duration.ofNanos(Math.max(1_000_000, deadline - System.nanoTime()));
    }

    @Override
    public void close() {
        servers.values().forEach(ServiceClient::close);
    }
}
