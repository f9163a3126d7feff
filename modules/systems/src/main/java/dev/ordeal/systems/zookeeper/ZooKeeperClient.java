package dev.ordeal.systems.zookeeper;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.systems.zookeeper.Session.Fields;
import dev.ordeal.systems.zookeeper.Session.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client of one server. A register is a znode, and the elements of a set are the children of one. The version is the number of
/// the transaction.
final class ZooKeeperClient implements Client {
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int GET_CHILDREN = 8;
    private static final int SYNC = 9;

    /// The kinds of znodes: permanent, ended by its session, and with a number in its name.
    private static final int LASTING = 0;

    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;

    private static final int OK = 0;
    private static final int NO_NODE = -101;
    private static final int BAD_VERSION = -103;
    private static final int NODE_EXISTS = -110;

    /// The znode that is written before a linearizable read.
    private static final String BARRIER = "/barrier";

    private final String mode;
    private final Address server;
    private Session session;
    private long used = System.nanoTime();
    private Duration timeout = Duration.ofSeconds(2);

    /// The owner of each lock that this session holds.
    private @Nullable String held;

    ZooKeeperClient(Address server, String mode) throws IOException {
        this.server = server;
        this.session = new Session(server, timeout, ZooKeeper.SESSION);
        this.mode = mode;
    }

    @Override
    public Completion invoke(Operation operation, Duration limit) throws IOException {
        timeout = limit;
        String path = "/" + operation.requiredKey();
        return switch (operation.f()) {
            case Operation.READ -> path.startsWith("/set") ? elements(path) : read(path);
            case Operation.WRITE -> done(put(path, operation.text()));
            case Operation.CAS -> cas(path, operation.expected(), operation.replacement());
            case Operation.ADD -> done(add(path, operation.text()));
            case Operation.GENERATE -> {
                Reply created = expect(create(path + "-", "", SEQUENTIAL), OK);
                yield Completion.saw(Session.text(created.fields()), created.zxid());
            }
            case Operation.ACQUIRE -> acquire(path, operation.text());
            case Operation.RELEASE -> release(path, operation.text());
            default -> throw new UnsupportedOperationException("no " + operation.f());
        };
    }

    private Completion read(String path) throws IOException {
        catchUp();
        Reply reply = ask(GET_DATA, path, out -> out.writeBoolean(false));
        return Completion.saw(reply.error() == NO_NODE ? null : data(reply), reply.zxid());
    }

    private Completion elements(String path) throws IOException {
        catchUp();
        Reply reply = ask(GET_CHILDREN, path, out -> out.writeBoolean(false));
        if (reply.error() == NO_NODE) {
            return Completion.saw(null, reply.zxid());
        }
        List<String> children = new ArrayList<>();
        for (int left = reply.fields().readInt(); left > 0; left--) {
            children.add(Session.text(reply.fields()));
        }
        return Completion.saw(children, reply.zxid());
    }

    /// A server answers reads from its own state. A read after a write in the same session sees that write, and so every write that
    /// was acknowledged before it. `sync` is not enough, because it asks only the believed leader.
    private void catchUp() throws IOException {
        switch (mode) {
            case ZooKeeper.LOCAL_READS -> {}
            case ZooKeeper.SYNC_READS -> expect(ask(SYNC, BARRIER, out -> {}), OK);
            default -> put(BARRIER, "");
        }
    }

    /// Each step is tried only if the one before certainly had no effect.
    private Reply put(String path, String text) throws IOException {
        Reply reply = set(path, text, -1);
        if (reply.error() == NO_NODE) {
            reply = create(path, text, LASTING);
        }
        return reply.error() == NODE_EXISTS ? set(path, text, -1) : reply;
    }

    private Reply add(String path, String element) throws IOException {
        Reply reply = create(path + "/" + element, "", LASTING);
        if (reply.error() == NO_NODE) {
            expect(create(path, "", LASTING), OK, NODE_EXISTS);
            reply = create(path + "/" + element, "", LASTING);
        }
        return reply;
    }

    private Completion cas(String path, @Nullable String expected, String text) throws IOException {
        if (expected == null) {
            return conditional(create(path, text, LASTING));
        }
        catchUp();
        Reply found = ask(GET_DATA, path, out -> out.writeBoolean(false));
        if (found.error() == NO_NODE || !expected.equals(data(found))) {
            return new Completion.Refused(found.zxid());
        }
        found.fields()
                .skipNBytes(4 * Long.BYTES); // created, changed: by which transaction and when
        return conditional(set(path, text, found.fields().readInt()));
    }

    /// The lock is a znode that ends with the session; the fencing token is the transaction that created it.
    private Completion acquire(String path, String owner) throws IOException {
        Reply reply = create(path, owner, EPHEMERAL);
        if (reply.error() == NODE_EXISTS) {
            return new Completion.Refused(reply.zxid());
        }
        held = owner;
        return Completion.saw(expect(reply, OK).zxid(), reply.zxid());
    }

    /// Only the session that created the znode can know that the lock was held until now.
    private Completion release(String path, String owner) throws IOException {
        if (!owner.equals(held)) {
            return new Completion.Failed("the session that held the lock is gone");
        }
        held = null;
        return done(ask(DELETE, path, out -> out.writeInt(-1)));
    }

    private static Completion conditional(Reply reply) throws IOException {
        return reply.error() == NODE_EXISTS || reply.error() == BAD_VERSION
                ? new Completion.Refused(reply.zxid())
                : done(reply);
    }

    private static Completion done(Reply reply) throws IOException {
        return Completion.done(expect(reply, OK).zxid());
    }

    private Reply set(String path, String text, int version) throws IOException {
        Fields data =
                out -> {
                    Session.text(out, text);
                    out.writeInt(version);
                };
        return ask(SET_DATA, path, data);
    }

    private Reply create(String path, String text, int kind) throws IOException {
        Fields znode =
                out -> {
                    Session.text(out, text);
                    out.writeInt(1); // one access rule: everything for everybody
                    out.writeInt(31);
                    Session.text(out, "world");
                    Session.text(out, "anyone");
                    out.writeInt(kind);
                };
        return ask(CREATE, path, znode);
    }

    /// Sends a request in a session that the server cannot have ended for lack of requests.
    private Reply ask(int type, String path, Fields more) throws IOException {
        if (System.nanoTime() - used > ZooKeeper.SESSION.toNanos() / 2) {
            held = null;
            session.close();
            session = new Session(server, timeout, ZooKeeper.SESSION);
        }
        used = System.nanoTime();
        Fields fields =
                out -> {
                    Session.text(out, path);
                    more.write(out);
                };
        return session.ask(type, fields, timeout);
    }

    /// @throws IOException if the response is unexpected, so that the outcome of the operation is unknown
    private static Reply expect(Reply reply, Integer... errors) throws IOException {
        if (!List.of(errors).contains(reply.error())) {
            throw new IOException("ZooKeeper's error " + reply.error());
        }
        return reply;
    }

    private static String data(Reply reply) throws IOException {
        return Session.text(expect(reply, OK).fields());
    }

    @Override
    public void close() {
        session.close();
    }
}
