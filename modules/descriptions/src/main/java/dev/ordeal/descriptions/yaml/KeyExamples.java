package dev.ordeal.descriptions.yaml;

import java.util.Optional;

/// Shows how to write a key that is missing, or that has a value of the wrong type.
final class KeyExamples {
    /// A valid line for each key, with the keys around it.
    private static final String EXAMPLES =
            """
            name: my-store
            services: {api: {start: [node, api.js], ports: {client: 8000}}}
            services.api: {start: [node, api.js], ports: {client: 8000}}
            after: [redis]
            operations: {order: {http: "POST /orders/{key}"}}
            operations.order: {http: "POST /orders/{key}"}
            headers: {Idempotency-Key: "{value}"}
            values: {amount: 1..5, colour: [red, blue], to: key}
            if_absent: {http: "POST /keys/{key}"}
            sql: ["update stock set sold = sold + 1 where id = {key}"]
            steps: [{http: POST /orders, keep: {id: /id}}, {http: "POST /orders/{id}/pay"}]
            step: {http: POST /orders}
            step.http: POST /orders
            keep: {token: /token}
            multipart: {title: "{value}", photo: {file: photo.png}}
            graphql: {query: "query($id: ID!) { order(id: $id) { state } }", variables: {id: "{order}"}}
            graphql.query: "{ orders { id } }"
            pages: {next: Link}
            until: {/state: done}
            form: {user: "u{client}", password: secret}
            basic_auth: {user: admin, password: secret}
            basic_auth.user: admin
            http: {to: "api:8000", headers: {Authorization: "Bearer {token}"}}
            tls: {ca: certs/ca.pem}
            tls.ca: certs/ca.pem
            tls.name: localhost
            tls.ports: [client, admin]
            expired: [401, 302 /login]
            ok: [200, 201]
            absent: [404]
            refused: [409]
            fail: [503]
            database: {driver: postgresql, name: postgres, user: postgres}
            database.driver: postgresql
            database.name: postgres
            database.user: postgres
            tests: {load: [pytest, -q], unknown: 75}
            tests.first: [python3, prepare.py]
            tests.load: [pytest, -q]
            tests.last: [python3, audit.py]
            tests.antithesis: all
            tests.environment: {URL: "http://{address:client}"}
            docker: {packages: [nodejs, redis-server]}
            docker.packages: [nodejs, redis-server]
            outside: {api.example.com: {charges: {http: POST /charges}}}
            ports: {client: 8000, peer: 9000}
            start: [python3, server.py, "--id", "{id}", "--listen", "{listen:client}"]
            environment: {STORE_HOME: "{data}"}
            files: {"conf/store.conf": "listen = {listen:client}"}
            client: [python3, client.py]
            claims: {register: linearizable}
            log: {failures: ["checksum mismatch"]}
            settings: {SNAPSHOT_ENTRIES: [10000, 100, 5]}
            settings.NAME: [10000, 100, 5]
            chores: {compact: [sh, compact.sh, "{listen:client}"]}
            faults: {failover: {at: leader, do: [kill, {at: other, run: [sh, promote.sh]}]}}
            faults.NAME: {at: leader, do: [kill, {at: other, run: [sh, promote.sh]}]}
            faults.NAME.do: [kill, wipe]
            faultstep.run: [sh, compact.sh, "{listen:client}"]
            faultstep.keep: {member: /id}
            faultstep.headers: {Authorization: Bearer secret}
            members.args: [--join, "{leader:peer}"]
            tolerates: {power: false, clock: true}
            invariants: {one-leader: {one_value: 'leads in term (\\d+)'}}
            invariants.NAME: {one_value: 'leads in term (\\d+)'}
            serial.ignore: [order/updated_at]
            serial.accept: {close + rename: order/edits}
            serial.without: [search]
            checks: {stock: [python3, stock.py]}
            checks.stock: [python3, stock.py]
            checks.stock.where: {/state: paid}
            checks.stock.unique: [/event, /seat]
            checks.stock.command: [python3, stock.py]
            lacks: [cas]
            log.failures: ["checksum mismatch"]
            log.allowed: ["connection refused"]
            log.expected: ["recovered from the snapshot"]
            log.transfers: ["installed a snapshot"]
            bootstrap: {args: [-bootstrap]}
            join: {http: "POST /join?id={id}"}
            formation.http: "POST /join?id={id}"
            formation.command: [sh, join.sh, "{id}", "{leader:client}"]
            formation.headers: {Authorization: Bearer secret}
            formation.steps: [{http: "POST /learners/{id}"}, {http: "POST /voters/{id}"}]
            formation.step: {http: "POST /join?id={id}"}
            leader: "http://{ip}:{client}/leader"
            members: {list: "http://{ip}:{client}/members", add: …, remove: …}
            members.list: "http://{ip}:{client}/members"
            members.add: [sh, add.sh, "{leader:client}", "{id}", "{address:peer}"]
            members.remove: [sh, remove.sh, "{leader:client}", "{id}"]
            members.learners: "http://{ip}:{client}/learners"
            members.request.http: "POST /members?id={id}"
            attach: {nodes: {n1: {client: "127.0.0.1:8001"}, n2: …}}
            attach.nodes: {n1: {client: "127.0.0.1:8001"}, n2: …}
            attach.nodes.n1: {client: "127.0.0.1:8001"}
            attach.nodes.n1.client: "127.0.0.1:8001"
            compose: {file: docker-compose.yml, nodes: [n1, n2, n3]}
            compose.file: docker-compose.yml
            compose.nodes: [n1, n2, n3], the services that are nodes
            compose.images: [images.tar]
            compose.without: [grafana]
            compose.share: [volumes.uploads, /var/run/docker.sock]
            compose.client_ports: {node2: 8002}
            compose.data_files: {db1: "/data/wal/*"}
            compose.writable: {proxy: [/var/cache/nginx]}
            secrets: {LICENSE: true, PAGE_TOKEN: false}
            inherit: [PATH, DATABASE_URL], or none
            campaigns: {search: {explore: register, system: ordeal.yaml}}
            campaigns.NAME: {explore: register, system: ordeal.yaml}
            campaigns.NAME.sim: [register, append]
            campaigns.NAME.run: [register, append]
            campaigns.NAME.faults: ["partition,kill", pause]
            campaigns.NAME.plans: suites/plans
            campaigns.NAME.scoreboard: sim
            campaigns.NAME.board: all
            known.ID: {issue: "https://example.org/issues/1", until: 2027-03-31}
            known.ID.issue: "https://example.org/issues/1"
            known.ID.until: 2027-03-31
            """;

    /// The keys that hold a command, and have no example of their own.
    private static final String COMMAND_KEYS =
            "attach\\.\\w+|tests\\..+|members\\.(transfer|promote|demote)|ready|leader\\.command|chores\\..+";

    private KeyExamples() {}

    /// Returns the end of a message, such as `: write  ok: [200, 201]`; empty if the key has no example.
    static String advise(String verb, String path) {
        return findExample(path).map(example -> ": " + verb + "  " + example).orElse("");
    }

    private static Optional<String> findExample(String path) {
        if (path.matches("outside\\..+\\.(http|headers)")) {
            return path.endsWith("http")
                    ? Optional.of("http: POST /charges")
                    : findExample("headers");
        }
        // Only a suite has this key at its top level.
        if (path.equals("keep")) {
            return Optional.of("keep: {runs: 500, days: 30}");
        }
        String general = generalize(path);
        return EXAMPLES.lines()
                .filter(line -> line.startsWith(general + ": "))
                .findFirst()
                .or(() ->
                        Optional.of(general + ": [sh, my-script.sh]")
                                .filter(line -> general.matches(COMMAND_KEYS)))
                .map(line ->
                        line.substring(general.lastIndexOf('.') + 1).replaceFirst("^step:", "-"));
    }

    /// Replaces the user's names and numbers in a path by those of the examples.
    private static String generalize(String path) {
        return path.replaceFirst("^attach\\.nodes\\.n\\d+", "attach.nodes.n1")
                .replaceFirst("^(bootstrap|join)\\.steps\\.\\d+$", "formation.step")
                .replaceFirst("^(bootstrap|join)\\.(steps\\.\\d+\\.)?", "formation.")
                .replaceFirst("^members\\.\\w+\\.http$", "members.request.http")
                .replaceFirst("^(members\\.\\w+)\\.(?!http$)", "faultstep.")
                .replaceFirst("^(services|operations)\\.[^.]+\\.", "")
                .replaceFirst("^faults\\.[^.]+\\.(do|undo|probe)\\.\\d+\\.", "faultstep.")
                .replaceFirst("^faults\\.[^.]+", "faults.NAME")
                .replaceFirst("^steps\\.\\d+", "step")
                .replaceFirst("^(step|http)\\.(?!http$)", "")
                .replaceFirst("^operations\\..+", "operations.order")
                .replaceFirst("^services\\..+", "services.api")
                .replaceFirst("^outside\\..+", "outside")
                .replaceFirst("^checks\\.[^.]+", "checks.stock")
                .replaceFirst("^(settings|invariants)\\..+", "$1.NAME")
                .replaceFirst("^known\\.[^.]+", "known.ID")
                .replaceFirst("^campaigns\\.[^.]+", "campaigns.NAME");
    }
}
