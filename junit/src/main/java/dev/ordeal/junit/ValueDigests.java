package dev.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Digests objects by their contents, so that equal ones have the same digest in every JVM. It follows collections, records, the values
/// that lambdas have captured, and the user's own objects. Of a library's object it notes only that there is one, because connections
/// and loggers differ between JVMs without making a difference.
final class ValueDigests {
    private static final int MAX_DEPTH = 40;

    /// The types whose text is their value.
    private static final List<Class<?>> PLAIN =
            List.of(
                    CharSequence.class,
                    Boolean.class,
                    Character.class,
                    Byte.class,
                    Short.class,
                    Integer.class,
                    Long.class,
                    Float.class,
                    Double.class,
                    BigInteger.class,
                    BigDecimal.class,
                    AtomicBoolean.class,
                    Class.class,
                    Path.class,
                    File.class,
                    URI.class,
                    UUID.class,
                    TemporalAmount.class,
                    TemporalAccessor.class);

    /// Our own classes that consist of what the user has passed.
    private static final List<Class<?>> DESCRIPTIONS =
            List.of(TestServer.class, TestClient.class, ServerSystem.class);

    private final Predicate<Class<?>> isUsers;
    private final UnaryOperator<String> normalize;
    private final IdentityHashMap<Object, String> digests = new IdentityHashMap<>();
    private final List<Class<?>> usersClasses = new ArrayList<>();

    /// @param normalize replaces what a text may say differently in each JVM
    ValueDigests(Predicate<Class<?>> isUsers, UnaryOperator<String> normalize) {
        this.isUsers = isUsers;
        this.normalize = normalize;
    }

    String digest(@Nullable Object value) {
        return digest(value, 0);
    }

    /// Whether an earlier digest has included this object.
    boolean hasSeen(Object value) {
        return digests.containsKey(value);
    }

    /// The user's classes whose objects or lambdas the digests have included.
    List<Class<?>> usersClasses() {
        return usersClasses.stream().distinct().toList();
    }

    private String digest(@Nullable Object value, int depth) {
        if (value == null || depth > MAX_DEPTH) {
            return "null";
        }
        // An object that contains itself finds this entry.
        String known = digests.putIfAbsent(value, "cycle");
        if (known != null) {
            return known;
        }
        String text;
        try {
            text = describe(value, depth + 1);
        } catch (ConcurrentModificationException e) {
            text = "changing";
        }
        String digest = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 13);
        digests.put(value, digest);
        return digest;
    }

    private String describe(Object value, int depth) {
        Class<?> type = value.getClass();
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        if (PLAIN.stream().anyMatch(plain -> plain.isInstance(value))) {
            return "'" + normalize.apply(value.toString());
        }
        Optional<Stream<?>> elements = findElements(value);
        if (elements.isPresent()) {
            Stream<String> parts = elements.get().map(element -> digest(element, depth));
            boolean isUnordered = value instanceof Set || value instanceof Map;
            return (isUnordered ? parts.sorted() : parts).toList().toString();
        }
        // The name of a lambda ends with its address.
        String name = type.getName().replaceFirst("\\$\\$Lambda.*", "");
        Class<?> owner = type.isHidden() ? type.getNestHost() : type;
        if (isUsers.test(owner)) {
            usersClasses.add(owner);
        } else if (!type.isRecord()
                && !type.isHidden()
                && DESCRIPTIONS.stream().noneMatch(own -> own.isInstance(value))) {
            return name.startsWith("dev.ordeal.") ? name : "object";
        }
        return name
                + findFields(type).stream()
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .map(field -> digest(read(field, value), depth))
                        .toList();
    }

    /// Empty unless the value is an array or a container of the JDK. That of a library may load its elements from anywhere.
    private static Optional<Stream<?>> findElements(Object value) {
        if (value.getClass().isArray()) {
            return Optional.of(
                    IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)));
        }
        if (!value.getClass().getName().startsWith("java.")) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (value) {
                    case Collection<?> collection -> Arrays.stream(collection.toArray());
                    case Map<?, ?> map -> Arrays.stream(map.entrySet().toArray());
                    case Map.Entry<?, ?> entry -> Stream.of(entry.getKey(), entry.getValue());
                    case Optional<?> optional -> optional.stream();
                    case AtomicReference<?> reference -> Stream.ofNullable(reference.get());
                    default -> null;
                });
    }

    /// Returns the fields that count, also inherited ones: all readable ones except those that are transient, or static and added by
    /// a compiler or an agent.
    static List<Field> findFields(Class<?> type) {
        try {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .filter(each -> !each.getName().startsWith("java."))
                    .flatMap(each ->
                            Stream.of(each.getDeclaredFields())
                                    .sorted(Comparator.comparing(Field::getName)))
                    .filter(field -> !Modifier.isTransient(field.getModifiers()))
                    .filter(field ->
                            !(field.isSynthetic() && Modifier.isStatic(field.getModifiers())))
                    .filter(Field::trySetAccessible)
                    .toList();
        } catch (NoClassDefFoundError e) {
            // A field has the type of an optional library that is missing.
            return List.of();
        }
    }

    /// Returns null if the field's class cannot be initialized.
    static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException | LinkageError e) {
            return null;
        }
    }
}
