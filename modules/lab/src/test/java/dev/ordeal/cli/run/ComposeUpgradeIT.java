package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Upgrades of a compose project whose program is a bind mount, on an image of a static busybox.
@Tag("nightly")
@Timeout(900)
final class ComposeUpgradeIT extends BusyboxProject {
    private static final String RUN =
            "run operations --upgrade-from HEAD --seed 1 --time 2s --rate 3";

    /// A value is stored three times: in a volume, in an untracked directory, and beside the program.
    @BeforeEach
    void commitOldVersion() throws IOException {
        Files.writeString(
                project.resolve("compose.yaml"),
                """
                volumes: {notes: {}, other: {}}
                services:
                  cache: {image: box}
                  migrate: {image: box, command: sh /app/migrate, volumes: ["./app:/app:ro", "notes:/notes"]}
                  seed: {image: box, command: echo seeded}
                  web:
                    image: box
                    init: true
                    command: httpd -f -p 0.0.0.0:80 -h /app
                    environment: {SECRET: "${SECRET:?}"}
                    volumes: ["./app:/app", "./data:/data", "notes:/notes"]
                    depends_on: {migrate: {condition: service_completed_successfully}}
                """);
        Files.writeString(
                project.resolve("ordeal.yaml"),
                """
                name: notes
                compose: {file: compose.yaml, nodes: [web], images: [box.tar]}
                ports: {client: 80}
                settle: 1s
                operations:
                  write: {http: "POST /cgi-bin/note/{key}?{value}"}
                  note: {at: end, http: "GET /cgi-bin/note/{key}"}
                """);
        Files.writeString(
                Files.createDirectories(project.resolve("app/cgi-bin")).resolve("note"),
                """
                #!/bin/sh
                printf 'Content-Type: application/json\\r\\n\\r\\n{'
                for place in notes data app; do
                  [ -z "$QUERY_STRING" ] || echo "$QUERY_STRING" > /$place$PATH_INFO
                  printf '"%s": "%s", ' $place "$(cat /$place$PATH_INFO)"
                done
                echo '"version": "first"}'
                """);
        shell(
                """
                chmod +x app/cgi-bin/note
                echo 'echo first migration; touch /notes/schema' > app/migrate
                git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -q -m old
                echo SECRET=today > .env
                sed -i s/first/second/ app/migrate app/cgi-bin/note
                """);
        Files.copy(shared.resolve("box.tar"), project.resolve("box.tar"));
    }

    private void shell(String script) throws IOException {
        var _ = Commands.run(List.of("sh", "-ec", script), project);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "all", "rollback"})
    void dataStaysJobsRunAgainAndOnlyWhatHasChangedRestarts(String variant) throws Exception {
        shell(
                "echo '  added: {image: box, init: true, command: sh -c \"echo started; exec serve\"}' >> compose.yaml");

        assertThat(ordeal(RUN + " --faults upgrade:" + variant))
                .contains("4 fields ended as on each version alone")
                .endsWith("exit code 0");
        assertThat(recorded("nodes/migrate.log")).startsWith("first migration\nsecond migration\n");
        assertThat(recorded("nodes/seed/node.log")).containsSubsequence("seeded", "seeded");
        assertThat(recorded("nodes/added/node.log")).contains("started");
        assertThat(recorded("history.jsonl"))
                .containsSubsequence("\"version\":\"first\"", "\"version\":\"second\"")
                .doesNotContain("\"nodes\":[\"cache\"]");
        assertThat(ordeal("replay results/latest")).contains("the replay is the same");
    }

    @Test
    void aRenamedVolumeLosesItsData() throws Exception {
        shell("sed -i s/notes:.notes/other:\\\\/notes/ compose.yaml");

        assertThat(ordeal(RUN))
                .contains("on the new version note/notes is \"\"", "It needs the upgrade")
                .endsWith("exit code 1");
    }

    @Test
    void aMigrationThatCannotRunTwiceFailsAnyDeploymentOfItsVersion() throws Exception {
        shell("echo 'mkdir /notes/schema' > app/migrate");

        assertThat(ordeal(RUN))
                .contains(
                        "the deployment failed: migrate",
                        "the old version alone does not show it, and the new version alone shows it too")
                .endsWith("exit code 1");
    }
}
