package dev.ordeal.lab.raft;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.util.Optional;

/// The service's session of one process. It numbers its changes from 1.
public final class Session {
    private final String name;
    private final boolean keepsSessions;
    private long sequence;

    /// @param process the process number in the history
    /// @param keepsSessions whether no session of the service ends during the run
    public Session(long process, boolean keepsSessions) {
        this.name = name(process);
        this.keepsSessions = keepsSessions;
    }

    static String name(long process) {
        return "c" + process;
    }

    /// The name under which the nodes will record the next operation; empty for a read.
    public Optional<OperationId> identify(Operation operation) {
        return operation.reads()
                ? Optional.empty()
                : Optional.of(new OperationId(name, sequence + 1));
    }

    /// Makes the request for an operation, and numbers a change.
    ///
    /// @throws UnsupportedOperationException if the service has no such operation
    public Request request(Operation operation) {
        return request(operation, operation.reads() ? 0 : ++sequence);
    }

    /// Whether the service recognizes a repetition of this operation. After the end of a session its first command would open another
    /// one (docs/inside/decisions.md).
    public boolean recognizes(OperationId first) {
        return first.sequence() > 1 || keepsSessions;
    }

    /// Makes the request for an operation with this number.
    public Request request(Operation operation, long number) {
        String key = operation.requiredKey();
        return switch (operation.f()) {
            case Operation.READ -> new Request.Read(key);
            case Operation.WRITE -> new Request.Write(name, number, key, operation.text());
            case Operation.CAS ->
                    new Request.Cas(
                            name, number, key, operation.expected(), operation.replacement());
            case Operation.APPEND -> new Request.Append(name, number, key, operation.text());
            case Operation.DECLARE -> new Request.Declare(name, number, key, operation.texts());
            case Operation.DELETE -> new Request.Delete(name, number, key);
            case Operation.INCREMENT ->
                    new Request.Increment(name, number, key, operation.number());
            // Each increment has its own number.
            case Operation.GENERATE -> new Request.Increment(name, number, key, 1);
            default ->
                    throw new UnsupportedOperationException("the service has no " + operation.f());
        };
    }

    /// The service stores a counter as a text.
    private static boolean isCounter(String key) {
        return key.startsWith("counter");
    }

    /// The completion for a response of the service.
    public static Completion completion(Request request, Response response) {
        return switch (response) {
            case Response.Done(var value, var elements, var index) ->
                    switch (request) {
                        case Request.Read read when value != null && isCounter(read.key()) ->
                                Completion.saw(Long.valueOf(value), index);
                        case Request.Read read ->
                                Completion.saw(elements == null ? value : elements, index);
                        case Request.Increment increment ->
                                value == null
                                        ? new Completion.Unknown("answered without the sum")
                                        : Completion.saw(value, index);
                        case Request.Write write -> Completion.done(index);
                        case Request.Cas cas -> Completion.done(index);
                        case Request.Declare declare -> Completion.done(index);
                        case Request.Append append -> Completion.done(index);
                        case Request.Delete delete -> Completion.done(index);
                    };
            case Response.Mismatch(var current, var index)
                    when request instanceof Request.Cas || request instanceof Request.Declare ->
                    new Completion.Refused(index);
            case Response.Mismatch mismatch ->
                    new Completion.Unknown("answered with a mismatch, though it expected nothing");
            case Response.Refused(var reason, var leader) -> new Completion.Failed(reason);
            case Response.Broken(var code, var message, var neverSent) -> {
                String reason = message.isEmpty() ? code : code + ": " + message;
                yield neverSent ? new Completion.Failed(reason) : new Completion.Unknown(reason);
            }
        };
    }
}
