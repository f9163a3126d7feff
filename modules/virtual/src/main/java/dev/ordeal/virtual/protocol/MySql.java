package dev.ordeal.virtual.protocol;

import dev.ordeal.virtual.protocol.Decoded.Request;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The client/server protocol of MySQL and MariaDB, with text and binary result sets. It is the only protocol here in which the server
/// speaks first.
final class MySql implements Protocol {
    private static final long CLIENT_COMPRESS = 1L << 5;
    private static final long CLIENT_SSL = 1L << 11;
    private static final long CLIENT_DEPRECATE_EOF = 1L << 24;
    private static final long CLIENT_ZSTD_COMPRESSION = 1L << 26;
    private static final long CLIENT_QUERY_ATTRIBUTES = 1L << 27;
    private static final long MARIADB_CLIENT_CACHE_METADATA = 1L << 36;
    private static final int SERVER_STATUS_IN_TRANS = 0x01;
    private static final int SERVER_STATUS_AUTOCOMMIT = 0x02;
    private static final int SERVER_MORE_RESULTS_EXISTS = 0x08;
    private static final int SERVER_STATUS_CURSOR_EXISTS = 0x40;

    private static final int COM_QUIT = 0x01;
    private static final int COM_INIT_DB = 0x02;
    private static final int COM_QUERY = 0x03;
    private static final int COM_CONNECT = 0x0b;
    private static final int COM_PING = 0x0e;
    private static final int COM_CHANGE_USER = 0x11;
    private static final int COM_STMT_PREPARE = 0x16;
    private static final int COM_STMT_EXECUTE = 0x17;
    private static final int COM_STMT_SEND_LONG_DATA = 0x18;
    private static final int COM_STMT_CLOSE = 0x19;
    private static final int COM_STMT_RESET = 0x1a;
    private static final int COM_SET_OPTION = 0x1b;
    private static final int COM_STMT_FETCH = 0x1c;
    private static final int COM_RESET_CONNECTION = 0x1f;
    private static final int COM_STMT_BULK_EXECUTE = 0xfa;

    private static final int OK = 0x00;
    private static final int LOCAL_INFILE = 0xfb;
    private static final int EOF = 0xfe;
    private static final int ERR = 0xff;
    private static final int PROGRESS_REPORT = 0xffff;
    private static final int MAX_PAYLOAD = 0xffffff;

    /// MariaDB's id for the statement that was prepared last.
    private static final int LAST_PREPARED = -1;

    private enum Awaited {
        GREETING,
        RESPONSE,
        DEFINITIONS,
        ROWS
    }

    private record Pending(int command, MySqlStatement statement) {}

    private final Consumer<Decoded> out;
    private final Transactions transactions;
    private final Map<Integer, MySqlStatement> statements = new HashMap<>();
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final SqlResult result = new SqlResult();
    private final MySqlStatement unknown = new MySqlStatement("EXECUTE");
    private Awaited awaited = Awaited.GREETING;
    private long capabilities;
    private boolean hasLoggedIn;

    /// Packets that define parameters and columns, with their EOF packets.
    private int definitionsLeft;

    private int parameterDefinitionsLeft;

    MySql(Consumer<Decoded> out, DecoderMemory memory) {
        this.out = out;
        transactions = memory.newSession();
    }

    @Override
    public String name() {
        return "mysql";
    }

    @Override
    public boolean readClient(Input input) {
        Protocol.require(awaited != Awaited.GREETING, "a greeting");
        ByteBuffer packet = next(input);
        if (packet == null) {
            return false;
        }
        if (!hasLoggedIn) {
            hasLoggedIn = true;
            capabilities &=
                    Integer.toUnsignedLong(packet.getInt(4)) | ((long) packet.getInt(32) << 32);
            if (has(CLIENT_SSL)) {
                out.accept(new Decoded.Encrypted(name()));
            }
            Protocol.require(
                    !has(CLIENT_SSL | CLIENT_COMPRESS | CLIENT_ZSTD_COMPRESSION), "plain packets");
            setUp(COM_CONNECT, Request.CONNECT, unknown);
        } else if (packet.get(3) == 0) {
            command(packet.get() & 0xff, packet);
        }
        return true;
    }

    private static @Nullable ByteBuffer next(Input input) {
        if (input.available() < 4) {
            return null;
        }
        int length = input.peek().order(ByteOrder.LITTLE_ENDIAN).getInt() & MAX_PAYLOAD;
        Protocol.require(length < MAX_PAYLOAD, "a payload in one packet");
        ByteBuffer packet = input.take(4 + length);
        return packet == null ? null : packet.order(ByteOrder.LITTLE_ENDIAN).position(4);
    }

    private void command(int command, ByteBuffer packet) {
        switch (command) {
            case COM_QUERY ->
                    send(
                            command,
                            MySqlStatement.ofQuery(packet, has(CLIENT_QUERY_ATTRIBUTES)),
                            List.of());
            case COM_STMT_PREPARE -> {
                MySqlStatement statement = MySqlStatement.ofQuery(packet, false);
                statements.put(LAST_PREPARED, statement);
                setUp(command, "prepare", statement);
            }
            case COM_STMT_EXECUTE -> {
                MySqlStatement statement = statement(packet);
                send(
                        command,
                        statement,
                        statement.readExecute(packet, has(CLIENT_QUERY_ATTRIBUTES)));
            }
            case COM_STMT_BULK_EXECUTE, COM_STMT_FETCH ->
                    send(command, statement(packet), List.of());
            case COM_STMT_SEND_LONG_DATA -> statement(packet).readLongData(packet);
            case COM_STMT_CLOSE -> statements.remove(packet.getInt());
            case COM_CHANGE_USER -> setUp(COM_CONNECT, Request.CONNECT, unknown);
            case COM_PING -> setUp(command, "ping", unknown);
            case COM_INIT_DB, COM_SET_OPTION -> setUp(command, "set", unknown);
            case COM_STMT_RESET, COM_RESET_CONNECTION -> setUp(command, "reset", unknown);
            default -> Protocol.require(command == COM_QUIT, "a known command");
        }
    }

    private MySqlStatement statement(ByteBuffer packet) {
        return statements.getOrDefault(packet.getInt(), unknown);
    }

    private void send(int command, MySqlStatement statement, List<@Nullable String> parameters) {
        pending.add(new Pending(command, statement));
        out.accept(statement.sql.request(parameters, transactions));
    }

    private void setUp(int command, String name, MySqlStatement statement) {
        pending.add(new Pending(command, statement));
        out.accept(Request.setup(name));
    }

    @Override
    public boolean readServer(Input input) {
        if (awaited == Awaited.GREETING && input.available() >= 5) {
            Protocol.require(
                    input.peek().getInt(1) == 10, "a short first packet of protocol version 10");
        }
        ByteBuffer packet = next(input);
        if (packet != null && awaited == Awaited.GREETING) {
            greeting(packet);
        } else if (packet != null && !pending.isEmpty()) {
            response(pending.element(), packet.get(4) & 0xff, packet);
        }
        return packet != null;
    }

    private void greeting(ByteBuffer packet) {
        Protocol.require(Input.string(packet).contains("."), "a server version");
        int at = packet.position();
        capabilities =
                packet.getChar(at + 13)
                        | ((long) packet.getChar(at + 18) << 16)
                        | ((long) packet.getInt(at + 27) << 32);
        awaited = Awaited.RESPONSE;
    }

    private void response(Pending request, int header, ByteBuffer packet) {
        if (header == ERR) {
            int code = packet.position(5).getChar();
            if (code != PROGRESS_REPORT) {
                result.fail("ERROR " + code + ": " + Texts.of(packet).replaceFirst("^#.{5}", ""));
                finish();
            }
        } else if (request.command == COM_CONNECT) {
            if (header == OK) {
                finish();
            }
        } else if (awaited == Awaited.DEFINITIONS) {
            definition(request, header, packet);
        } else if (header == EOF) {
            // The status is at the same offset in an EOF packet and in the OK packet that replaces
            // it.
            endStatement("no rows", packet.getChar(7));
        } else if (awaited == Awaited.ROWS || request.command == COM_STMT_FETCH) {
            if (result.countRow()) {
                result.addRow(
                        request.statement.columns,
                        request.statement.readRow(packet, request.command != COM_QUERY));
            }
        } else if (request.command == COM_STMT_PREPARE) {
            statements.put(packet.getInt(5), request.statement);
            parameterDefinitionsLeft = withEof(packet.getChar(11));
            awaitDefinitions(request, parameterDefinitionsLeft + withEof(packet.getChar(9)));
        } else if (header == OK) {
            ok(packet.position(5));
        } else if (header != LOCAL_INFILE) {
            columnCount(request, packet);
        }
    }

    private void ok(ByteBuffer packet) {
        long affected = MySqlStatement.lengthEncoded(packet);
        long insertId = MySqlStatement.lengthEncoded(packet);
        endStatement(
                "OK, " + affected + " affected" + (insertId == 0 ? "" : ", id=" + insertId),
                packet.getChar());
    }

    private void columnCount(Pending request, ByteBuffer packet) {
        int columns = (int) MySqlStatement.lengthEncoded(packet);
        boolean isCached = has(MARIADB_CLIENT_CACHE_METADATA) && packet.get() == 0;
        if (!isCached) {
            request.statement.forgetColumns();
        }
        awaitDefinitions(request, withEof(columns) - (isCached ? columns : 0));
    }

    private void definition(Pending request, int header, ByteBuffer packet) {
        if (parameterDefinitionsLeft > 0) {
            parameterDefinitionsLeft--;
        } else if (header != EOF) {
            request.statement.readColumn(packet);
        } else if ((packet.getChar(7) & SERVER_STATUS_CURSOR_EXISTS) != 0) {
            finish();
            return;
        }
        awaitDefinitions(request, definitionsLeft - 1);
    }

    private void awaitDefinitions(Pending request, int count) {
        definitionsLeft = count;
        awaited = count > 0 ? Awaited.DEFINITIONS : Awaited.ROWS;
        if (count == 0 && request.command == COM_STMT_PREPARE) {
            finish();
        }
    }

    private int withEof(int definitions) {
        return definitions == 0 || has(CLIENT_DEPRECATE_EOF) ? definitions : definitions + 1;
    }

    private void endStatement(String text, int status) {
        result.endStatement((status & SERVER_STATUS_CURSOR_EXISTS) == 0 ? text : "OK");
        awaited = Awaited.RESPONSE;
        if ((status & SERVER_MORE_RESULTS_EXISTS) == 0) {
            finish();
        }
        if (pending.isEmpty()) {
            transactions.setAutocommit((status & SERVER_STATUS_AUTOCOMMIT) != 0);
            transactions.correct((status & SERVER_STATUS_IN_TRANS) != 0);
        }
    }

    private void finish() {
        pending.remove();
        awaited = Awaited.RESPONSE;
        out.accept(result.take());
    }

    private boolean has(long anyCapability) {
        return (capabilities & anyCapability) != 0;
    }
}
