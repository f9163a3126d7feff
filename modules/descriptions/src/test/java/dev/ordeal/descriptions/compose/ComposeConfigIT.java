package dev.ordeal.descriptions.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.descriptions.yaml.ComposedServices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares our reading of a project with our reading of the single flat file that `docker compose config` makes of it.
@Tag("docker")
final class ComposeConfigIT {
    /// Where `.ci/install` puts it if Docker has no such plugin.
    private static final Path STANDALONE = Path.of("/opt/compose/bin/docker-compose");

    @TempDir private Path folder;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private void assertSameAsCompose(String... services) throws IOException {
        List<String> command =
                new ArrayList<>(
                        Files.exists(STANDALONE)
                                ? List.of(STANDALONE.toString())
                                : List.of("docker", "compose"));
        command.addAll(List.of("config", "--output", "flat.yaml"));
        var _ = Commands.run(command, folder);

        assertThat(read(ProjectFiles.around(folder.resolve("compose.yaml"), Map.of())))
                .containsOnlyKeys(services)
                .isEqualTo(read(List.of(folder.resolve("flat.yaml"))));
    }

    private static Map<String, List<?>> read(List<Path> files) {
        Map<String, List<?>> services = new TreeMap<>();
        for (ComposeService service : ComposedServices.read(files, List.of()).services()) {
            services.put(
                    service.name,
                    Arrays.asList(
                            service.image,
                            service.count,
                            service.entrypoint,
                            service.command,
                            service.environment,
                            service.user,
                            new TreeSet<>(service.ports),
                            service.mounts,
                            service.aliases,
                            service.dependencies,
                            service.optionalDependencies,
                            service.lifecycle));
        }
        return services;
    }

    @Test
    void anOverrideFile() throws IOException {
        write("one.env", "ONE=1\nBOTH=one");
        write("two.env", "TWO=${ONE}2\nBOTH=two");
        write(
                "compose.yaml",
"""
services:
  web:
    build: ./web
    command: [serve, --slow]
    entrypoint: [entry]
    user: app
    env_file: one.env
    environment: [KEPT=$$1, CHANGED=old, UNSET=old]
    ports: ["80:8000"]
    volumes: ["./old:/data", "./logs:/logs"]
    networks: [default]
    depends_on: {db: {condition: service_healthy}, cache: {condition: service_healthy, required: false}}
    healthcheck: {test: [CMD, old], interval: 1m30s}
  db: {image: db, ports: [1], expose: [2], environment: {A: a, B: b}, user: db}
  cache: {image: cache}
  gone: {image: gone}
""");
        write(
                "compose.override.yaml",
"""
services:
  web:
    build: {target: dev, args: [A=1]}
    command: [debug]
    env_file: [two.env]
    environment: {CHANGED: new, UNSET: }
    ports: [9229]
    volumes: [{type: bind, source: ./new, target: /data}]
    networks: {default: {aliases: [www]}}
    depends_on: [cache]
    healthcheck: {test: [CMD, new], retries: 7}
  db: {ports: !override [3], expose: !reset [], environment: {A: !reset null}, user: !reset null}
  gone: !reset null
---
services:
  cache: {deploy: {replicas: 2}}
""");

        assertSameAsCompose("web", "db", "cache");
    }

    @Test
    void pathsAndVariablesOfIncludedAndExtendedFiles() throws IOException {
        write(".env", "OUTER=outer\nCOMPOSE_FILE=compose.yaml:more/second.yaml");
        write(
                "more/second.yaml",
                "services: {web: {volumes: ['./second:/second']}, store: {user: second}}");
        write("store/.env", "OUTER=inner\nINNER=inner");
        write("store/password", "secret");
        write(
                "store/compose.yaml",
"""
services: {store: {build: ., command: $OUTER $INNER, volumes: ["./data:/data"], secrets: [password]}}
secrets: {password: {file: password}}
""");
        write("queue.env", "TAG=7");
        write("queue/a.yaml", "services: {queue: {image: 'queue:$TAG', volumes: ['./q:/q']}}");
        write("queue/b.yaml", "services: {queue: {expose: [5672]}}");
        write("common/base.env", "OF_BASE=1");
        write(
                "common/base.yaml",
"""
services:
  root: {build: ., env_file: base.env, volumes: ["./a:/a", "./b:/b"], environment: [X=$OUTER]}
  web: {extends: root, expose: [80], depends_on: [store]}
""");
        write(
                "compose.yaml",
"""
include:
  - store/compose.yaml
  - {path: [queue/a.yaml, queue/b.yaml], project_directory: ., env_file: queue.env}
services:
  web: {extends: {file: common/base.yaml, service: web}, volumes: ["./b:/b"], environment: {Y: 1}}
  worker: {extends: {service: web}, command: work, expose: !reset []}
""");

        assertSameAsCompose("store", "queue", "web", "worker");
    }

    @Test
    void commandLinesAndUnquotedValues() throws IOException {
        write("raw.env", "RAW=\"$a\" # b");
        write(
                "compose.yaml",
"""
name: shop
services:
  2fa:
    image: app
    command: run "a\\.b \\"c\\"" 'd\\e' f\\ g $$(h i) && never
    entrypoint: run a#b 2>/dev/null
    env_file: [{path: raw.env, format: raw}, {path: none.env, required: false}]
    environment: {A: 010, B: 1.10, C: True, D: 0x1f, E: 1_000, F: yes, G: Null, H: "010", I: 8.0, J: $COMPOSE_PROJECT_NAME, K: 1.2.0}
""");

        assertSameAsCompose("2fa");
    }
}
