package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Test commands in the image of a service, and the test templates of a project that is set up for Antithesis.
@Tag("nightly")
@Timeout(900)
final class TestsInImagesIT extends BusyboxProject {
    private static final String TEMPLATES =
"""
services:
  store: {image: box, volumes: ["./store:/opt/antithesis/test/v1/main"]}
  client:
    image: box
    environment: {ANTITHESIS_SDK_LOCAL_OUTPUT: /tmp/elsewhere}
    volumes: ["./main:/opt/antithesis/test/v1/main:ro"]
    command: [sh, -c, 'sleep 3; touch /tmp/ready; echo "$$0" >$$ANTITHESIS_SDK_LOCAL_OUTPUT; sleep 9999', '{"antithesis_setup": {"status": "complete"}}']
""";

    private void script(String name, String text) throws IOException {
        Path file = Files.createDirectories(project.resolve("main")).resolve(name);
        Files.setAttribute(
                Files.writeString(file, "#!/bin/sh -e\n" + text + "\n"), "unix:mode", 0755);
    }

    private String run(String compose, String description, String flags) throws Exception {
        Files.writeString(project.resolve("compose.yaml"), compose);
        Files.writeString(
                project.resolve("ordeal.yaml"),
                "name: tests\n" + description.replace("BOX", shared.resolve("box.tar").toString()));
        return ordeal("run tests --system ordeal.yaml --seed 1 " + flags);
    }

    private String runTemplates(String compose, String flags) throws Exception {
        return run(
                compose,
                "compose: {file: compose.yaml, images: [BOX]}\ntests: {antithesis: all, timeout: 20s}",
                flags);
    }

    @Test
    void commandsHaveTheImageVariablesAndVolumesOfAService() throws Exception {
        assertThat(
                        run(
"""
services:
  web: {image: box, volumes: ["pages:/srv"], command: httpd -f -h /srv}
  suite: {image: box, profiles: [test], user: "7", environment: [WORD=right], volumes: ["pages:/out"], working_dir: /out}
volumes: {pages: {}}
""",
"""
compose: {file: compose.yaml, nodes: [web], images: [BOX]}
ports: {client: 80}
tests:
  service: suite
  first: [sh, -ec, '[ -x /bin/serve ]; echo $WORD $(id -u) >index.html']
  load: [sh, -c, 'page=$(wget -qO- web) || exit 75; [ "$page" = "right 7" ]']
  unknown: 75
""",
                                "--faults kill --time 6s"))
                .endsWith("exit code 0");
        assertThat(recorded("nodes/tests.log")).contains("exit code 0", "exit code 75");
    }

    /// Each command fails if it runs when it must not.
    @Test
    void theCommandsOfATemplateRunByTheirPrefixes() throws Exception {
        script("first_a", "[ -e /tmp/ready ]; sleep 1; mkdir /tmp/running");
        script("first_b", "[ -e /tmp/ready ]; sleep 1; mkdir /tmp/running");
        script(
                "parallel_driver_read",
                "[ ! -e /tmp/alone ]; touch /tmp/running/$$; timeout 1 wget -qO- store || true; sleep 1; rm /tmp/running/$$");
        script(
                "serial_driver_alone",
                "mkdir /tmp/alone; sleep 0.5; [ -z \"$(ls /tmp/running)\" ]; rmdir /tmp/alone");
        script("helper_watch", "[ -d /tmp/running ]");
        Files.createSymbolicLink(
                project.resolve("main/anytime_watch"),
                Path.of("/opt/antithesis/test/v1/main/helper_watch"));
        script("eventually_answers", "wget -qO- store; ! ps | grep '[_]driver_'");
        script("paralel_driver_typo", "false");
        Files.createDirectory(project.resolve("store"));
        script("../store/anytime_local", "sleep 2; [ $HOSTNAME = store ]");

        assertThat(runTemplates(TEMPLATES, "--faults kill,partition --time 12s"))
                .contains("this run has no result of", "paralel_driver_typo (client) never runs")
                .endsWith("exit code 0");
        assertThat(recorded("nodes/tests.log"))
                .contains("parallel_driver_read", "serial_driver_alone", "anytime_watch")
                .containsOnlyOnce("= main/first_")
                .containsOnlyOnce("= main/eventually_answers");
        assertThat(recorded("history.jsonl"))
                .contains(
                        "killed before the eventually command",
                        "store ended while the command ran in it");
    }

    @Test
    void aSingletonRunsOnceAndFinallyWaitsForIt() throws Exception {
        script("singleton_driver_suite", "sleep 10; echo done >>/tmp/runs");
        script("finally_count", "echo $(wc -l </tmp/runs) run; exit 3");
        String exited = "  checker: {extends: client, command: 'true'}";

        assertThat(runTemplates(TEMPLATES + exited, "--faults none --time 3s"))
                .contains("\"main/finally_count\" failed with exit code 3: 1 run")
                .endsWith("exit code 1");
    }

    @Test
    void commandsThatCannotRunOrEndAreNeverGreen() throws Exception {
        script("singleton_driver_hangs", "sleep 999");
        script("anytime_passes", "true");
        script("finally_passes", "true");
        Files.writeString(project.resolve("main/anytime_plain"), "true");

        assertThat(runTemplates(TEMPLATES, "--faults none --time 3s")).endsWith("exit code 2");
        assertThat(recorded("verdict.json"))
                .contains("singleton_driver_hangs came to no result", "is no executable file");
        assertThat(recorded("history.jsonl")).contains("finally_passes did not run");
    }

    @Test
    void aMissingSetupCompleteFailsTheStart() throws Exception {
        assertThat(
                        runTemplates(
                                "services: {store: {image: box}}",
                                "--faults none --start-timeout 5s"))
                .contains("no container has reported setup_complete")
                .endsWith("exit code 255");
    }
}
