package dev.ordeal.nemesis.netns;

import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.cluster.ClusterContract;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.process.ProcessClocks;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

final class NetnsClusterIT extends ClusterContract {
    @Override
    protected LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        return NetnsCluster.create(spec, scheduler);
    }

    @Override
    protected Set<Impairment> troubles() {
        return EnumSet.complementOf(EnumSet.of(Impairment.DUPLICATE, Impairment.RESET));
    }

    @Override
    protected boolean clocks() {
        return ProcessClocks.whyNot().isEmpty() || FakeTime.library().isPresent();
    }

    @Override
    protected boolean carriesWithoutAcknowledgement() {
        return false;
    }

    @Override
    protected OrdealRaft system() {
        return OrdealRaft.correct();
    }

    @Override
    protected List<String> remains(Path directory) {
        // Every process of a cluster, the network's too, is told its folder on its command line; so
        // is the tool itself.
        return commandLines().values().stream()
                .filter(command -> (command + " ").matches(".*" + directory + "[/ ].*"))
                .filter(command -> !command.contains(Tool.class.getName()))
                .toList();
    }

    @Override
    protected Class<?> tool() {
        return Tool.class;
    }

    static final class Tool {
        private Tool() {}

        public static void main(String[] args) {
            holdACluster(new NetnsClusterIT(), Path.of(args[0]));
        }
    }
}
