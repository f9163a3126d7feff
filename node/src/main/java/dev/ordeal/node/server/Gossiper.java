package dev.ordeal.node.server;

import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.client.Standing;
import dev.ordeal.node.rpc.Inbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Makes a node a member of a group of gossipers. Five times a second it logs whether it leads or waits. The leader draws a *sus
/// list* at random from the names and declares it as the list of the round. All gossipers read the round until it has a list;
/// then they log it with the *sus index* of each name: `sus0: Charlie, sus1: Eve, sus2: Bob`.
///
/// If the round already has a list, a second declaration is refused, and the leader reads the first list. Declarations and reads
/// go through Raft like any client's request, so all gossipers report the same list. A separate thread does all this.
final class Gossiper implements AutoCloseable {
    /// The key of the list.
    static final String ROUND = "round 1";

    private static final int LENGTH = 3;
    private static final long POLL_MILLIS = 200;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Inbox inbox;
    private final List<String> drawn;
    private final Consumer<String> log;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

    // Owned by the thread.
    private boolean waiting;
    private boolean decided;

    /// @param names the names to draw from; at least one
    /// @param random draws the list
    Gossiper(Inbox inbox, List<String> names, Random random, Consumer<String> log) {
        this.inbox = inbox;
        this.log = log;
        List<String> shuffled = new ArrayList<>(names);
        Collections.shuffle(shuffled, random);
        this.drawn = List.copyOf(shuffled.subList(0, Math.min(LENGTH, shuffled.size())));
    }

    /// Starts the thread.
    void start() {
        var _ =
                thread.scheduleAtFixedRate(
                        this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        Standing standing = inbox.standing();
        if (standing.leads()) {
            log.accept("leads the gossipers");
        } else if (standing.leader() == null) {
            log.accept("waits for a leader");
        } else {
            log.accept("waits, " + standing.leader() + " leads");
        }
        if (decided || waiting || standing.leader() == null) {
            return;
        }
        waiting = true;
        if (standing.leads()) {
            log.accept("declares " + labelled(drawn));
            ask(new Request.Declare("", 0, ROUND, drawn));
        } else {
            ask(new Request.Read(ROUND));
        }
    }

    private void ask(Request request) {
        inbox.request(
                request,
                true,
                TIMEOUT_NANOS,
                response -> {
                    try {
                        thread.execute(() -> onResponse(request, response));
                    } catch (RejectedExecutionException stopped) {
                        // The gossiper has been closed.
                    }
                });
    }

    private void onResponse(Request request, Response response) {
        waiting = false;
        switch (response) {
            case Response.Done(var value, var elements, long index) -> {
                @Nullable List<String> list =
                        request instanceof Request.Declare declare ? declare.names() : elements;
                if (list != null) {
                    decided = true;
                    log.accept(ROUND + ": " + labelled(list));
                }
            }
            case Response.Mismatch declaredBefore -> {
                log.accept("was not the first to declare");
                waiting = true;
                ask(new Request.Read(ROUND));
            }
            // The next poll tries again; declaring the same list twice does no harm.
            case Response.Refused refused -> log.accept("was refused: " + refused.reason());
            case Response.Broken broken -> log.accept("got no response: " + broken.message());
        }
    }

    private static String labelled(List<String> names) {
        return IntStream.range(0, names.size())
                .mapToObj(i -> "sus" + i + ": " + names.get(i))
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
