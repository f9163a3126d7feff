package dev.ordeal.descriptions.operations;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Download;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// How clients log in to a database.
///
/// @param location null: it is at the client port of their node
public record Database(
        Driver driver, String name, String user, String password, @Nullable Location location) {
    /// Finds a service, whose container may get another address when it restarts.
    public interface Location {
        Address address() throws IOException;
    }

    public Database(Driver driver, String name, String user, String password) {
        this(driver, name, user, password, null);
    }

    public Database at(Location other) {
        return new Database(driver, name, user, password, other);
    }

    public enum Driver {
        POSTGRESQL("postgresql", "42.7.15", "BSD-2-Clause", "org.postgresql.Driver"),
        /// Also for MySQL.
        MARIADB("mariadb-java-client", "4.0.0", "LGPL-2.1", "org.mariadb.jdbc.Driver");

        private final String artifact;
        private final String version;
        private final String licence;
        private final String className;

        Driver(String artifact, String version, String licence, String className) {
            this.artifact = artifact;
            this.version = version;
            this.licence = licence;
            this.className = className;
        }

        public Download download() {
            return Fetched.pinned(Database.class, "jdbc-" + artifact, version, licence);
        }
    }

    /// A connection that commits nothing by itself.
    public Connection connect(Address node) throws IOException, SQLException {
        Address server = location == null ? node : location.address();
        Properties properties = new Properties();
        properties.putAll(Map.of("user", user, "password", password));
        properties.putAll(
                switch (driver) {
                    // The server then converts a text to the type of its column.
                    case POSTGRESQL ->
                            Map.of(
                                    "connectTimeout",
                                    "5",
                                    "socketTimeout",
                                    "10",
                                    "stringtype",
                                    "unspecified",
                                    "PGDBNAME",
                                    name);
                    // This driver would otherwise demand TLS with a trusted certificate.
                    case MARIADB ->
                            Map.of(
                                    "sslMode",
                                    "disable",
                                    "connectTimeout",
                                    "5000",
                                    "allowMultiQueries",
                                    "true",
                                    "allowPublicKeyRetrieval",
                                    "true",
                                    "database",
                                    name);
                });
        Path jar =
                driver.download().folder().resolve(driver.artifact + "-" + driver.version + ".jar");
        String url = "jdbc:%s://%s/".formatted(driver.name().toLowerCase(Locale.ROOT), server);
        Connection connection = Jdbc.connect(jar, driver.className, url, properties);
        connection.setAutoCommit(false);
        return connection;
    }
}
