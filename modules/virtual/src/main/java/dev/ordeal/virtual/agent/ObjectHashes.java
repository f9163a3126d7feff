package dev.ordeal.virtual.agent;

import java.lang.invoke.MethodHandle;

/// Gives objects hash codes of their own. In a JVM that simulates, all others have the same one, so that no order depends on chance.
final class ObjectHashes {
    private static final long BITS = 0x7FFF_FFFF;
    private static final MethodHandle HEADER = Jdk.ofUnsafe("getLong", Object.class, long.class);
    private static final MethodHandle SET_HEADER =
            Jdk.ofUnsafe("compareAndSetLong", Object.class, long.class, long.class, long.class);

    /// Where the hash code stands in the header of an object; 0 if that is unknown.
    private static final int PLACE;

    static {
        try {
            Object probe = new Object();
            long before = (long) HEADER.invokeExact(probe, 0L);
            boolean isOne = System.identityHashCode(probe) == 1;
            long difference = before ^ (long) HEADER.invokeExact(probe, 0L);
            PLACE =
                    isOne && Long.bitCount(difference) == 1
                            ? Long.numberOfTrailingZeros(difference)
                            : 0;
        } catch (Throwable e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private ObjectHashes() {}

    /// Gives a class a hash code by its name: the JDK has a table of all method types, which would otherwise be searched from one end to the
    /// other.
    static void give(Class<?> type) {
        give(type, type.getName().hashCode());
    }

    /// @param object that nobody has asked for its hash code yet, and that is not locked; otherwise it keeps what it has
    static void give(Object object, int hash) {
        try {
            long header = (long) HEADER.invokeExact(object, 0L);
            boolean isLocked = (header & 3) != 1;
            if (PLACE != 0 && !isLocked && (header >>> PLACE & BITS) == 0) {
                long with = header | (hash & BITS) << PLACE;
                var _ = (boolean) SET_HEADER.invokeExact(object, 0L, header, with);
            }
        } catch (Throwable e) {
            throw Jdk.thrown(e);
        }
    }
}
