package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.agent.Shadows.Place;
import dev.ordeal.virtual.agent.Shadows.Shadow;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Looks for data races in the user's classes: two uses of the same place, at least one of them a change, that nothing orders. It goes by
/// what the Java memory model orders, and not by the order in which the run happened to carry things out, so one run shows the races of many.
///
/// Order comes from monitors, volatile fields and the start and end of threads, which are seen exactly. What happens in code that is not
/// watched, such as the JDK's executors, is not seen; so each call to it counts as if it told everything to everybody who calls such code
/// later, or is called by it. This can hide a race, and never makes one up.
final class Races {
    private static final int MOST_THREADS = 500;

    private static final String LOCK = "lock";

    private static final int PLAIN = 0;
    private static final int VOLATILE = 1;
    private static final int FINAL = 2;

    /// Stands for all code that is not watched.
    private static final Object ELSEWHERE = new Object();

    private static final String READ = " → ";
    private static final String WRITTEN = " = ";

    private static final StackWalker STACK = StackWalker.getInstance();

    /// A thread of the tested code.
    static final class Watched {
        final int number;
        final String name;
        final VectorClock clock = new VectorClock();

        /// The locks of the watched methods that it is in, and what it was calling when they were called: null for those without.
        private @Nullable Object[] locks = new Object[16];

        private @Nullable Object[] called = new Object[16];
        private int depth;

        /// What the thread will have heard of when its current call to other code returns; null: it is in watched code.
        private @Nullable Object calls;

        /// How many classes it initializes: nobody else can see them yet.
        private int initializes;

        /// Whether it reads without a lock, and will ask afterwards whether somebody changed something.
        private boolean isOptimistic;

        /// The value that it read last, and from where.
        private @Nullable Object value;

        private String valueFrom = "";

        /// The lock of which it makes a condition.
        private @Nullable Shadow makesConditionOf;

        Watched(int number, String name) {
            this.number = number;
            this.name = name;
            clock.ticks(number);
        }
    }

    private final Shadows shadows = new Shadows();
    private final VectorClock elsewhere = new VectorClock();
    private final Map<Thread, Watched> threads = new HashMap<>();
    private final Map<String, Integer> fields = new HashMap<>();
    private final Map<Class<?>, Receivers> receivers = new HashMap<>();
    private final @Nullable Interleaving interleaving;
    private final Set<String> lines = new LinkedHashSet<>();
    private final Map<String, Integer> accesses = new HashMap<>();
    private int numbers;
    private boolean isOver;
    private @Nullable Race first;

    /// @param interleaving null: nobody wants to know it
    Races(@Nullable Interleaving interleaving) {
        this.interleaving = interleaving;
    }

    @Nullable Race first() {
        return first;
    }

    // Order

    private static void release(Watched thread, VectorClock to) {
        to.join(thread.clock);
        thread.clock.ticks(thread.number);
    }

    /// A thread is about to start.
    ///
    /// @param by null: the simulation itself
    /// @param thread as the tested code sees it
    Watched starts(@Nullable Watched by, Thread thread) {
        Watched started = new Watched(numbers++, thread.getName());
        isOver |= numbers > MOST_THREADS;
        if (by != null) {
            started.clock.join(by.clock);
            by.clock.ticks(by.number);
        }
        threads.put(thread, started);
        return started;
    }

    /// The thread is back from code that is not watched, whether that returned or threw.
    private void isBack(Watched thread) {
        Object called = thread.calls;
        if (called == null) {
            return;
        }
        thread.calls = null;
        if (ELSEWHERE.equals(called)) {
            thread.clock.join(elsewhere);
        } else if (called instanceof Thread other) {
            Watched ended = threads.get(other);
            if (ended != null && !other.isAlive()) {
                thread.clock.join(ended.clock);
            }
        } else {
            thread.clock.join(shadows.of(called).clock);
        }
    }

    /// A watched method begins.
    ///
    /// @param lock that it holds; null: none
    void enters(Watched thread, @Nullable Object lock) {
        int depth = thread.depth++;
        if (depth == thread.locks.length) {
            thread.locks = Arrays.copyOf(thread.locks, 2 * depth);
            thread.called = Arrays.copyOf(thread.called, 2 * depth);
        }
        thread.locks[depth] = lock;
        thread.called[depth] = thread.calls;
        if (thread.calls != null || (depth == 0 && !isOwnThread())) {
            thread.clock.join(elsewhere);
        }
        thread.calls = null;
        if (lock != null) {
            thread.clock.join(shadows.of(lock).clock);
        }
    }

    /// Whether the first watched method of a thread is what the thread was made for, or a step of an ordeal, and not the task of an executor.
    /// Then it knows only what was known when the thread was started.
    private static boolean isOwnThread() {
        return STACK.walk(frames ->
                frames.filter(frame -> !frame.getClassName().startsWith("dev.ordeal.virtual."))
                        .skip(1)
                        .findFirst()
                        .map(StackWalker.StackFrame::getClassName)
                        .filter(type ->
                                !type.equals("java.lang.Thread")
                                        && !type.equals("java.lang.VirtualThread")
                                        && !type.startsWith("dev.ordeal.junit."))
                        .isEmpty());
    }

    /// A watched method ends, in whatever way.
    void leaves(Watched thread) {
        isBack(thread);
        int depth = --thread.depth;
        Object lock = thread.locks[depth];
        if (lock != null) {
            release(thread, shadows.of(lock).clock);
        }
        thread.calls = thread.called[depth];
        if (thread.calls != null || depth == 0) {
            release(thread, elsewhere);
        }
    }

    void initializes(Watched thread, int classes) {
        thread.initializes += classes;
    }

    void meets(Object object) {
        shadows.meet(object);
    }

    void locks(Watched thread, Object lock, String where) {
        isBack(thread);
        Shadow shadow = shadows.of(lock);
        thread.clock.join(shadow.clock);
        Place place = shadow.place(LOCK);
        place.changed = true;
        place.isUsedBy(thread.number, where, lines);
        log(thread, "locks " + name(thread, lock), "", where, place);
    }

    void unlocks(Watched thread, Object lock) {
        isBack(thread);
        release(thread, shadows.of(lock).clock);
        log(thread, "unlocks " + name(thread, lock), "", null, shadows.of(lock).place(LOCK));
    }

    /// The thread calls code that is not watched.
    ///
    /// @param receiver null: the method is static
    void calls(Watched thread, @Nullable Object receiver, String method, String where) {
        isBack(thread);
        logNothing();
        if (receiver == null) {
            release(thread, elsewhere);
            thread.calls = ELSEWHERE;
            return;
        }
        if (method.equals("wait") && !(receiver instanceof Thread)) {
            release(thread, shadows.of(receiver).clock);
            thread.calls = receiver;
            return;
        }
        Receivers kind = receivers.computeIfAbsent(receiver.getClass(), Receivers::of);
        switch (kind) {
            case SILENT -> {}
            case UNSYNCHRONIZED -> {
                boolean reads = Receivers.reads(method);
                Place content = shadows.of(receiver).place("content");
                content.changed |= !reads && numbers > 1;
                use(thread, content, reads, () -> name(thread, receiver), where);
                log(thread, name(thread, receiver) + "." + method + "()", READ, where, content);
            }
            case THREAD -> thread.calls = receiver;
            case MEETING -> meets(thread, shadows.of(receiver), receiver, method, where);
            case CONDITION -> {
                Shadow lock = shadows.of(receiver).lock;
                Object locked = lock == null ? null : lock.get();
                release(thread, elsewhere);
                thread.calls = ELSEWHERE;
                if (lock != null && locked != null) {
                    meets(thread, lock, locked, method, where);
                }
            }
            case ANYTHING -> {
                release(thread, elsewhere);
                thread.calls = ELSEWHERE;
            }
        }
    }

    private void meets(
            Watched thread, Shadow shadow, Object receiver, String method, String where) {
        thread.isOptimistic = method.equals("tryOptimisticRead");
        thread.makesConditionOf = method.equals("newCondition") ? shadow : null;
        Place place = shadow.place(LOCK);
        place.changed = true;
        place.isUsedBy(thread.number, where, lines);
        log(thread, name(thread, receiver) + "." + method + "()", READ, where, place);
        elsewhere.join(thread.clock);
        release(thread, shadow.clock);
        thread.calls = receiver;
    }

    /// The call has returned.
    void returned(Watched thread) {
        isBack(thread);
    }

    // Memory

    /// The thread reads or changes a field.
    ///
    /// @param target the object, or the class of a static field
    /// @param field with the class in whose name it is used: `com/example/Counter.count`
    void field(Watched thread, Object target, String field, boolean reads, String where) {
        isBack(thread);
        int kind = fields.computeIfAbsent(field, each -> kind(target, each));
        String name = field.substring(field.lastIndexOf('.') + 1);
        thread.valueFrom = name;
        if (kind == FINAL) {
            logNothing();
            return;
        }
        Place place = shadows.of(target).place(field);
        place.changed |= !reads && numbers > 1;
        log(thread, name, reads ? READ : WRITTEN, where, place);
        if (kind == PLAIN) {
            use(thread, place, reads, () -> described(field), where);
            return;
        }
        VectorClock clock = place.clock == null ? new VectorClock() : place.clock;
        place.clock = clock;
        place.isUsedBy(thread.number, where, lines);
        if (reads) {
            thread.clock.join(clock);
        } else {
            release(thread, clock);
        }
    }

    private static String described(String field) {
        String type = field.substring(field.lastIndexOf('/') + 1, field.lastIndexOf('.'));
        return "%s of %s"
                .formatted(field.substring(field.lastIndexOf('.') + 1), type.replace('$', '.'));
    }

    private static int kind(Object target, String field) {
        String owner = field.substring(0, field.lastIndexOf('.')).replace('/', '.');
        String name = field.substring(field.lastIndexOf('.') + 1);
        Class<?> type = target instanceof Class<?> itself ? itself : target.getClass();
        while (type != null && !type.getName().equals(owner)) {
            type = type.getSuperclass();
        }
        for (; type != null; type = type.getSuperclass()) {
            for (Field each : type.getDeclaredFields()) {
                if (each.getName().equals(name)) {
                    int modifiers = each.getModifiers();
                    return Modifier.isFinal(modifiers)
                            ? FINAL
                            : Modifier.isVolatile(modifiers) ? VOLATILE : PLAIN;
                }
            }
        }
        return FINAL; // It is of an interface.
    }

    void element(Watched thread, Object array, int index, boolean reads, String where) {
        isBack(thread);
        Place place = shadows.of(array).element(index);
        place.changed |= !reads && numbers > 1;
        String name = name(thread, array) + "[" + index + "]";
        log(thread, name, reads ? READ : WRITTEN, where, place);
        thread.valueFrom = name;
        use(thread, place, reads, () -> name, where);
    }

    private interface Name {
        String get();
    }

    private void use(Watched thread, Place place, boolean reads, Name name, String where) {
        place.isUsedBy(thread.number, where, lines);
        if (thread.initializes > 0 || thread.isOptimistic || isOver) {
            return;
        }
        int self = thread.number;
        if (place.writer >= 0 && isUnordered(thread, place.writer, place.writtenAt)) {
            found(name, place.writer, "changes", place.writing, thread, reads, where);
        }
        int now = thread.clock.of(self);
        if (reads) {
            place.isReadBy(self, now, where);
            return;
        }
        for (int i = 0; i < place.readers.length; i++) {
            if (isUnordered(thread, place.readers[i], place.readAt[i])) {
                found(name, place.readers[i], "reads", place.reading[i], thread, false, where);
            }
        }
        place.isWrittenBy(self, now, where);
        isOver = shadows.areTooMany();
    }

    private static boolean isUnordered(Watched thread, int other, int time) {
        return other != thread.number && time > thread.clock.of(other);
    }

    private void found(
            Name name,
            int other,
            String did,
            @Nullable String there,
            Watched thread,
            boolean reads,
            String where) {
        if (first == null) {
            String earlier =
                    threads.values().stream()
                            .filter(each -> each.number == other)
                            .map(each -> each.name)
                            .findFirst()
                            .orElse("a thread");
            first =
                    new Race(
                            name.get(),
                            "%s %s it at %s".formatted(earlier, did, there),
                            "%s %s it at %s"
                                    .formatted(thread.name, reads ? "reads" : "changes", where));
        }
    }

    // Where threads take turns

    /// Notes that a line is about to touch memory.
    void counts(String where) {
        accesses.merge(where, 1, Integer::sum);
    }

    /// The lines that touch what several threads use.
    Set<String> lines() {
        return lines;
    }

    /// How often those lines were carried out.
    long accesses() {
        return lines.stream().mapToLong(line -> accesses.getOrDefault(line, 0)).sum();
    }

    // For the reader

    /// What the code calls an object, if the thread has just read it from there.
    @SuppressWarnings("ReferenceEquality") // the same object, whatever it calls equal
    private static String name(Watched thread, Object object) {
        return thread.value == object && !thread.valueFrom.isEmpty()
                ? thread.valueFrom
                : object.getClass().getSimpleName();
    }

    /// The value that the thread has read or is about to write.
    void saw(Watched thread, @Nullable Object value) {
        thread.value = value;
        Shadow lock = thread.makesConditionOf;
        if (lock != null && value != null) {
            shadows.of(value).lock = lock;
            thread.makesConditionOf = null;
        }
        if (interleaving != null) {
            interleaving.value(value);
        }
    }

    boolean wantsValues() {
        return interleaving != null;
    }

    /// @param sign between it and its value
    private void log(
            Watched thread, String what, String sign, @Nullable String where, Place place) {
        if (interleaving != null) {
            interleaving.add(thread.name, what, sign, where, place);
        }
    }

    /// The next value belongs to nothing that is shown.
    private void logNothing() {
        if (interleaving != null) {
            interleaving.addNothing();
        }
    }

    /// The thread lets others go on here.
    void yields(Watched thread) {
        if (interleaving != null) {
            interleaving.yields(thread.name);
        }
    }

    List<String> interleaving() {
        return interleaving == null ? List.of() : interleaving.lines();
    }
}
