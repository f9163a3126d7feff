package dev.ordeal.virtual.protocol;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import dev.ordeal.virtual.protocol.Decoded.Purpose;
import dev.ordeal.virtual.protocol.Decoded.Request;
import dev.ordeal.virtual.protocol.Decoded.Response;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// MongoDB's wire protocol: commands in `OP_MSG`, and in the `OP_QUERY` with which drivers begin.
final class MongoDb implements Protocol {
    private static final int OP_REPLY = 1;
    private static final int OP_QUERY = 2004;
    private static final int OP_MSG = 2013;
    private static final int HEADER_BYTES = 16;
    private static final int CHECKSUM_PRESENT = 1;
    private static final int MORE_TO_COME = 2;

    /// All other commands are setup. Some of those carry passwords, so their arguments are not kept.
    private static final Set<String> WORK =
            Set.of(
                    ("find aggregate count distinct mapReduce insert update delete findAndModify bulkWrite"
                                    + " commitTransaction abortTransaction create createIndexes drop dropIndexes"
                                    + " dropDatabase renameCollection collMod convertToCapped applyOps")
                            .split(" "));

    /// These differ between equal requests, or say nothing about the data. So do all fields that begin with `$`.
    private static final Set<String> HIDDEN =
            Set.of(
                    ("lsid txnNumber recoveryToken apiVersion maxTimeMS readConcern ordered singleBatch cursor"
                                    + " ok operationTime opTime electionId")
                            .split(" "));

    private static final Set<String> OPTIONS =
            Set.of("writeConcern", "startTransaction", "autocommit", "bypassDocumentValidation");

    private final Consumer<Decoded> out;
    private final DecoderMemory memory;
    private final Map<Integer, Purpose> unanswered = new HashMap<>();

    MongoDb(Consumer<Decoded> out, DecoderMemory memory) {
        this.out = out;
        this.memory = memory;
    }

    /// A connection begins with a short message, whose length is little-endian.
    static boolean mayBeginWith(ByteBuffer head) {
        return head.getShort(0) != 0 && head.getShort(2) == 0;
    }

    @Override
    public String name() {
        return "mongodb";
    }

    private static @Nullable ByteBuffer next(Input input, int legacyOpCode) {
        if (input.available() < HEADER_BYTES) {
            return null;
        }
        ByteBuffer header = input.peek().order(LITTLE_ENDIAN);
        int opCode = header.getInt(12);
        boolean isCompressed = opCode == MongoCompression.OP_COMPRESSED;
        Protocol.require(opCode == OP_MSG || opCode == legacyOpCode || isCompressed, "a command");
        ByteBuffer message = input.take(header.getInt(0));
        if (message == null) {
            return null;
        }
        message.order(LITTLE_ENDIAN).position(HEADER_BYTES);
        return isCompressed ? MongoCompression.unwrap(message) : message;
    }

    /// The fields of the body, and after them the sequences of documents.
    private static List<Bson> fields(ByteBuffer message) {
        int opCode = message.getInt(12);
        int flags = message.getInt();
        if (opCode == OP_REPLY) {
            return Bson.document(message.position(HEADER_BYTES + 20)).children();
        }
        if (opCode == OP_QUERY) {
            Protocol.require(Input.string(message).endsWith(".$cmd"), "a command");
            Bson query = Bson.document(message.position(message.position() + 8));
            return query.get("$query").orElse(query).children();
        }
        List<Bson> fields = new ArrayList<>();
        while (message.remaining() > ((flags & CHECKSUM_PRESENT) == 0 ? 0 : 4)) {
            if (message.get() == 0) {
                fields.addAll(0, Bson.document(message).children());
            } else {
                ByteBuffer section = Input.field(message, message.getInt() - 4);
                fields.add(Bson.sequence(Input.string(section), section.slice()));
            }
        }
        return fields;
    }

    @Override
    public boolean readClient(Input input) {
        ByteBuffer message = next(input, OP_QUERY);
        if (message == null) {
            return false;
        }
        boolean isOneWay =
                message.getInt(12) == OP_MSG && (message.getInt(HEADER_BYTES) & MORE_TO_COME) != 0;
        int id = message.getInt(4);
        Request request = request(fields(message), isOneWay ? Request.ONE_WAY : id);
        if (!isOneWay) {
            unanswered.put(id, request.purpose());
        }
        out.accept(request);
        return true;
    }

    private Request request(List<Bson> fields, long id) {
        String command = fields.getFirst().name().replace("findandmodify", "findAndModify");
        if (command.equals("getMore")) {
            // Change streams and tailable cursors wait in it.
            String collection = get(fields, "collection").map(Bson::string).orElse("");
            return new Request(
                    nameOf(command, collection),
                    command + " " + collection,
                    Purpose.POLL,
                    Access.of(CallEffect.READ, Texts.withoutNumbers(collection)),
                    id);
        }
        if (!WORK.contains(command)) {
            return new Request(command, command, Purpose.SETUP, Access.NONE, id);
        }
        String collection = fields.getFirst().string();
        List<Bson> arguments = new ArrayList<>(shown(fields.subList(1, fields.size())));
        // A report shows only the beginning, which should be the documents or the filter.
        arguments.sort(Comparator.comparing(field -> OPTIONS.contains(field.name())));
        String text = (command + " " + collection).strip();
        return new Request(
                nameOf(verb(command, fields), firstNamespace(fields).orElse(collection)),
                arguments.isEmpty()
                        ? text
                        : text + " " + Texts.orNotDecoded(() -> Bson.json(arguments)),
                Purpose.WORK,
                inTransaction(access(verb(command, fields), collection), fields),
                id);
    }

    /// A pipeline can look up other collections than its own.
    private static Access access(String verb, String collection) {
        return switch (verb) {
            case "find", "count", "distinct" ->
                    Access.of(CallEffect.READ, Texts.withoutNumbers(collection));
            case "aggregate" -> Access.of(CallEffect.READ, Access.ANY);
            case "insert", "update", "delete", "findAndModify" ->
                    Access.of(CallEffect.WRITE, Texts.withoutNumbers(collection));
            case "commitTransaction" -> Access.of(CallEffect.COMMIT);
            case "abortTransaction" -> Access.of(CallEffect.ROLLBACK);
            default -> Access.UNKNOWN;
        };
    }

    /// Each command of a transaction has `autocommit: false` and the id of its session.
    private Access inTransaction(Access alone, List<Bson> fields) {
        if (get(fields, "autocommit").isEmpty()) {
            return alone;
        }
        Transactions session =
                memory.session(name() + get(fields, "lsid").map(Bson::json).orElse(""));
        if (get(fields, "startTransaction").isPresent()) {
            session.close();
        }
        session.open();
        return session.next(alone);
    }

    /// A pipeline that ends with one of these stages writes, and is named after it.
    private static String verb(String command, List<Bson> fields) {
        return get(fields, "pipeline").stream()
                .flatMap(pipeline -> pipeline.children().stream())
                .flatMap(stage -> stage.children().stream())
                .map(Bson::name)
                .filter(stage -> stage.equals("$out") || stage.equals("$merge"))
                .findFirst()
                .orElse(command);
    }

    /// The first collection of a `bulkWrite`.
    private static Optional<String> firstNamespace(List<Bson> fields) {
        return get(fields, "nsInfo")
                .flatMap(all -> all.children().getFirst().get("ns"))
                .map(namespace -> namespace.string().replaceFirst("^[^.]*\\.", ""));
    }

    private static String nameOf(String verb, String collection) {
        return (verb + " " + Texts.withoutNumbers(collection)).strip();
    }

    @Override
    public boolean readServer(Input input) {
        ByteBuffer message = next(input, OP_REPLY);
        // A monitoring connection gets further responses, each of which refers to the one before.
        Purpose purpose = message == null ? null : unanswered.remove(message.getInt(8));
        if (message != null && purpose != null) {
            List<Bson> fields = fields(message);
            Optional<String> error = error(fields);
            out.accept(
                    new Response(
                            error.orElseGet(
                                    () -> Texts.orNotDecoded(() -> result(fields, purpose))),
                            error.isPresent(),
                            message.getInt(8)));
        }
        return message != null;
    }

    private static Optional<String> error(List<Bson> fields) {
        return get(fields, "writeErrors")
                .flatMap(errors -> errors.children().stream().findFirst())
                .or(() -> get(fields, "writeConcernError"))
                .map(Bson::children)
                .or(() -> get(fields, "ok").filter(ok -> !ok.isOne()).map(notOk -> fields))
                .map(error ->
                        "error %s: %s"
                                .formatted(
                                        get(error, "code").map(Bson::json).orElse("?"),
                                        get(error, "errmsg").map(Bson::string).orElse("")));
    }

    private static String result(List<Bson> fields, Purpose purpose) {
        if (purpose == Purpose.SETUP) {
            return "OK";
        }
        Optional<Bson> batch =
                get(fields, "cursor")
                        .filter(cursor -> get(fields, "nErrors").isEmpty())
                        .flatMap(cursor ->
                                cursor.get("firstBatch").or(() -> cursor.get("nextBatch")));
        if (batch.isPresent()) {
            String none = purpose == Purpose.POLL ? Response.NIL : "no documents";
            return batch.get().children().isEmpty() ? none : batch.get().json();
        }
        Optional<Bson> modified = get(fields, "value");
        if (modified.isPresent() && !modified.get().isNull()) {
            return modified.get().json();
        }
        List<Bson> counts =
                get(fields, "lastErrorObject").map(Bson::children).orElse(shown(fields));
        return counts.isEmpty()
                ? "OK"
                : counts.stream()
                        .map(field -> field.name() + "=" + field.json())
                        .collect(Collectors.joining(", "));
    }

    private static List<Bson> shown(List<Bson> fields) {
        return fields.stream()
                .filter(field -> !HIDDEN.contains(field.name()) && !field.name().startsWith("$"))
                .toList();
    }

    private static Optional<Bson> get(List<Bson> fields, String name) {
        return fields.stream().filter(field -> field.name().equals(name)).findFirst();
    }
}
