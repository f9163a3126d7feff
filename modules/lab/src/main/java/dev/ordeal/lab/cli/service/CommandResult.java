package dev.ordeal.lab.cli.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a request, for the user.
///
/// @param sentence the result in words, without a full stop
/// @param json the same as fields
record CommandResult(Outcome outcome, String sentence, ObjectNode json) {
    enum Outcome {
        /// The request took effect.
        OK(0),
        /// The request certainly had no effect.
        FAILED(1),
        /// The request may have taken effect, or may still do so.
        UNKNOWN(2);

        private final int exitCode;

        Outcome(int exitCode) {
            this.exitCode = exitCode;
        }

        int exitCode() {
            return exitCode;
        }
    }

    static CommandResult of(Request request, Response response) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        return switch (response) {
            case Response.Done(var value, var elements, long index) -> {
                String seen =
                        switch (request) {
                            case Request.Read read ->
                                    value(json, "value", request.key(), value, elements);
                            case Request.Increment increment ->
                                    value(json, "value", request.key(), value, elements);
                            case Request.Write write -> "done";
                            case Request.Cas cas -> "done";
                            case Request.Append append -> "done";
                            case Request.Declare declare -> "done";
                            case Request.Delete delete -> "done";
                        };
                json.put("index", index);
                yield new CommandResult(Outcome.OK, seen + " (index " + index + ")", json);
            }
            case Response.Mismatch(var current, long index) -> {
                String seen =
                        request instanceof Request.Declare
                                ? request.key() + " already has a list"
                                : value(json, "current", request.key(), current, null);
                json.put("index", index).put("reason", "mismatch");
                yield new CommandResult(
                        Outcome.FAILED, "not done: " + seen + " (index " + index + ")", json);
            }
            case Response.Refused refused -> refused(json, refused);
            case Response.Broken broken -> broken(json, request instanceof Request.Read, broken);
        };
    }

    static CommandResult of(AdminRequest request, Response response) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("member", request.member());
        return switch (response) {
            case Response.Done(var value, var elements, long index) -> {
                json.put("index", index);
                String done =
                        request.member()
                                + switch (request) {
                                    case AdminRequest.AddMember add -> " is a member";
                                    case AdminRequest.RemoveMember remove ->
                                            " is no longer a member";
                                    case AdminRequest.TransferLeadership transfer ->
                                            " is the leader now";
                                };
                yield new CommandResult(Outcome.OK, done + " (index " + index + ")", json);
            }
            case Response.Mismatch mismatch ->
                    throw new IllegalStateException(
                            request + " cannot have the answer " + mismatch);
            case Response.Refused refused -> refused(json, refused);
            case Response.Broken broken -> broken(json, false, broken);
        };
    }

    private static CommandResult refused(ObjectNode json, Response.Refused refused) {
        json.put("reason", refused.reason());
        if (refused.leader() != null) {
            json.put("leader", refused.leader());
        }
        return new CommandResult(Outcome.FAILED, "not done: " + refused.reason(), json);
    }

    private static CommandResult broken(ObjectNode json, boolean reads, Response.Broken broken) {
        String why =
                broken.grpcCode().equals("DEADLINE_EXCEEDED")
                        ? "no answer in time"
                        : broken.message().isEmpty() ? broken.grpcCode() : broken.message();
        // The node's own message may begin with the same words.
        why = why.replaceFirst("^outcome unknown: ", "");
        json.put("reason", why);
        if (broken.neverSent()) {
            String sent = broken.grpcCode().equals("UNAUTHENTICATED") ? "" : ", nothing was sent";
            return new CommandResult(Outcome.FAILED, "not done" + sent + ": " + why, json);
        }
        if (reads) {
            return new CommandResult(Outcome.FAILED, "not read: " + why, json);
        }
        return new CommandResult(
                Outcome.UNKNOWN,
                "outcome unknown: "
                        + why
                        + "; the request may have taken effect, or may still do so",
                json);
    }

    /// Adds the value to the JSON, and returns it in words.
    private static String value(
            ObjectNode json,
            String field,
            String key,
            @Nullable String value,
            @Nullable List<String> elements) {
        if (elements != null) {
            elements.forEach(json.putArray(field)::add);
            return key + " = " + json.get(field);
        }
        json.put(field, value);
        return value == null ? key + " is absent" : key + " = " + TextNode.valueOf(value);
    }
}
