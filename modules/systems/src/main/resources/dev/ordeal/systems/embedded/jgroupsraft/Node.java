import java.io.ByteArrayInputStream;
import java.util.List;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/// One member of jgroups-raft with a replicated map.
public final class Node {
    public static void main(String[] args) throws Exception {
        // A simulation has no native libraries, and the usual log is in one.
        String stack = Boolean.getBoolean("ordeal.simulated")
                ? args[3].replace("<raft.RAFT ", "<raft.RAFT log_class=\"org.jgroups.protocols.raft.FileBasedLog\" ")
                : args[3];
        ReplicatedStateMachine<String, String> joined = null;
        while (joined == null) {
            try {
                joined = join(stack, args[2], args[4].equals("dirty-reads"));
            } catch (SecurityException e) {
                // The others have not noticed yet that its former process is gone.
                Thread.sleep(500);
            }
        }
        var map = joined;
        RAFT raft = map.channel().getProtocolStack().findProtocol(RAFT.class);
        LinePort.serve(args[0], Integer.parseInt(args[1]), (f, words) ->
            switch (f) {
                case "read" -> map.get(words[0]);
                case "write" -> {
                    map.put(words[0], words[1]);
                    yield LinePort.DONE;
                }
                case "status" -> List.of(raft.isLeader(), raft.currentTerm(), raft.commitIndex());
                default -> throw new LinePort.Failed("no " + f);
            });
    }

    private static ReplicatedStateMachine<String, String> join(String stack, String name, boolean dirtyReads)
            throws Exception {
        var channel = new JChannel(new ByteArrayInputStream(stack.getBytes()));
        try {
            channel.name(name);
            RAFT raft = channel.getProtocolStack().findProtocol(RAFT.class);
            raft.logUseFsync(true); // By default the log is synced late.
            var map = new ReplicatedStateMachine<String, String>(channel).timeout(1_000).raftId(name);
            if (dirtyReads) {
                // Version 1.0.10 has no such method: it always reads so.
                map.getClass().getMethod("allowDirtyReads", boolean.class).invoke(map, true);
            }
            channel.connect("ordeal");
            return map;
        } catch (Exception e) {
            channel.close();
            throw e;
        }
    }
}
