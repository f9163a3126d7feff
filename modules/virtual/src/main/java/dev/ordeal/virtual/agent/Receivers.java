package dev.ordeal.virtual.agent;

import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.regex.Pattern;

/// What a call to code that is not watched means for the order of threads, by the class of its receiver.
enum Receivers {
    /// Nothing.
    SILENT,
    /// A collection that one thread at a time may use.
    UNSYNCHRONIZED,
    /// All that its users tell each other goes through the object.
    MEETING,
    /// It belongs to a lock, which whoever waits gives back.
    CONDITION,
    THREAD,
    /// Its users may tell each other anything, such as an executor and its futures: the order of all such calls counts.
    ANYTHING;

    private static final Set<String> UNSYNCHRONIZED_ONES =
            Set.of(
                    "java.util.ArrayList",
                    "java.util.LinkedList",
                    "java.util.ArrayDeque",
                    "java.util.PriorityQueue",
                    "java.util.HashMap",
                    "java.util.LinkedHashMap",
                    "java.util.TreeMap",
                    "java.util.WeakHashMap",
                    "java.util.IdentityHashMap",
                    "java.util.EnumMap",
                    "java.util.HashSet",
                    "java.util.LinkedHashSet",
                    "java.util.TreeSet",
                    "java.util.BitSet",
                    "java.lang.StringBuilder");

    private static final Pattern MEETINGS =
            Pattern.compile(
                    "java\\.util\\.concurrent\\.(atomic\\.(?!.*FieldUpdater).*|locks\\.(ReentrantLock|StampedLock)|CountDownLatch|Semaphore|CyclicBarrier|(Concurrent|CopyOnWrite)\\w+|\\w+Blocking\\w+)");

    private static final Pattern ANY =
            Pattern.compile(
                    "java\\.util\\.(concurrent|stream)\\..*|java\\.util\\.(Timer|TimerTask|Vector|Stack|Hashtable|Properties|Observable)|java\\.util\\.Collections\\$Synchronized.*|java\\.lang\\.(StringBuffer|Process.*|Runtime|invoke\\..*|ref\\..*)|java\\.(net|nio\\.channels)\\..*|(?!java\\.|javax\\.|jdk\\.|sun\\.|com\\.sun\\.).*");

    static Receivers of(Class<?> type) {
        if (Thread.class.isAssignableFrom(type)) {
            return THREAD;
        }
        // A lambda belongs to the class that it is in.
        Class<?> library = type.isHidden() ? type.getNestHost() : type;
        while (isWatched(library)) {
            library = library.getSuperclass();
            if (library == null) {
                return SILENT;
            }
        }
        String name = library.getName();
        if (UNSYNCHRONIZED_ONES.contains(name)) {
            // What a class of the user adds to it may have locks.
            return library == type ? UNSYNCHRONIZED : SILENT;
        }
        if (Condition.class.isAssignableFrom(type)) {
            return CONDITION;
        }
        return MEETINGS.matcher(name).matches()
                ? MEETING
                : ANY.matcher(name).matches() ? ANYTHING : SILENT;
    }

    private static boolean isWatched(Class<?> type) {
        return type.getClassLoader() instanceof WatchedClasses classes
                && classes.isWatched(type.getName().replace('.', '/'));
    }

    /// Whether a method of an unsynchronized collection only reads.
    static boolean reads(String method) {
        return READS.matcher(method).matches();
    }

    private static final Pattern READS =
            Pattern.compile(
                    "get.*|contains.*|size|isEmpty|length|charAt|substring|indexOf|lastIndexOf|iterator|listIterator|descending.*|spliterator|forEach|stream|parallelStream|toArray|keySet|values|entrySet|equals|hashCode|toString|peek.*|element|first.*|last.*|floor.*|ceiling.*|higher.*|lower.*|subList|headMap|tailMap|subMap|headSet|tailSet|subSet|reversed|next.*Bit|cardinality|comparator|clone");
}
