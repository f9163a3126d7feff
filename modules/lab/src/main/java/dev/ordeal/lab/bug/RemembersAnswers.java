package dev.ordeal.lab.bug;

import dev.ordeal.node.client.Response;
import dev.ordeal.node.member.Hooks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/// Remembers every response, for clients that ask again, and forgets none. The node is right until its memory is full.
final class RemembersAnswers implements Hooks {
    static final Bug BUG =
            new Bug(
                    "remembers-answers",
                    "a node keeps all responses that it has ever sent in memory",
                    "a classic",
                    "Limits",
                    List.of(Check.INVARIANTS),
                    "many requests",
                    RemembersAnswers::new);

    private final List<Response> sent = Collections.synchronizedList(new ArrayList<>());

    @Override
    public Consumer<Response> answers(Consumer<Response> client) {
        return response -> {
            sent.add(response);
            client.accept(response);
        };
    }
}
