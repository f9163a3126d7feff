package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.Map;

/// Makes a [RunSpec] for a test, which names what it cares about. The rest is that of a small run without faults.
public final class TestSpec {
    private final String system;
    private final ClusterKind cluster;
    private Workload workload = new Register();
    private String faults = "none";
    private Duration time = Duration.ofSeconds(1);
    private long seed = 1;
    private int nodes = 3;
    private int clients = 6;
    private double rate = 50;
    private int keys = 3;
    private Map<String, String> options = Map.of();

    public TestSpec(String system, ClusterKind cluster) {
        this.system = system;
        this.cluster = cluster;
    }

    public TestSpec workload(Workload workload) {
        this.workload = workload;
        return this;
    }

    public TestSpec faults(String faults) {
        this.faults = faults;
        return this;
    }

    public TestSpec time(Duration time) {
        this.time = time;
        return this;
    }

    public TestSpec seed(long seed) {
        this.seed = seed;
        return this;
    }

    public TestSpec nodes(int nodes) {
        this.nodes = nodes;
        return this;
    }

    public TestSpec clients(int clients) {
        this.clients = clients;
        return this;
    }

    public TestSpec rate(double rate) {
        this.rate = rate;
        return this;
    }

    public TestSpec keys(int keys) {
        this.keys = keys;
        return this;
    }

    public TestSpec options(Map<String, String> options) {
        this.options = options;
        return this;
    }

    public RunSpec spec() {
        Duration timeout = Duration.ofSeconds(RunDefaults.TIMEOUT_SECONDS);
        return new RunSpec(
                new SystemSpec(system, cluster, nodes).withOptions(options),
                new LoadSpec(workload, time, clients, rate, keys, timeout),
                Faults.parse(faults),
                seed);
    }
}
