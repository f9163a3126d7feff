import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// One member of SOFAJRaft with a replicated map. Every member reads, and only the leader takes writes.
public final class Node {
    /// A write has two lines, a compare-and-set three: the key, what is expected (nothing: absent), the new text.
    private static final class Registers extends StateMachineAdapter {
        private final Map<String, String> texts = new ConcurrentHashMap<>();
        private volatile long applied;
        private volatile long term;

        @Override
        public void onLeaderStart(long newTerm) {
            term = newTerm;
        }

        @Override
        public void onApply(Iterator entries) {
            for (; entries.hasNext(); entries.next()) {
                String[] words = StandardCharsets.UTF_8.decode(entries.getData().duplicate()).toString().split("\n", -1);
                boolean holds = words.length == 2 || words[1].equals(texts.getOrDefault(words[0], ""));
                if (holds) {
                    texts.put(words[0], words[words.length - 1]);
                }
                applied = entries.getIndex();
                if (entries.done() instanceof Answer answer) {
                    answer.holds = holds;
                    answer.run(Status.OK());
                }
            }
        }
    }

    /// To a write that was asked for here.
    private static final class Answer extends CompletableFuture<Status> implements Closure {
        private volatile boolean holds;

        @Override
        public void run(Status status) {
            complete(status);
        }
    }

    /// @param args where to answer; this member; all members; the folder for data; how to read; the host and port for peers
    public static void main(String[] args) throws Exception {
        var registers = new Registers();
        var options = new NodeOptions();
        options.setInitialConf(new Configuration());
        options.getInitialConf().parse(args[3]);
        options.setElectionTimeoutMs(1_000);
        options.setFsm(registers);
        options.setLogUri(args[4] + "/log");
        options.setRaftMetaUri(args[4] + "/meta");
        if (Boolean.getBoolean("ordeal.simulated")) {
            options.setServiceFactory(new DefaultJRaftServiceFactory() {
                @Override
                public LogStorage createLogStorage(String uri, RaftOptions unused) {
                    return new JavaLog(uri);
                }
            });
        }
        // The library's own server listens on all interfaces.
        var server = new BoltRpcServer(new RpcServer(args[6], Integer.parseInt(args[7]), true));
        RaftRpcServerFactory.addRaftRequestProcessors(server);
        var node = new RaftGroupService("ordeal", PeerId.parsePeer(args[2]), options, server).start();
        LinePort.serve(args[0], Integer.parseInt(args[1]), (f, words) -> {
            switch (f) {
                case "read":
                    var caughtUp = new CompletableFuture<Status>();
                    if (args[5].equals("local-reads")) {
                        caughtUp.complete(Status.OK());
                    } else {
                        node.readIndex(new byte[0], new ReadIndexClosure() {
                            @Override
                            public void run(Status status, long index, byte[] context) {
                                caughtUp.complete(status);
                            }
                        });
                    }
                    expectOk(caughtUp.get());
                    return registers.texts.get(words[0]);
                case "write", "cas":
                    String request = String.join("\n", words).replace("\nnull\n", "\n\n");
                    var answer = new Answer();
                    node.apply(new Task(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)), answer));
                    expectOk(answer.get());
                    if (!answer.holds) {
                        throw new LinePort.Refused();
                    }
                    return LinePort.DONE;
                case "status":
                    return List.of(node.isLeader(), registers.term, registers.applied);
                default:
                    throw new LinePort.Failed("no " + f);
            }
        });
    }

    private static void expectOk(Status status) {
        if (!status.isOk()) {
            throw new IllegalStateException(status.toString());
        }
    }
}
