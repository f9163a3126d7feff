package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Value;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts what a node holds in memory, and compares it with its state. A node that forgets nothing gives right answers until its memory
/// is full, long after the end of a simulated run.
final class Footprint {
    /// What belongs to a node: the classes of the service, and of the bugs that are planted in it.
    private static final List<String> SERVICE = List.of("dev.ordeal.node.", "dev.ordeal.lab.bug.");

    /// A list or map of a node may have one element for each part of its state, and so many more, for example for the messages of a
    /// moment.
    private static final int BESIDES = 60;

    private static final Field[] NONE = {};

    /// The fields of a class of the service in which its objects may hold lists, maps, or objects with such. Most objects are entries and
    /// names, which have none. They are looked up once, by all threads.
    private static final ClassValue<Field[]> HOLDING =
            new ClassValue<>() {
                @Override
                protected Field[] computeValue(Class<?> type) {
                    return isOfService(type) ? holding(type, new HashSet<>()).toArray(NONE) : NONE;
                }
            };

    private final long most;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Found> open = new ArrayDeque<>();

    /// Objects of one kind that refer to each other may be a list, too.
    private final Map<Class<?>, Integer> chains = new HashMap<>();

    private record Found(Object object, String where) {}

    private Footprint(long parts) {
        this.most = parts + BESIDES;
    }

    /// Which list or map of a node has far more elements than its state has parts; empty if none has.
    ///
    /// @param node the object of the service that holds all others
    /// @param parts of its state: see [#parts]
    static Optional<String> excess(Object node, long parts) {
        Footprint footprint = new Footprint(parts);
        footprint.add(node, "");
        return footprint
                .excess()
                .map(what -> "%s, for %s parts of its state".formatted(what, parts));
    }

    private Optional<String> excess() {
        for (Found found = open.poll(); found != null; found = open.poll()) {
            String where = found.where;
            Object object = found.object;
            int size =
                    switch (object) {
                        case Map<?, ?> map -> {
                            map.keySet().forEach(key -> add(key, where));
                            map.values().forEach(value -> add(value, where));
                            yield map.size();
                        }
                        case Collection<?> collection -> {
                            collection.forEach(element -> add(element, where));
                            yield collection.size();
                        }
                        case Object[] array -> {
                            int elements = 0;
                            for (Object element : array) {
                                add(element, where);
                                elements += element == null ? 0 : 1;
                            }
                            yield elements;
                        }
                        default -> 0;
                    };
            if (size > most) {
                return Optional.of("%s has %s elements".formatted(where, size));
            }
            for (Field field : HOLDING.get(object.getClass())) {
                Object value = value(field, object);
                add(value, name(field));
                if (value != null
                        && value.getClass() == object.getClass()
                        && chains.merge(value.getClass(), 1, Integer::sum) > most) {
                    return Optional.of(
                            "a chain of %s is longer than %s".formatted(name(field), most));
                }
            }
        }
        return Optional.empty();
    }

    private void add(@Nullable Object object, String where) {
        if (object != null && mayHold(object) && seen.add(object)) {
            open.add(new Found(object, where));
        }
    }

    private static boolean mayHold(Object object) {
        return object instanceof Collection<?>
                || object instanceof Map<?, ?>
                || object instanceof Object[]
                || HOLDING.get(object.getClass()).length > 0;
    }

    /// A snapshot on its way has as many parts as its size requires.
    private static boolean isOfService(Class<?> type) {
        return SERVICE.stream().anyMatch(type.getName()::startsWith)
                && !type.getSimpleName().equals("Incoming");
    }

    private static List<Field> holding(Class<?> type, Set<Class<?>> around) {
        around.add(type);
        List<Field> fields = new ArrayList<>();
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && mayHold(field.getType(), around)
                        && field.trySetAccessible()) {
                    fields.add(field);
                }
            }
        }
        around.remove(type);
        return fields;
    }

    /// Whether an object in a field of this type may hold others. Of a type that is not final, it may be of any other class.
    private static boolean mayHold(Class<?> type, Set<Class<?>> around) {
        if (type.isPrimitive() || type.isEnum()) {
            return false;
        }
        if (type.isArray()) {
            return !type.getComponentType().isPrimitive();
        }
        if (!Modifier.isFinal(type.getModifiers()) || around.contains(type)) {
            return true;
        }
        return isOfService(type) && !holding(type, around).isEmpty();
    }

    private static @Nullable Object value(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String name(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    /// The number of parts of a state machine's state: keys, elements of lists, sessions.
    static long parts(MachineState state) {
        long elements = 0;
        for (Value value : state.values().values()) {
            elements +=
                    switch (value) {
                        case Value.Text text -> 0;
                        case Value.Elements(var list) -> list.size();
                        case Value.Declared(var names) -> names.size();
                    };
        }
        return state.values().size() + elements + state.sessions().size();
    }
}
