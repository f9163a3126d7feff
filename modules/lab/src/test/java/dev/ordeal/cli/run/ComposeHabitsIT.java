package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What real compose files rely on at the start and after exits, on an image of a static busybox. It needs no engine.
@Tag("nightly")
@Timeout(900)
final class ComposeHabitsIT extends BusyboxProject {
    private static final String NO_FAULTS = "--faults none --time 3s";

    private String run(String flags, String compose) throws Exception {
        Files.writeString(project.resolve("compose.yaml"), compose);
        Files.writeString(
                project.resolve("ordeal.yaml"),
"""
name: habits
compose: {file: compose.yaml, nodes: [web], images: [%s]}
ports: {client: 80}
operations: {page: {http: GET /, ok: [200 right]}}
"""
                        .formatted(shared.resolve("box.tar")));
        return ordeal(
                "run operations --system ordeal.yaml --cluster virtual --seed 1 --rate 5 " + flags);
    }

    @Test
    void policiesRestartServicesAtTheStartAndAfterFaults() throws Exception {
        assertThat(
                        run(
                                "--faults kill:store,kill:worker,pause:worker,kill --time 30s",
"""
services:
  store: {image: box, command: sh -c 'sleep 2; exec serve right', expose: [80], restart: always}
  migrate: {image: box, command: wget -qO- store, restart: on-failure}
  web:
    image: box
    depends_on: {migrate: {condition: service_completed_successfully}}
  worker: {image: box, command: sh -ec 'while true; do wget -qO- store; sleep 0.2; done', restart: unless-stopped}
  seed: {image: box, command: echo seeded}
"""))
                .contains("the job migrate succeeded in attempt")
                .endsWith("exit code 0");

        assertThat(recorded("verdict.json"))
                .containsPattern("worker was restarted \\d+ times")
                .contains("seed completed")
                .doesNotContain("store was restarted");
        assertThat(recorded("nodes/seed/node.log")).containsOnlyOnce("seeded");
        assertThat(recorded("history.jsonl")).doesNotContain("had completed before");
        assertThat(ordeal("replay results/latest")).contains("the replay is the same");
    }

    /// The store is killed while the migration polls it. The second migration cannot run twice, and the third panics.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true             | true              | 0 | the job migrate failed after a fault during startup, and succeeded
                    mkdir /data/lock | true              | 2 | a job failed after a fault during startup, and again without one: migrate
                    true             | echo "panic: no" | 2 | UNDECIDED: migrate, which others wait for
                    """)
    void aJobThatAFaultInterruptsDuringStartupRunsAgain(
            String preparation, String onError, int exitCode, String sentence) throws Exception {
        assertThat(
                        run(
                                NO_FAULTS,
"""
volumes: {store: {}, migrate: {}}
services:
  store: {image: box, command: sh -c '(sleep 2; touch /data/mark) & exec serve right', expose: [80], volumes: ["store:/data"]}
  migrate:
    image: box
    command: [sh, -ec, '%s; for i in $$(seq 20); do wget -qO- store || { %s; exit 1; }; sleep 0.2; done']
    volumes: ["migrate:/data"]
    depends_on: [store]
  web:
    image: box
    depends_on: {migrate: {condition: service_completed_successfully}}
"""
                                        .formatted(preparation, onError)))
                .endsWith("exit code 0");
        ObjectMapper json = new ObjectMapper();
        ObjectNode plan = (ObjectNode) json.readTree(recorded("plan.json"));
        plan.set(
                "strikes",
                json.readTree(
                        """
                        [{"id": 1, "atNanos": 0, "durationNanos": 1000000000, "fault": "kill one", "choice": 1, "course": null, "moment": null,
                          "trigger": {"event": "create mark", "node": "store", "nth": 1, "diskCalls": 0, "after": true,
                                      "delayNanos": 0, "inStart": true, "inRelay": false}}]
                        """));
        // Only a plan with a timing may have triggers.
        plan.set(
                "timing",
                json.readTree(
                        """
                        {"latencyNanos": 200000, "syncNanos": 200000, "cutsReset": false, "branches": [],
                         "startsFast": true, "sleepsWhenIdle": true, "backsOff": true}
                        """));
        Files.writeString(project.resolve("killed.json"), plan.toString());

        assertThat(ordeal("replay killed.json"))
                .contains(sentence)
                .endsWith("exit code " + exitCode);
    }

    @Test
    void aPolicyHidesNeitherCrashesNorALoop() throws Exception {
        assertThat(
                        run(
                                "--faults kill:web --time 6s",
"""
x-worker: &worker
  image: box
  restart: always
  depends_on: [web]
  entrypoint: [sh, -c, '[ -f /tmp/broken ] && exit 3; while wget -qO- web; do sleep 0.1 && [ ! -f /tmp/once ] || sleep 999; done; touch /tmp/once; eval "$$0"']
services:
  web: {image: box}
  panics: {<<: *worker, command: ['echo "panic: nil map"; exit 2']}
  asserts: {<<: *worker, command: ['echo AssertionError; exit 1']}
  crashes: {<<: *worker, command: ["sh -c 'kill -SEGV $$$$'; exit $$?"]}
  loops: {<<: *worker, command: ['touch /tmp/broken; exit 3']}
"""))
                .endsWith("exit code 1");

        assertThat(recorded("verdict.json"))
                .contains(
                        "panics ended by itself",
                        "asserts ended by itself",
                        "crashes ended by itself: exit code 139",
                        "loops ended by itself: exit code 3, it keeps exiting after healing");
    }

    @Test
    void processesAndTheNetworkAreThoseOfAContainer() throws Exception {
        assertThat(
                        run(
                                NO_FAULTS,
"""
services:
  store:
    image: box
    init: true
    networks: {default: {ipv4_address: 10.0.0.2}}
    healthcheck: {test: "ps | grep '[h]ttpd'", interval: 1s}
  tools: {image: box, command: sh, stdin_open: true, stop_grace_period: 1s}
  web:
    image: box
    hostname: front
    depends_on: {store: {condition: service_healthy}}
    stop_signal: SIGUSR1
    command: [sh, -c, 'trap "echo bye; exit 0" USR1; echo $$$$ on $$(hostname); nslookup pay.invalid; sleep 100 & wait']
    post_start: [{command: [sh, -c, 'serve $$(wget -qO- 10.0.0.2) &']}]
networks:
  default: {ipam: {config: [{subnet: 10.0.0.0/24}]}}
"""))
                .contains("did not resolve: pay.invalid (web)")
                .doesNotContain("does not honour")
                .endsWith("exit code 0");

        assertThat(recorded("nodes/web/node.log"))
                .contains("1 on front", "bye", "stopped with exit code 0");
        assertThat(recorded("nodes/tools/node.log")).contains("killed after stop_grace_period");
    }

    @Test
    void containersShareNetworkNamespacesAndStartWithoutOptionalDependencies() throws Exception {
        assertThat(
                        run(
                                "--faults partition,pause,kill:store --time 8s",
"""
name: habits
services:
  tunnel: {image: box, command: sleep 9999, ports: ["8080:80"], healthcheck: {test: "true", interval: 1s}}
  store: {image: box, network_mode: "service:tunnel", depends_on: {tunnel: {condition: service_healthy}}}
  sidecar: {image: box, network_mode: "service:store", command: sh -c 'sleep 1; wget -qO- 127.0.0.1'}
  caller:
    image: box
    extra_hosts: ["engine:host-gateway"]
    depends_on: {sidecar: {condition: service_completed_successfully}}
    command: wget -qO- engine:8080 habits-tunnel-1 tunnel.habits_default
  seed: {image: box, command: "false"}
  # Its requests give the partitions something to cut.
  sick: {image: box, command: sh -c 'while sleep 0.2; do wget -qO- store; done', healthcheck: {test: "false", interval: 1s}}
  web:
    image: box
    network_mode: host
    depends_on:
      caller: {condition: service_completed_successfully}
      seed: {condition: service_completed_successfully, required: false}
      sick: {condition: service_healthy, required: false}
    command: sh -ec 'wget -qO /tmp/index.html 127.0.0.1:8080; exec httpd -f -p 127.0.0.1:80 -h /tmp'
"""))
                .contains(
                        "seed, which is not required, ended with exit code 1", "sick is unhealthy")
                .doesNotContain("does not listen", "network_mode")
                .endsWith("exit code 0");
        assertThat(recorded("nodes/caller.log")).isEqualTo("right\n".repeat(3));
    }

    @Test
    void anErrorExitWithoutAFaultIsAFinding() throws Exception {
        assertThat(
                        run(
                                NO_FAULTS,
"""
services:
  web: {image: box}
  worker: {image: box, command: sh /work, configs: [work], restart: always}
configs:
  work: {content: sleep 2; exit 1}
"""))
                .contains("worker ended by itself: exit code 1")
                .endsWith("exit code 1");
    }

    @Test
    void eachServiceWaitsOnlyForItsOwnDependencies() throws Exception {
        assertThat(
                        run(
                                NO_FAULTS,
"""
services:
  slow:
    image: box
    command: sh -c 'sleep 75; exec serve'
    expose: [80]
    healthcheck: {test: 'printf x >>/tmp/index.html; wget -qO- 127.0.0.1', interval: 20s, retries: 5}
  late:
    image: box
    command: sh -ec '[ $$(wget -qO- slow) = xxxx ]; exec serve'
    depends_on: {slow: {condition: service_healthy}}
    healthcheck: {test: [CMD, curl], interval: 1s}
    post_start:
      - {command: [sh, -ec, '[ $$(id -u) = 7 ]; echo $$WORD >index.html'], user: "7", working_dir: /tmp, environment: [WORD=right]}
  web: {image: box, command: sh -c 'until wget -qO /tmp/index.html late 2>/dev/null; do sleep 5; done; exec serve'}
"""))
                .contains("late is unhealthy, but no service requires its health")
                .endsWith("exit code 0");
    }

    @Test
    void aFailedStartIsExplained() throws Exception {
        assertThat(
                        run(
                                NO_FAULTS,
"""
services:
  db: {image: box, healthcheck: {test: 'echo no tables; exit 1', interval: 10s}}
  web: {image: box, depends_on: {db: {condition: service_healthy}}}
  agent: {image: box, command: sh -c 'echo no device; echo bye; exit 1', restart: always, privileged: true}
"""))
                .contains(
                        "db is not ready after 60 s: its health check ended with exit code 1: no tables",
                        "agent (it keeps exiting",
                        "no device\n  |     bye\n",
                        "privileged (agent)")
                .endsWith("exit code 255");
    }

    @Test
    void aProjectOfSeveralFilesHasUpTo64Services() throws Exception {
        StringBuilder parts =
                new StringBuilder(
                        "services:\n  2%s: &part {image: box}\n".formatted("-long".repeat(14)));
        for (int i = 0; i < 61; i++) {
            parts.append("  part%s: *part\n".formatted(i));
        }
        Files.writeString(project.resolve("parts.yaml"), parts);
        Files.writeString(
                project.resolve("compose.override.yaml"),
                "services: {web: {command: serve right}}");

        assertThat(
                        run(
                                "--faults kill,partition --time 6s",
"""
include: [parts.yaml]
services:
  web: {extends: {file: parts.yaml, service: part0}, command: serve wrong}
  # Its requests give the partitions something to cut.
  poller: {image: box, command: sh -c 'while sleep 0.2; do wget -qO- web; done'}
"""))
                .endsWith("exit code 0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kill:store  | /var  | 0 | Bound (different-setup): the simulation does not honour these parts of the compose file: mem_limit
                    power:store | /var  | 2 | UNDECIDED: store: fsync was called outside of any volume
                    power:store | /data | 0 | VALID
                    """)
    void aPowerFailureThatMissesSyncedFilesIsUndecided(
            String fault, String directory, int exitCode, String sentence) throws Exception {
        assertThat(
                        run(
                                "--time 3s --faults " + fault,
"""
volumes: {store: {}}
services:
  store:
    image: box
    command: sh -c 'mkdir -p %1$s; echo 1 | dd of=%1$s/state conv=fsync; exec serve right'
    volumes: ["store:/data"]
    mem_limit: 64m
  web: {image: box}
"""
                                        .formatted(directory)))
                .contains(sentence)
                .endsWith("exit code " + exitCode);
    }
}
