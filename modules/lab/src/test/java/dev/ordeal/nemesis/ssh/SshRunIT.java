package dev.ordeal.nemesis.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whole runs on [ThreeHosts], as a user starts them. Meanwhile another service on the same hosts must answer every request.
@Tag("nightly")
final class SshRunIT {
    private static final String ON_HOSTS = " --cluster ssh --hosts " + ThreeHosts.ALL;
    private static final String FOUR_FAULTS =
            " --faults partition,kill,pause,clock --time 20s --rate 30 --seed 1";

    @TempDir Path folder;
    private ThreeHosts hosts;
    private Path project;

    @BeforeEach
    void startHosts() throws IOException {
        hosts = new ThreeHosts(folder.resolve("hosts"));
        hosts.startAskingServices();
        project = Files.createDirectory(folder.resolve("project"));
    }

    @AfterEach
    void requireCleanHosts() throws IOException {
        try {
            hosts.awaitUntouched();
            hosts.requireThatServicesAlwaysAnswered();
        } finally {
            hosts.close();
        }
    }

    private Process start(String arguments) throws IOException {
        return NewJvm.start(
                project, Map.of("ORDEAL_SSH", hosts.sshCommand()), List.of(arguments.split(" ")));
    }

    private String ordeal(String arguments) throws IOException, InterruptedException {
        return NewJvm.outputOf(start(arguments));
    }

    @Test
    void etcdIsValidOnHostsThatLackIt() throws Exception {
        String hideEtcd =
                "for host in a b c; do on $host sh -c 'etcd=$(command -v etcd); %s' || exit; done";
        var unused =
                hosts.run(
                        hideEtcd.formatted("mount --bind /dev/null $etcd; echo $etcd > /run/etcd"));
        try {
            assertThat(ordeal("run register --system etcd --nodes 3" + ON_HOSTS + FOUR_FAULTS))
                    .contains("VALID: every check holds")
                    .doesNotContain("image")
                    .endsWith("exit code 0");
        } finally {
            unused = hosts.run(hideEtcd.formatted("umount $(cat /run/etcd)"));
        }
    }

    @Test
    @Tag("docker")
    void theRaftExampleIsValidAndItsEarlyAcknowledgementIsFound() throws Exception {
        assertThat(ordeal("init --example raft")).endsWith("exit code 0");
        project = project.resolve("raft");
        assertThat(ordeal("run register --system ordeal.yaml" + ON_HOSTS + FOUR_FAULTS))
                .contains("VALID: every check holds")
                .endsWith("exit code 0");

        Files.writeString(
                project.resolve("early.yaml"),
                Files.readString(project.resolve("ordeal.yaml"))
                        .replace("-data,", "-early-ack, -data,"));
        assertThat(
                        ordeal(
                                "run register --system early.yaml --faults partition:leader --time 10s --rate 30 --seed 1"
                                        + ON_HOSTS))
                .contains("VIOLATED: ", "plan.json --hosts a,b,c")
                .endsWith("exit code 1");
    }

    /// Copies the example whose server is a source file of Java, with further keys in its description.
    private void describeJavaStore(String keys) throws IOException {
        Path example = Path.of("../../examples/java-store");
        Files.copy(example.resolve("Store.java"), project.resolve("Store.java"));
        Files.writeString(
                project.resolve("ordeal.yaml"),
                Files.readString(example.resolve("ordeal.yaml")) + keys);
    }

    @Test
    void aFindingNamesNoHostAndIsReplayedAndRetestedOnOthers() throws Exception {
        Files.writeString(
                project.resolve("install.sh"), "echo 'rm \"$1\"/*' > forget.sh; test ! -e .env");
        Files.writeString(project.resolve(".env"), "TOKEN=1");
        describeJavaStore(
                """
                ssh: {install: [sh, install.sh]}
                faults:
                  forget: {at: one, do: [kill, [sh, forget.sh, "{data}"]], undo: [start]}
                """);
        assertThat(
                        ordeal(
                                "run register --system ordeal.yaml --faults forget --time 8s --rate 20 --seed 1 --cluster ssh --hosts tester@b"))
                .contains("VIOLATED: ")
                .endsWith("exit code 1");
        assertThat(ordeal("keep results/latest kept.json")).endsWith("exit code 0");
        for (String file : List.of("results/latest/plan.json", "kept.json")) {
            assertThat(project.resolve(file))
                    .content()
                    .contains("\"ssh\"")
                    .doesNotContain("tester", "192.168", "ordeal-host");
        }

        assertThat(ordeal("retest kept.json")).contains("add --hosts").endsWith("exit code 254");
        assertThat(ordeal("retest kept.json --hosts c"))
                .contains("still there")
                .endsWith("exit code 1");
        assertThat(ordeal("replay results/latest --hosts a")).contains("n1 on a", "VIOLATED: ");
    }

    @Test
    void aNightUsesTheHostsOfItsSuite() throws Exception {
        describeJavaStore("");
        Files.writeString(
                project.resolve("suite.yaml"),
                "campaigns: {staging: {run: register, system: ordeal.yaml, cluster: ssh, hosts: [c, b], time: 3s, rate: 20, runs: 1}}");
        assertThat(ordeal("nightly suite.yaml --date 2027-01-09"))
                .contains("no violation in 1 run")
                .endsWith("exit code 0");
    }

    @Test
    void theDoctorSaysWhatAHostLacks() throws Exception {
        assertThat(ordeal("doctor --hosts a,b,c"))
                .contains("Ordeal can run nodes on these hosts")
                .endsWith("exit code 0");
        assertThat(ordeal("doctor --hosts b,impostor"))
                .contains("Host key verification failed")
                .endsWith("exit code 255");
    }

    /// Starts a run of etcd, and returns it when a partition is in force.
    private Process startPartitionedRun() throws IOException {
        Process run =
                start(
                        "run register --system etcd --nodes 3 --faults partition:one --pace 100s,1s --time 5m --rate 10 --seed 1"
                                + ON_HOSTS);
        assertThat(
                        ThreeHosts.await(
                                Duration.ofMinutes(2),
                                () -> readHistory().contains("0 packets arrived")))
                .isTrue();
        return run;
    }

    private String readHistory() {
        try {
            return Files.readString(project.resolve("results/latest/history.jsonl"));
        } catch (IOException notYet) {
            return "";
        }
    }

    @Test
    void theHostsCleanUpAfterOrdealIsKilledInAPartition() throws Exception {
        Process run = startPartitionedRun();
        assertThat(hosts.run("ps -e -o args")).contains("etcd --name=n2");
        run.destroyForcibly();
        hosts.awaitUntouched();
    }

    @Test
    void aLostConnectionMakesTheRunUndecided() throws Exception {
        Process run = startPartitionedRun();
        var _ = hosts.run("ip route add blackhole 192.168.77.2");
        assertThat(
                        ThreeHosts.await(
                                Duration.ofSeconds(30),
                                () -> hosts.runOn("b", "ls /var/tmp").isEmpty()))
                .isTrue();

        assertThat(NewJvm.outputOf(run))
                .contains("UNDECIDED: the SSH connection to b was lost")
                .endsWith("exit code 2");
        assertThat(readHistory()).contains("\"kind\":\"host-lost\"");
    }
}
