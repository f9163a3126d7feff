package dev.ordeal.systems.embedded;

import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.SelfContained;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The replicated map of jgroups-raft. Each node is a small program of ours with the library.
public final class JgroupsRaft extends JavaSystem
        implements Leadership, SelfContained, RunPreferences {
    public JgroupsRaft() {
        super("jgroups-raft", List.of("1.0.13", "1.1.4", "1.0.11", "1.0.10"));
        mode("dirty-reads", "a member answers reads from its own state, as its documentation says");
        claims = claims.without("cas");
    }

    /// Reads are always dirty in the oldest version.
    @Override
    public Map<String, String> modes() {
        return version.equals("1.0.10") ? Map.of() : super.modes();
    }

    @Override
    public Launch launch(Placement node) {
        Address own = node.listen(PEER);
        String hosts = node.peers(PEER, "%2$s", ",").replaceAll(":(\\d+)(?=,|$)", "[$1]");
        String members = node.peers(PEER, "%s", ",");
        String stack =
                """
                <config xmlns="urn:org:jgroups">
                  <TCP bind_addr="%s" bind_port="%s" port_range="0" sock_conn_timeout="500" diag.enabled="false"/>
                  <TCPPING initial_hosts="%s" port_range="0"/>
                  <MERGE3 min_interval="1000" max_interval="3000"/>
                  <FD_ALL3 timeout="2500" interval="500"/>
                  <VERIFY_SUSPECT timeout="500"/>
                  <pbcast.NAKACK2 use_mcast_xmit="false"/>
                  <UNICAST3/>
                  <pbcast.STABLE desired_avg_gossip="5000"/>
                  <raft.NO_DUPES/>
                  <pbcast.GMS join_timeout="1500"/>
                  <UFC/>
                  <MFC/>
                  <FRAG4/>
                  <raft.ELECTION/>
                  <raft.RAFT members="%s" raft_id="%s" log_dir="%s"/>
                  <raft.REDIRECT/>
                </config>
                """
                        .formatted(own.host(), own.port(), hosts, members, node.id(), node.data());
        return program(node, List.of("jgroupsraft/Node.java"), node.id().name(), stack, mode);
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }

    /// A member deserializes Java objects from whoever connects.
    @Override
    public Set<String> unprotectedPorts() {
        return Set.of(PEER);
    }
}
