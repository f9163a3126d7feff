package dev.ordeal.virtual.protocol;

import dev.ordeal.virtual.protocol.Decoded.Request;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's frontend/backend protocol, version 3. A request is a Query, or an Execute with the parameters of its Bind.
final class Postgres implements Protocol {
    /// The upper half of the codes that stand in place of a protocol version.
    static final int SPECIAL_REQUEST = 1234;

    private static final int SSL_REQUEST = 80877103;
    private static final int GSSENC_REQUEST = 80877104;
    private static final int CLEARTEXT_PASSWORD = 3;

    /// The status in a ReadyForQuery outside a transaction.
    private static final byte IDLE = 'I';

    private static final class Statement {
        final Sql sql;
        List<Integer> parameterTypes = List.of();
        final List<String> columns = new ArrayList<>();
        final List<Integer> columnTypes = new ArrayList<>();

        Statement(String text) {
            sql = Sql.ofPostgres(text);
        }
    }

    private record Portal(
            Statement statement, List<@Nullable String> parameters, List<Integer> resultFormats) {
        Portal(Statement statement) {
            this(statement, List.of(), List.of());
        }
    }

    private enum Awaited {
        QUERY,
        DESCRIBE,
        EXECUTE,
        SYNC
    }

    private record Pending(Awaited message, Portal portal) {}

    private final Consumer<Decoded> out;
    private final Transactions transactions;
    private final Map<String, Statement> statements = new HashMap<>();
    private final Map<String, Portal> portals = new HashMap<>();
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final SqlResult result = new SqlResult();

    /// Stands for what SQL's own PREPARE or DECLARE has created.
    private final Portal unknown = new Portal(new Statement("EXECUTE"));

    private boolean hasStarted;
    private boolean awaitsPassword;

    Postgres(Consumer<Decoded> out, DecoderMemory memory) {
        this.out = out;
        transactions = memory.newSession();
    }

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public boolean readClient(Input input) {
        if (!hasStarted) {
            return readStartup(input);
        }
        ByteBuffer message = next(input);
        if (message == null) {
            return false;
        }
        switch (message.get(0)) {
            case 'Q' -> send(Awaited.QUERY, new Portal(new Statement(Input.string(message))));
            case 'F' -> send(Awaited.QUERY, new Portal(new Statement("CALL")));
            case 'P' -> parse(message);
            case 'B' -> bind(message);
            case 'D' ->
                    pending.add(
                            new Pending(
                                    Awaited.DESCRIBE,
                                    message.get() == 'S'
                                            ? new Portal(statement(message))
                                            : portal(message)));
            case 'E' -> send(Awaited.EXECUTE, portal(message));
            case 'S' -> pending.add(new Pending(Awaited.SYNC, unknown));
            case 'C' -> (message.get() == 'S' ? statements : portals).remove(Input.string(message));
            case 'p' -> {
                if (awaitsPassword) {
                    out.accept(new Decoded.Credential(Input.string(message)));
                }
            }
            default -> Protocol.require("HXdcf".indexOf(message.get(0)) >= 0, "a frontend message");
        }
        return true;
    }

    private boolean readStartup(Input input) {
        if (input.available() < 8) {
            return false;
        }
        int code = input.peek().getInt(4);
        boolean asksForEncryption = code == SSL_REQUEST || code == GSSENC_REQUEST;
        Protocol.require(asksForEncryption || code >> 8 == 0x300, "protocol version 3");
        ByteBuffer message = input.take(input.peek().getInt());
        if (message != null && !asksForEncryption) {
            Protocol.require(Texts.of(message).contains("user."), "a user");
            hasStarted = true;
            pending.add(new Pending(Awaited.QUERY, unknown));
            out.accept(Request.setup(Request.CONNECT));
        }
        return message != null;
    }

    private static @Nullable ByteBuffer next(Input input) {
        ByteBuffer message = input.available() < 5 ? null : input.take(1 + input.peek().getInt(1));
        return message == null ? null : message.position(5);
    }

    private Statement statement(ByteBuffer message) {
        return statements.getOrDefault(Input.string(message), unknown.statement);
    }

    private Portal portal(ByteBuffer message) {
        return portals.getOrDefault(Input.string(message), unknown);
    }

    private void parse(ByteBuffer message) {
        String name = Input.string(message);
        Statement statement = new Statement(Input.string(message));
        statement.parameterTypes = PostgresValues.numbers(message, Integer.BYTES);
        statements.put(name, statement);
    }

    private void bind(ByteBuffer message) {
        String name = Input.string(message);
        Statement statement = statement(message);
        List<Integer> formats = PostgresValues.numbers(message, Short.BYTES);
        List<@Nullable String> parameters =
                PostgresValues.read(message, formats, statement.parameterTypes);
        portals.put(
                name,
                new Portal(statement, parameters, PostgresValues.numbers(message, Short.BYTES)));
    }

    private void send(Awaited message, Portal portal) {
        pending.add(new Pending(message, portal));
        out.accept(portal.statement.sql.request(portal.parameters, transactions));
    }

    @Override
    public boolean readServer(Input input) {
        if (!hasStarted) {
            if (input.peek().get() == 'S') {
                out.accept(new Decoded.Encrypted(name()));
            }
            Protocol.require(input.peek().get() == 'N', "no encryption");
            return input.take(1) != null;
        }
        ByteBuffer message = next(input);
        if (message == null || pending.isEmpty()) {
            return message != null;
        }
        Portal portal = pending.element().portal;
        Statement statement = portal.statement;
        switch (message.get(0)) {
            case 'R' -> awaitsPassword = message.getInt() == CLEARTEXT_PASSWORD;
            case 't' -> statement.parameterTypes = PostgresValues.numbers(message, Integer.BYTES);
            case 'T', 'n' -> rowDescription(statement, message);
            case 'D' -> {
                if (result.countRow()) {
                    result.addRow(
                            statement.columns,
                            PostgresValues.read(
                                    message, portal.resultFormats, statement.columnTypes));
                }
            }
            case 'C', 'I', 's' -> commandComplete(Input.string(message));
            case 'E' -> error(message);
            case 'Z' -> {
                readyForQuery();
                if (pending.isEmpty()) {
                    transactions.correct(message.get() != IDLE);
                }
            }
            // The server ignores a Sync during COPY FROM STDIN.
            case 'G' -> pending.removeIf(each -> each.message == Awaited.SYNC);
            default -> Protocol.require(message.get(0) != 'W', "no replication");
        }
        return true;
    }

    private void rowDescription(Statement statement, ByteBuffer message) {
        statement.columns.clear();
        statement.columnTypes.clear();
        for (int left = message.hasRemaining() ? message.getShort() : 0; left > 0; left--) {
            statement.columns.add(Input.string(message));
            statement.columnTypes.add(Input.field(message, 18).getInt(6));
        }
        if (awaits(Awaited.DESCRIBE)) {
            pending.remove();
        }
    }

    private void commandComplete(String tag) {
        result.endStatement(
                tag.equals("SELECT 0") ? "no rows" : tag.replace("INSERT 0 ", "INSERT "));
        if (awaits(Awaited.EXECUTE)) {
            Pending execute = pending.remove();
            if (awaits(Awaited.SYNC)) {
                // The implicit commit can still fail, so the response ends with ReadyForQuery.
                pending.push(execute);
            } else {
                out.accept(result.take());
            }
        }
    }

    private void error(ByteBuffer message) {
        Map<Character, String> fields = new HashMap<>();
        while (message.remaining() > 1) {
            fields.put((char) message.get(), Input.string(message));
        }
        String severity = fields.getOrDefault('V', fields.getOrDefault('S', "ERROR"));
        result.fail(severity + " " + fields.get('C') + ": " + fields.get('M'));
        if (severity.equals("FATAL") || severity.equals("PANIC")) {
            readyForQuery();
        }
    }

    private void readyForQuery() {
        Decoded.Response response = result.take();
        while (!pending.isEmpty()) {
            Awaited message = pending.remove().message;
            if (message == Awaited.QUERY || message == Awaited.EXECUTE) {
                out.accept(response);
                response = new Decoded.Response("skipped after an error", true);
            }
            if (message == Awaited.QUERY || message == Awaited.SYNC) {
                return;
            }
        }
    }

    private boolean awaits(Awaited message) {
        return !pending.isEmpty() && pending.element().message == message;
    }
}
