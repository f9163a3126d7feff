package dev.ordeal.descriptions.sql;

import dev.ordeal.nemesis.virtual.ProcessLocal;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// Connections by the databases' own drivers, of jars that are not on the class path, and statements on them.
public final class Jdbc {
    private static final ProcessLocal<Map<Path, Driver>> LOADED =
            new ProcessLocal<>(ConcurrentHashMap::new);

    /// Held, because the level of a logger is forgotten with it. What drivers have to say they also throw.
    private static final ProcessLocal<Set<Logger>> SILENT =
            new ProcessLocal<>(ConcurrentHashMap::newKeySet);

    private Jdbc() {}

    /// Connects with a driver.
    ///
    /// @param password empty: it sends none
    /// @param timeout for connecting, in the driver's unit
    public static Connection connect(
            Path jar, String driver, String url, String user, String password, String timeout)
            throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        if (!password.isEmpty()) {
            properties.setProperty("password", password);
        }
        properties.setProperty("connectTimeout", timeout);
        return connect(jar, driver, url, properties);
    }

    public static Connection connect(Path jar, String driver, String url, Properties properties)
            throws SQLException {
        Connection connection =
                LOADED.get().computeIfAbsent(jar, it -> load(it, driver)).connect(url, properties);
        if (connection == null) {
            throw new SQLNonTransientConnectionException("the driver does not know " + url);
        }
        return connection;
    }

    /// The text that a statement selects for a key; null: there is no row.
    public static @Nullable String select(Connection connection, String sql, String key)
            throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            select.setString(1, key);
            try (ResultSet rows = select.executeQuery()) {
                return rows.next() ? rows.getString(1) : null;
            }
        }
    }

    public static int change(Connection connection, String sql, String... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            return statement.executeUpdate();
        }
    }

    public static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            // It is of no use any more.
        }
    }

    @SuppressWarnings(
            "resource") // A driver loads classes for as long as it is used, which is to the end.
    private static Driver load(Path jar, String name) {
        try {
            // It sees nothing of ours, and so does not write into our log.
            URLClassLoader classes =
                    new URLClassLoader(
                            new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
            Driver driver = (Driver) classes.loadClass(name).getDeclaredConstructor().newInstance();
            Logger logger = Logger.getLogger(driver.getClass().getPackageName());
            logger.setLevel(Level.OFF);
            SILENT.get().add(logger);
            return driver;
        } catch (MalformedURLException | ReflectiveOperationException e) {
            throw new IllegalStateException(jar + " has no driver " + name, e);
        }
    }

    /// The values of SQLSTATE that say that the transaction was rolled back. 40003 is not among them, because it leaves open whether a
    /// statement was completed.
    private static final Set<String> ROLLED_BACK = Set.of("40000", "40001", "40002", "40P01");

    /// Whether the database says that it has rolled the transaction back. After a commit, every other error leaves the outcome unknown.
    public static boolean isRolledBack(SQLException e) {
        return e.getSQLState() != null && ROLLED_BACK.contains(e.getSQLState());
    }

    /// A connection that waits for longer is broken.
    public static void waitUntil(Connection connection, long deadline) throws SQLException {
        long millis = (deadline - System.nanoTime()) / 1_000_000;
        connection.setNetworkTimeout(Runnable::run, Math.max(1, Math.toIntExact(millis)));
    }
}
