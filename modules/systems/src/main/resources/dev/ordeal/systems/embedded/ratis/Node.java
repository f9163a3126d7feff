import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.*;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.*;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/// One server of Ratis with a replicated map. What clients ask here, a client of Ratis asks: its servers know a request that it repeats.
public final class Node {
    /// A write has two lines, a compare-and-set three: the key, what is expected (nothing: absent), the new text.
    private static final class Registers extends BaseStateMachine {
        private final Map<String, String> texts = new ConcurrentHashMap<>();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            var entry = transaction.getLogEntry();
            String[] words = entry.getStateMachineLogEntry().getLogData().toStringUtf8().split("\n", -1);
            boolean holds = words.length == 2 || words[1].equals(texts.getOrDefault(words[0], ""));
            if (holds) {
                texts.put(words[0], words[words.length - 1]);
            }
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.valueOf(holds ? "done" : "refused"));
        }

        @Override
        public CompletableFuture<Message> query(Message key) {
            return CompletableFuture.completedFuture(
                    Message.valueOf(texts.getOrDefault(key.getContent().toStringUtf8(), "")));
        }

        @Override
        public CompletableFuture<Message> queryStale(Message key, long index) {
            return query(key);
        }
    }

    /// @param args where to answer; this server, its host and port; all servers; the folder for data; how to read
    public static void main(String[] args) throws Exception {
        RaftPeerId self = RaftPeerId.valueOf(args[2]);
        List<RaftPeer> servers = java.util.Arrays.stream(args[5].split(",")).map(server -> server.split("="))
                .map(server -> RaftPeer.newBuilder().setId(server[0]).setAddress(server[1]).build()).toList();
        var group = RaftGroup.valueOf(RaftGroupId.valueOf(new java.util.UUID(0, 1)), servers);
        var properties = new RaftProperties();
        GrpcConfigKeys.Server.setHost(properties, args[3]);
        GrpcConfigKeys.Server.setPort(properties, Integer.parseInt(args[4]));
        RaftServerConfigKeys.setStorageDir(properties, List.of(new java.io.File(args[6])));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(500));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(1_000));
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        boolean stale = args[7].equals("stale-reads");
        var server = RaftServer.newBuilder().setServerId(self).setGroup(group).setProperties(properties)
                .setStateMachine(new Registers()).setOption(RaftStorage.StartupOption.RECOVER).build();
        server.start();
        var client = RaftClient.newBuilder().setProperties(properties).setRaftGroup(group)
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(20, millis(50))).build();
        LinePort.serve(args[0], Integer.parseInt(args[1]), (f, words) -> {
            switch (f) {
                case "read":
                    var key = Message.valueOf(words[0]);
                    String text = content(stale ? client.io().sendStaleRead(key, 0, self) : client.io().sendReadOnly(key, self));
                    return text.isEmpty() ? null : text;
                case "write", "cas":
                    String request = String.join("\n", words).replace("\nnull\n", "\n\n");
                    if (content(client.io().send(Message.valueOf(request))).equals("refused")) {
                        throw new LinePort.Refused();
                    }
                    return LinePort.DONE;
                case "status":
                    var info = server.getDivision(group.getGroupId()).getInfo();
                    return List.of(info.isLeader(), info.getCurrentTerm(), info.getLastAppliedIndex());
                default:
                    throw new LinePort.Failed("no " + f);
            }
        });
    }

    private static TimeDuration millis(int millis) {
        return TimeDuration.valueOf(millis, java.util.concurrent.TimeUnit.MILLISECONDS);
    }

    private static String content(RaftClientReply reply) throws Exception {
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
        return reply.getMessage().getContent().toStringUtf8();
    }
}
