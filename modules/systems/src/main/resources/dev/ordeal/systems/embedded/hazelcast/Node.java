import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;

/// One member of Hazelcast. `Structures`, in the file that follows this one, are those that stay available, or those that stay consistent.
public final class Node {
    /// @param args where to answer; where to listen for members; all members; whether it is the first start; what to do if an outcome is
    /// unknown
    public static void main(String[] args) throws Exception {
        String[] members = args[4].split(",");
        Config config = new Config();
        config.setProperty("hazelcast.logging.type", "jdk");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.setProperty("hazelcast.partition.count", "31");
        config.setProperty("hazelcast.operation.call.timeout.millis", "5000");
        config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
        // Partitions of a few seconds are noticed too. The two sides stay apart until they merge, some seconds after it is healed.
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "2");
        config.setProperty("hazelcast.merge.first.run.delay.seconds", "5");
        config.setProperty("hazelcast.merge.next.run.delay.seconds", "3");
        var network = config.getNetworkConfig();
        network.setPort(Integer.parseInt(args[3])).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface(args[2]);
        network.getJoin().getMulticastConfig().setEnabled(false);
        var join = network.getJoin().getTcpIpConfig().setEnabled(true);
        for (String member : members) {
            join.addMember(member);
        }
        Structures.configure(config, members.length, args[6].equals("repeat"));
        var member = Hazelcast.newHazelcastInstance(config);
        // Members that have not met yet are clusters of their own. One that comes back may find nobody.
        while (args[5].equals("first") && member.getCluster().getMembers().size() < members.length) {
            Thread.sleep(100);
        }
        LinePort.serve(args[0], Integer.parseInt(args[1]), new Structures(member));
    }
}
