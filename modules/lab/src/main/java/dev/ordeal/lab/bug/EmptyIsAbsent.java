package dev.ordeal.lab.bug;

import dev.ordeal.node.client.Response;
import dev.ordeal.node.member.Hooks;
import java.util.List;
import java.util.function.Consumer;

/// Answers a read of an empty text as if the key were absent. Oracle stores an empty text as null.
final class EmptyIsAbsent implements Hooks {
    static final Bug BUG =
            new Bug(
                    "empty-is-absent",
                    "an empty value is read as an absent key",
                    "Oracle, where '' is null",
                    "Value: an absent key differs from an empty text",
                    List.of(Check.LINEARIZABILITY),
                    "writes of empty values",
                    EmptyIsAbsent::new);

    @Override
    public Consumer<Response> answers(Consumer<Response> client) {
        return response ->
                client.accept(
                        // javac 21 crashes on a record pattern with var in this place.
                        response instanceof Response.Done done && "".equals(done.value())
                                ? new Response.Done(null, done.elements(), done.index())
                                : response);
    }
}
