package dev.ordeal.virtual.agent;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/// Leads every source of chance (time, random numbers, threads, sockets) through [Hooks], in the tested code and in the JDK, by [Rewriting].
@NullUnmarked
public final class Agent implements ClassFileTransformer {
    /// Classes of the JDK in which calls change, beside those with a member that changes.
    private static final Set<String> IN_JDK =
            Set.of(
                    "java/util/Timer",
                    "java/util/TimerTask",
                    "java/util/TimerThread",
                    "java/util/Date",
                    "java/util/SplittableRandom",
                    "java/util/Calendar",
                    "java/util/GregorianCalendar",
                    "java/time/Clock",
                    "java/time/Clock$SystemClock",
                    "java/time/InstantSource",
                    "java/util/ImmutableCollections",
                    "java/net/DatagramSocket",
                    "java/net/HttpCookie",
                    "java/text/SimpleDateFormat",
                    "java/util/zip/ZipOutputStream",
                    "java/lang/Runtime",
                    "java/lang/ref/ReferenceQueue",
                    "java/lang/ref/WeakReference");

    /// The packages of the JDK in which [Jdk] and [LeftOvers] look for something.
    private static final Set<String> OPENED =
            Set.of(
                    "java.io",
                    "java.lang",
                    "java.lang.ref",
                    "java.net",
                    "java.util.concurrent",
                    "javax.net.ssl",
                    "jdk.internal.misc",
                    "jdk.internal.vm",
                    "sun.nio.ch");

    private static final Set<String> WITH_MEMBERS =
            Stream.of(
                            Rewriting.ASK,
                            Rewriting.TELL,
                            NetworkHooks.ASKED,
                            DiskHooks.TOLD,
                            FileHooks.PLACED.keySet(),
                            FileHooks.ASKED,
                            LibraryHooks.ASKED,
                            ProcessHooks.ASKED,
                            Set.of(ProcessHooks.JVMS),
                            Refusals.TOLD,
                            Refusals.TOLD_BY_SOME,
                            ProcessStatics.FIRST.keySet())
                    .flatMap(Set::stream)
                    .map(member -> member.substring(0, member.indexOf('.')))
                    .collect(Collectors.toSet());

    /// Whether threads may lose the processor anywhere, to find races, and not only where they wait: `true`, or `nodes` for code that has a
    /// class loader of its own.
    private static final String POINTS = System.getProperty("ordeal.virtual.points", "false");

    static final ClassLoader OURS = ClassLoader.getSystemClassLoader();

    private static final String KEPT_IN = System.getProperty("ordeal.virtual.classes");

    static final RewrittenClasses KEPT =
            new RewrittenClasses(KEPT_IN == null ? null : Path.of(KEPT_IN));

    /// Classes in which races are looked for, as they were changed. They are not kept for other JVMs, where other classes may be the user's.
    private static final Map<Long, byte[]> WATCHED = new ConcurrentHashMap<>();

    private static boolean hasPoints(ClassLoader loader) {
        return POINTS.equals("true") || (POINTS.equals("nodes") && !OURS.equals(loader));
    }

    private static boolean inJdk(String name, ClassLoader loader) {
        return loader == null
                || name.startsWith("java/")
                || name.startsWith("jdk/")
                || name.startsWith("sun/");
    }

    /// Whether this class of the JDK, such as `java/util/Date`, is rewritten, and so reads the simulated clock.
    public static boolean rewrites(String name) {
        return IN_JDK.contains(name)
                || WITH_MEMBERS.contains(name)
                || name.startsWith("java/util/ImmutableCollections$")
                || name.startsWith("jdk/internal/random/")
                || name.startsWith("jdk/internal/net/http/")
                || name.startsWith("sun/net/httpserver/")
                || (name.startsWith("java/util/concurrent/")
                        && !name.startsWith("java/util/concurrent/atomic/"));
    }

    public static void premain(String arguments, Instrumentation instrumentation) throws Exception {
        if (Runtime.version().feature() != ChildJvm.VERSION) {
            refuse("this is " + Runtime.version());
        }
        Set<Module> ours = Set.of(Agent.class.getModule());
        Module base = Object.class.getModule();
        var opened = OPENED.stream().collect(Collectors.toMap(each -> each, each -> ours));
        instrumentation.redefineModule(base, ours, Map.of(), opened, Set.of(), Map.of());
        try {
            Class.forName(Jdk.class.getName());
        } catch (LinkageError e) {
            Throwable why = e.getCause() == null ? e : e.getCause();
            refuse("the inside of this JDK, " + Runtime.version() + ", is unknown: " + why);
        }
        instrumentation.addTransformer(new Agent(), true);
        Class<?>[] loaded =
                Stream.of(instrumentation.getAllLoadedClasses())
                        .filter(type -> rewrites(type.getName().replace('.', '/')))
                        .filter(instrumentation::isModifiableClass)
                        .toArray(Class[]::new);
        instrumentation.retransformClasses(loaded);
        for (String method : List.copyOf(Rewriting.UNSEEN)) {
            // Those that are not loaded yet are changed when they are.
            Class.forName(method.substring(0, method.indexOf('.')).replace('/', '.'), false, null);
        }
        if (!Rewriting.UNSEEN.isEmpty()) {
            refuse("this JDK, " + Runtime.version() + ", lacks " + Rewriting.UNSEEN);
        }
    }

    private static void refuse(String why) {
        System.err.printf(
                "code runs in simulation on JDK 25 only: %s. Set ORDEAL_JAVA_HOME to another JDK 25%n",
                why);
        Runtime.getRuntime().halt(255);
    }

    @Override
    public byte[] transform(
            ClassLoader loader,
            String name,
            Class<?> redefined,
            ProtectionDomain domain,
            byte[] bytes) {
        if (name == null
                || (loader == null && name.startsWith("dev/ordeal/virtual/"))
                || name.startsWith("org/objectweb/asm/")
                || name.startsWith("com/github/icedland/")
                || name.startsWith("dev/ordeal/virtual/kernel/places/")
                || (inJdk(name, loader) && !rewrites(name))) {
            return null;
        }
        if (loader instanceof WatchedClasses classes && classes.isWatched(name)) {
            byte[] watched =
                    WATCHED.computeIfAbsent(
                            RewrittenClasses.key(bytes, 0), key -> watched(classes, name, bytes));
            if (watched.length > 0) {
                return watched;
            }
            classes.cannotWatch(name);
            return rewritten(loader, name, bytes);
        }
        if (!(loader instanceof NodeLoader node)) {
            return rewritten(loader, name, bytes);
        }
        if (node.isChanged(name)) {
            return null;
        }
        byte[] made = rewritten(loader, name, bytes);
        node.changed(name, made == null ? bytes : made);
        return made;
    }

    /// The class with [Watching]; empty if that is impossible, as for one that would become too large.
    private static byte[] watched(WatchedClasses classes, String name, byte[] bytes) {
        try {
            ClassReader reader = new ClassReader(bytes);
            if (!Watching.isPossible(reader)) {
                return new byte[0];
            }
            ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            Rewriting rewriting = new Rewriting(writer, name, false, false);
            reader.accept(new Watching(rewriting, reader, classes), 0);
            return writer.toByteArray();
        } catch (RuntimeException e) {
            return new byte[0];
        }
    }

    /// The changed class; null if it stays as it is.
    private static byte[] rewritten(ClassLoader loader, String name, byte[] bytes) {
        boolean jdk = inJdk(name, loader);
        boolean points = hasPoints(loader);
        long key = RewrittenClasses.key(bytes, (jdk ? 1 : 0) + (points ? 2 : 0));
        byte[] changed = KEPT.get(key);
        if (changed == null) {
            changed = change(name, bytes, jdk, points);
            if (changed == null) {
                return null;
            }
            KEPT.add(key, changed);
        } else {
            // Only a JVM that has seen them all keeps classes.
            Rewriting.UNSEEN.removeIf(each -> each.startsWith(name + "."));
        }
        return changed.length == 0 ? null : changed;
    }

    /// The changed class; empty if it stays as it is; null if that failed, which each JVM has to say.
    private static byte[] change(String name, byte[] bytes, boolean jdk, boolean points) {
        try {
            ClassReader reader = new ClassReader(bytes);
            ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            Rewriting rewriting = new Rewriting(writer, name, jdk, points);
            reader.accept(rewriting, 0);
            return rewriting.changed ? writer.toByteArray() : new byte[0];
        } catch (Throwable e) {
            System.err.println("not rewritten: " + name + ": " + e);
            return null;
        }
    }
}
