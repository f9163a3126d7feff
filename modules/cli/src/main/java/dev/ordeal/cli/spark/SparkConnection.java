package dev.ordeal.cli.spark;

import dev.ordeal.cli.terminal.MasterConnection;
import dev.ordeal.workloads.campaign.Campaign;
import java.io.PrintWriter;
import java.util.List;
import java.util.ServiceLoader;

/// Makes `--master` mean a cluster of Apache Spark.
public final class SparkConnection implements MasterConnection {
    /// [SparkDriver] and `spark-submit` set the property for the JVMs that they start.
    @Override
    public boolean isOpen() {
        return System.getProperty("spark.master") != null;
    }

    @Override
    public int runConnected(String master, List<String> arguments, PrintWriter err)
            throws InterruptedException {
        SparkDriver.missing().ifPresent(files -> err.println("downloading Spark: " + files));
        return SparkDriver.run(master, arguments);
    }

    @Override
    public Campaign cores() {
        return ServiceLoader.load(Campaign.class).findFirst().orElseThrow();
    }

    @Override
    public Campaign machines() {
        System.setProperty("spark.excludeOnFailure.enabled", "true");
        return cores();
    }
}
