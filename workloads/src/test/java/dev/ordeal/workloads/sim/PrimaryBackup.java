package dev.ordeal.workloads.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.simulated.Setting;
import dev.ordeal.nemesis.simulated.SimulatedClient;
import dev.ordeal.nemesis.simulated.SimulatedDisk;
import dev.ordeal.nemesis.simulated.SimulatedNode;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// A second system for the simulator: registers on a primary (n1) with one backup (n2). There is no fail-over. Other nodes
/// forward requests to the primary. It acknowledges a change when the change is on both disks.
///
/// Bugs can be planted. `early-ack`: the primary acknowledges changes before they are on a disk. `backup-reads`: the backup
/// answers reads.
public final class PrimaryBackup implements SimulatedSystem, Deployment, SimulatedClient {
    static final String EARLY_ACK = "early-ack";
    static final String BACKUP_READS = "backup-reads";

    /// For a few reads the primary hides the first value of `k1`. Other reads see it before and afterwards, so it cannot be lost.
    private static final String BRIEFLY_EMPTY = "briefly-empty";

    private static final int EMPTY_READS = 10;

    /// Limits that can be planted like bugs: the client ignores the key, or changes of other keys do nothing.
    public static final String ONE_KEY = "one-key";

    public static final String THREE_KEYS = "three-keys";

    private static final NodeId PRIMARY = new NodeId("n1");

    private String bug = "";

    @Override
    public String name() {
        return "primary-backup";
    }

    @Override
    public List<String> bugs() {
        return List.of(EARLY_ACK, BACKUP_READS, BRIEFLY_EMPTY);
    }

    @Override
    public Tuning tuning() {
        return new Tuning.None();
    }

    @Override
    public Deployment deploy(Setting setting, Tuning tuning, Optional<String> wanted) {
        PrimaryBackup deployed = new PrimaryBackup();
        deployed.bug = wanted.orElse("");
        return deployed;
    }

    @Override
    public SimulatedNode start(Host host) throws IOException {
        return new Node(host, bug);
    }

    @Override
    public SimulatedClient client(long process) {
        return this;
    }

    @Override
    public Object request(Operation operation) {
        boolean isFresh = !List.of("k1", "k2", "k3").contains(operation.requiredKey());
        return switch (bug) {
            case ONE_KEY -> new Operation(operation.f(), "k1", operation.argument());
            case THREE_KEYS -> isFresh ? Operation.read("nothing") : operation;
            default -> operation;
        };
    }

    @Override
    public Completion completion(Object request, Object response) {
        return (Completion) response;
    }

    @Override
    public Completion none(NoResponse why, NodeId node) {
        return why == NoResponse.DOWN
                ? new Completion.Failed(node + " is down")
                : new Completion.Unknown("no answer from " + node);
    }

    /// The changes from this index on, for the backup.
    private record Changes(int from, List<Operation> changes) {}

    private static final class Node implements SimulatedNode {
        private static final String FILE = "log";

        private final Host host;
        private final String bug;
        private final boolean primary;
        private final List<Host.Peer> peers;
        private final SimulatedDisk.File file;
        private final List<Operation> log = new ArrayList<>();
        private final int recovered;
        private final Map<String, String> values = new TreeMap<>();
        private final Map<Integer, Consumer<Object>> waiting = new TreeMap<>();
        private final List<Consumer<Object>> unsaid = new ArrayList<>();
        private long length;
        private int durable;
        private int onBackup;
        private int applied;
        private int lateReads;

        Node(Host host, String bug) throws IOException {
            this.host = host;
            this.bug = bug;
            this.primary = host.id().equals(PRIMARY);
            this.peers = host.peers();
            if (!host.disk().has(FILE)) {
                host.disk().create(FILE);
                host.disk().sync();
            }
            this.file = host.disk().open(FILE);
            recover(new String(host.disk().read(FILE), UTF_8));
            file.truncate(length); // a power loss may leave half of what was never synced
            file.sync();
            this.recovered = log.size();
            this.durable = recovered;
            advance();
        }

        private void recover(String text) {
            for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', (int) length)) {
                String[] words = text.substring((int) length, end).split(" ", -1);
                if (words.length != 5 || !sum(words).equals(words[0])) {
                    return;
                }
                log.add(operation(words));
                length = end + 1L;
            }
        }

        private static Operation operation(String[] words) {
            String key = URLDecoder.decode(words[1], UTF_8);
            String value = URLDecoder.decode(words[4], UTF_8);
            String expected = URLDecoder.decode(words[3].substring(1), UTF_8);
            return words[2].equals(Operation.CAS)
                    ? Operation.cas(key, words[3].startsWith("=") ? expected : null, value)
                    : Operation.write(key, value);
        }

        private static String line(Operation change) {
            boolean cas = change.f().equals(Operation.CAS);
            String expected = cas ? change.expected() : null;
            String line =
                    " %s %s %s %s"
                            .formatted(
                                    URLEncoder.encode(change.requiredKey(), UTF_8),
                                    change.f(),
                                    expected == null
                                            ? "-"
                                            : "=" + URLEncoder.encode(expected, UTF_8),
                                    URLEncoder.encode(
                                            cas ? change.replacement() : change.text(), UTF_8));
            return Integer.toHexString(line.hashCode()) + line;
        }

        private static String sum(String[] words) {
            String line = " " + String.join(" ", List.of(words).subList(1, words.length));
            return Integer.toHexString(line.hashCode());
        }

        private void store(Operation change) throws IOException {
            byte[] bytes = (line(change) + "\n").getBytes(UTF_8);
            file.write(ByteBuffer.wrap(bytes), length);
            length += bytes.length;
            log.add(change);
        }

        @Override
        public void request(Object admitted, Consumer<Object> onResponse) throws IOException {
            Operation operation = (Operation) admitted;
            boolean isHiding =
                    primary
                            && bug.equals(BRIEFLY_EMPTY)
                            && "k1".equals(operation.key())
                            && values.containsKey("k1")
                            && lateReads < 3 * EMPTY_READS;
            if (isHiding && !operation.reads()) {
                onResponse.accept(new Completion.Failed("busy"));
            } else if (isHiding && lateReads++ / EMPTY_READS == 1) {
                onResponse.accept(Completion.saw(null));
            } else if (!primary && !(operation.reads() && bug.equals(BACKUP_READS))) {
                peers.getFirst().call(operation, 1_000_000_000, onResponse);
            } else if (!operation.reads()) {
                store(operation);
                waiting.put(log.size(), onResponse);
            } else if (applied < recovered) {
                onResponse.accept(new Completion.Failed("it may know too little yet"));
            } else {
                onResponse.accept(
                        Completion.saw(values.get(operation.requiredKey()), Completion.NO_VERSION));
            }
        }

        @Override
        public void receive(NodeId from, Object message, Consumer<Object> reply)
                throws IOException {
            Changes sent = (Changes) message;
            for (int i = log.size() - sent.from; i >= 0 && i < sent.changes.size(); i++) {
                store(sent.changes.get(i));
            }
            unsaid.add(reply);
        }

        @Override
        public void taken() {
            advance();
        }

        @Override
        public boolean awaitsSync() {
            return durable < log.size();
        }

        @Override
        public void settle() {
            if (awaitsSync()) {
                file.sync();
                durable = log.size();
                replicate();
            }
            advance();
            unsaid.forEach(reply -> reply.accept(durable));
            unsaid.clear();
        }

        @Override
        public void tick(int passed) {
            replicate();
        }

        private void replicate() {
            if (primary && !peers.isEmpty() && onBackup < durable) {
                List<Operation> missing = List.copyOf(log.subList(onBackup, durable));
                peers.getFirst()
                        .send(
                                new Changes(onBackup, missing),
                                reply -> onBackup = Math.max(onBackup, (int) reply));
            }
        }

        /// Applies and acknowledges the changes that are on both disks.
        private void advance() {
            boolean alone = !primary || peers.isEmpty();
            int safe = alone ? durable : Math.min(durable, onBackup);
            for (int end = bug.equals(EARLY_ACK) ? log.size() : safe; applied < end; ) {
                Completion completion = apply(log.get(applied++));
                Consumer<Object> client = waiting.remove(applied);
                if (client != null) {
                    client.accept(completion);
                }
            }
        }

        private Completion apply(Operation change) {
            String key = change.requiredKey();
            boolean cas = change.f().equals(Operation.CAS);
            if (cas && !Objects.equals(values.get(key), change.expected())) {
                return new Completion.Refused(Completion.NO_VERSION);
            }
            values.put(key, cas ? change.replacement() : change.text());
            return Completion.done(Completion.NO_VERSION);
        }

        @Override
        public NodeStatus status() {
            return new NodeStatus(
                    host.id(),
                    1,
                    primary ? "leader" : "follower",
                    1,
                    Optional.of(PRIMARY),
                    applied,
                    applied,
                    log.size(),
                    Integer.toHexString(values.hashCode()),
                    new TreeSet<>(),
                    new TreeSet<>(),
                    false);
        }

        @Override
        public void close() {}
    }
}
