package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.compose.ComposeFile;
import dev.ordeal.descriptions.compose.ComposeService;
import dev.ordeal.descriptions.operations.Database;
import dev.ordeal.descriptions.operations.Database.Driver;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The key `database`. With a `service`, whatever it leaves out comes from the variables that the official images read.
///
/// @param service empty: clients log in at the client port of their node
/// @param port of that service
record DatabaseSection(Database login, String service, int port) {
    private static final int POSTGRESQL_PORT = 5432;
    private static final int MARIADB_PORT = 3306;

    private static final Pattern SERVER_IMAGE =
            Pattern.compile(
                    "(.*[/-])?(postgres(ql)?|postgis|pgvector|timescaledb|mysql|mariadb)([:@].*)?");
    private static final Pattern SERVER_NAME =
            Pattern.compile("db|database|postgres(ql)?|mysql|mariadb");

    /// What a description says of the service.
    ///
    /// @param program its image, or its command
    private record Server(String program, Map<String, String> environment, List<Integer> ports) {
        static Server of(ComposeService service) {
            return new Server(service.image.name(), service.environment(), service.ports);
        }

        boolean tellsLogin() {
            return environment.keySet().stream().noneMatch(name -> name.endsWith("_FILE"))
                    && (driver().equals(Optional.of(Driver.POSTGRESQL))
                            || environment.containsKey("MARIADB_DATABASE")
                            || environment.containsKey("MYSQL_DATABASE"));
        }

        Optional<Driver> driver() {
            String hints = program + " " + environment.keySet();
            boolean isPostgresql =
                    hints.matches("(?is).*postgres.*") || ports.contains(POSTGRESQL_PORT);
            boolean isMariaDb =
                    hints.matches("(?is).*(mysql|mariadb).*") || ports.contains(MARIADB_PORT);
            return isPostgresql == isMariaDb
                    ? Optional.empty()
                    : Optional.of(isPostgresql ? Driver.POSTGRESQL : Driver.MARIADB);
        }

        /// The value of a key, or else of the first of these variables that is set.
        Optional<String> setting(Section section, String key, String... variables) {
            Optional<String> value =
                    section.optionalText(key)
                            .or(() ->
                                    Stream.of(variables)
                                            .map(name -> environment.getOrDefault(name, ""))
                                            .filter(text -> !text.isEmpty())
                                            .findFirst());
            for (String variable : variables) {
                if (value.isEmpty() && environment.containsKey(variable + "_FILE")) {
                    section.problem(
                            key,
                            "the service reads %s from a file: add %s to database"
                                    .formatted(variable, key));
                }
            }
            return value;
        }
    }

    static Optional<DatabaseSection> read(
            Section file,
            List<ServiceDescription> services,
            @Nullable ForeignNodes attached,
            @Nullable ComposedServices composed) {
        return file.section("database")
                .map(section -> {
                    DatabaseSection database =
                            section.optionalText("service")
                                    .map(name ->
                                            ofService(
                                                    section,
                                                    name,
                                                    servers(services, attached, composed)))
                                    .orElseGet(() -> atClientPort(section));
                    section.nothingElse();
                    return database;
                });
    }

    /// The one service of a project that is certainly a database, if its variables tell how to log in.
    static Optional<String> onlyServerIn(ComposeFile file) {
        List<ComposeService> servers =
                file.services().stream()
                        .filter(service ->
                                SERVER_IMAGE.matcher(service.image.name()).matches()
                                        || SERVER_NAME.matcher(service.name).matches())
                        .filter(service -> Server.of(service).driver().isPresent())
                        .toList();
        return servers.stream()
                .filter(service -> servers.size() == 1 && Server.of(service).tellsLogin())
                .map(service -> service.name)
                .findFirst();
    }

    private static DatabaseSection atClientPort(Section section) {
        section.require("driver");
        Driver driver = section.choice("driver", Driver.class).orElse(Driver.POSTGRESQL);
        return new DatabaseSection(
                new Database(
                        driver,
                        section.text("name"),
                        section.text("user"),
                        section.optionalText("password").orElse("")),
                "",
                0);
    }

    private static Map<String, Server> servers(
            List<ServiceDescription> services,
            @Nullable ForeignNodes attached,
            @Nullable ComposedServices composed) {
        Map<String, Server> servers = new TreeMap<>();
        List<ComposeService> containers = composed == null ? List.of() : composed.file.services();
        if (attached instanceof ComposedNodes nodes) {
            containers = nodes.readFile().services();
        }
        containers.forEach(service -> servers.put(service.name, Server.of(service)));
        for (ServiceDescription service : services) {
            if (!service.name().isEmpty() && service.launch() instanceof LaunchTemplate launch) {
                Map<String, String> environment = new TreeMap<>();
                launch.environment().forEach((name, value) -> environment.put(name, value.text()));
                String command =
                        launch.start().stream()
                                .map(Template::text)
                                .collect(Collectors.joining(" "));
                servers.put(
                        service.name(),
                        new Server(
                                command,
                                environment,
                                service.ports().stream().map(Port::number).toList()));
            }
        }
        return servers;
    }

    private static DatabaseSection ofService(
            Section section, String name, Map<String, Server> servers) {
        Server server = servers.getOrDefault(name, new Server("", Map.of(), List.of()));
        Optional<Driver> driver = section.choice("driver", Driver.class).or(server::driver);
        if (!servers.containsKey(name)) {
            String advice =
                    servers.isEmpty()
                            ? "it needs services or compose"
                            : "choose from " + String.join(", ", servers.keySet());
            section.problem(
                    "service",
                    "database.service: there is no service \"%s\"; %s".formatted(name, advice));
        } else if (driver.isEmpty()) {
            section.problem(
                    "service",
                    "cannot detect which database %s is: add  driver: postgresql  or  driver: mariadb"
                            .formatted(name));
        }
        boolean isMariaDb = driver.equals(Optional.of(Driver.MARIADB));
        int usualPort = isMariaDb ? MARIADB_PORT : POSTGRESQL_PORT;
        int port =
                section.number("port", 1, 65_535)
                        .orElse(server.ports.size() == 1 ? server.ports.getFirst() : usualPort);
        return new DatabaseSection(
                isMariaDb ? mariaDb(section, server) : postgresql(section, server), name, port);
    }

    private static Database postgresql(Section section, Server server) {
        String user =
                server.setting(section, "user", "POSTGRES_USER", "POSTGRESQL_USERNAME")
                        .orElse("postgres");
        return new Database(
                Driver.POSTGRESQL,
                server.setting(section, "name", "POSTGRES_DB", "POSTGRESQL_DATABASE")
                        .orElse(server.environment.getOrDefault("POSTGRES_USER", user)),
                user,
                server.setting(section, "password", "POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD")
                        .orElse(""));
    }

    private static Database mariaDb(Section section, Server server) {
        String user = server.setting(section, "user", "MARIADB_USER", "MYSQL_USER").orElse("root");
        String password = user.equals("root") ? "ROOT_PASSWORD" : "PASSWORD";
        return new Database(
                Driver.MARIADB,
                server.setting(section, "name", "MARIADB_DATABASE", "MYSQL_DATABASE")
                        .orElseGet(() -> section.text("name")),
                user,
                server.setting(section, "password", "MARIADB_" + password, "MYSQL_" + password)
                        .orElse(""));
    }

    /// Gives the database's service its port, since clients reach only listed ones.
    ServiceDescription withPort(ServiceDescription other) {
        if (service.isEmpty()
                || !other.name().equals(service)
                || portOf(other.ports()).isPresent()) {
            return other;
        }
        List<Port> ports = new ArrayList<>(other.ports());
        ports.add(new Port(Integer.toString(port), port));
        return new ServiceDescription(
                service, other.count(), ports, other.launch(), other.ready(), other.after());
    }

    private Optional<Port> portOf(List<Port> ports) {
        return ports.stream().filter(listed -> listed.number() == port).findFirst();
    }

    /// The database's own client, as a user would call it. It has no password.
    String clientCommand() {
        String client =
                switch (login.driver()) {
                    case POSTGRESQL -> "psql -U %s -d %s -Atc";
                    case MARIADB -> "mariadb -u %s -pPASSWORD %s -NBe";
                };
        return (service.isEmpty() ? "" : "docker compose exec -T " + service + " ")
                + client.formatted(login.user(), login.name());
    }

    /// The log-in for a client of this node.
    Database seenFrom(Placement node, Description description) {
        if (service.isEmpty()) {
            return login;
        }
        if (description.attached instanceof ComposedNodes containers) {
            return login.at(() -> containers.address(service, port));
        }
        return login.at(() -> {
            Service server =
                    ServiceDescription.services(description.services, description.nodes)
                            .all()
                            .stream()
                            .filter(known -> known.name().equals(service))
                            .findFirst()
                            .orElseThrow();
            return node.address(
                    server.nodes().getFirst(), portOf(server.ports()).orElseThrow().name());
        });
    }
}
