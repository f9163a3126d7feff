package dev.ordeal.virtual.agent;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.NullUnmarked;

/// What a simulated process has in those static fields of the JDK in which programs leave something, such as the beans that they register.
/// The [Agent] leads each access here, so processes do not see each other's, and a run nothing of those before it in the same JVM.
@NullUnmarked // any field can be null
@SuppressWarnings("JdkObsolete") // some of the fields are old
public final class ProcessStatics {
    /// What a process finds in each field at first, given what the JVM has in it.
    static final Map<String, UnaryOperator<Object>> FIRST = new HashMap<>();

    private static void first(UnaryOperator<Object> value, String... fields) {
        for (String field : fields) {
            FIRST.put(field, value);
        }
    }

    static {
        first(
                ofJvm -> ofJvm,
                "java/lang/System.props",
                "java/net/ProxySelector.theProxySelector",
                "java/util/Locale.defaultLocale",
                "java/util/Locale.defaultDisplayLocale",
                "java/util/Locale.defaultFormatLocale",
                "javax/net/ssl/HttpsURLConnection.defaultHostnameVerifier",
                "sun/security/jca/Providers.providerList");
        first(
                ofJvm -> null,
                "java/lang/Thread.defaultUncaughtExceptionHandler",
                "java/lang/management/ManagementFactory.platformMBeanServer",
                "java/net/Authenticator.theAuthenticator",
                "java/net/CookieHandler.cookieHandler",
                "java/net/ResponseCache.theResponseCache",
                "java/net/URL.factory",
                "java/net/URLConnection.factory",
                "java/nio/file/spi/FileSystemProvider.installedProviders",
                "java/util/Collections.r",
                "java/util/TimeZone.defaultTimeZone",
                "javax/naming/spi/NamingManager.initctx_factory_builder",
                "javax/net/ssl/HttpsURLConnection.defaultSSLSocketFactory");
        first(
                ofJvm -> false,
                "java/nio/file/spi/FileSystemProvider.loadingProviders",
                "java/sql/DriverManager.driversInitialized");
        first(
                ofJvm -> new Hashtable<>(),
                "java/net/URL.handlers",
                "java/net/URLConnection.handlers");
        first(ofJvm -> new ArrayList<>(), "javax/management/MBeanServerFactory.mBeanServerList");
        first(ofJvm -> new CopyOnWriteArrayList<>(), "java/sql/DriverManager.registeredDrivers");
        first(
                ofJvm -> new File(System.getProperty("java.io.tmpdir")),
                "java/io/File$TempDirectory.TMPDIR");
        first(
                ofJvm -> Path.of(System.getProperty("java.io.tmpdir")),
                "java/nio/file/TempFileHelper.tmpdir");
        first(ofJvm -> new AtomicInteger(), "java/util/Timer.nextSerialNumber");
        first(
                ofJvm -> new AtomicInteger(1),
                "java/util/concurrent/Executors$DefaultThreadFactory.poolNumber");
        first(ofJvm -> new AtomicLong(), "jdk/internal/net/http/HttpClientImpl.CLIENT_IDS");
        first(ofJvm -> new LogManager() {}, "java/util/logging/LogManager.manager");
        first(
                ofJvm -> new Logger(Logger.GLOBAL_LOGGER_NAME, null) {},
                "java/util/logging/Logger.global");
    }

    private final Map<String, Object> values = new HashMap<>();
    private int initializing;

    /// Reads a field.
    ///
    /// @param ofJvm what the JVM has in it
    public static Object read(Object ofJvm, String field) {
        Simulation simulation = Simulation.inside();
        if (simulation == null) {
            return ofJvm;
        }
        VirtualNode node = simulation.node();
        Map<String, Object> values = node.statics.values;
        if (!values.containsKey(field)) {
            Object first = node.statics.firstValue(node, ofJvm, field);
            values.putIfAbsent(
                    field, first); // The first logger needs the manager, which asks for it.
        }
        return values.get(field);
    }

    private Object firstValue(VirtualNode node, Object ofJvm, String field) {
        initializing++;
        try {
            return ofJvm instanceof Properties properties
                    ? node.surroundings.properties(properties)
                    : FIRST.get(field).apply(ofJvm);
        } finally {
            initializing--;
        }
    }

    /// Whether a thread of the process makes the first value of a field.
    boolean isInitializing() {
        return initializing > 0;
    }

    /// Writes a field.
    ///
    /// @return what the JVM has in it then
    public static Object write(Object value, Object ofJvm, String field) {
        Simulation simulation = Simulation.inside();
        if (simulation == null) {
            return value;
        }
        simulation.node().statics.values.put(field, value);
        return ofJvm;
    }
}
