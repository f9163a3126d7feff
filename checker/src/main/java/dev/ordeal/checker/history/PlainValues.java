package dev.ordeal.checker.history;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Converts between the objects of a user's code and the values of a history, which are those of JSON. A record becomes a map of its
/// components, a set a sorted list, an enum its name, and every whole number a `Long`.
public final class PlainValues {
    /// Marks an object that stands for null where null is not allowed.
    public interface Nothing {}

    /// Loaded only if somebody asks for a record or a collection.
    private static final class Mapper {
        static final ObjectMapper JSON =
                new ObjectMapper()
                        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                        .enable(DeserializationFeature.USE_LONG_FOR_INTS)
                        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT);

        private Mapper() {}
    }

    /// Says that an object has no form in a history.
    public static final class NoValueException extends IllegalArgumentException {
        private NoValueException(Object object) {
            super(
                    "a history cannot hold a %s, only texts, numbers, booleans, enums, null, and records, lists, sets and maps of these"
                            .formatted(object.getClass().getTypeName()));
        }
    }

    /// The accessors of each record class, in the order of its components. Looking them up takes much longer than calling them.
    private static final ClassValue<List<Method>> ACCESSORS =
            new ClassValue<>() {
                @Override
                protected List<Method> computeValue(Class<?> type) {
                    List<Method> accessors =
                            Arrays.stream(type.getRecordComponents())
                                    .map(RecordComponent::getAccessor)
                                    .toList();
                    accessors.forEach(Method::trySetAccessible);
                    return accessors;
                }
            };

    private PlainValues() {}

    /// Returns the value that a history holds for an object; null for an absent one.
    ///
    /// @throws NoValueException if the object or one of its parts has no such form
    public static @Nullable Object convert(@Nullable Object object) {
        return switch (object) {
            case null -> null;
            case String text -> text;
            case Long number -> number;
            case Boolean truth -> truth;
            case Number number -> Numbers.exact(number);
            case Nothing nothing -> null;
            case Optional<?> optional -> convert(optional.orElse(null));
            case Enum<?> constant -> constant.name();
            case CharSequence text -> text.toString();
            case Character character -> character.toString();
            case UUID id -> id.toString();
            case Set<?> set -> {
                List<@Nullable Object> elements = convertEach(set);
                elements.sort(Comparator.comparing(String::valueOf));
                yield Collections.unmodifiableList(elements);
            }
            case Collection<?> list -> Collections.unmodifiableList(convertEach(list));
            case Map<?, ?> map -> convertMap(map);
            case Record record -> convertRecord(record);
            default -> throw new NoValueException(object);
        };
    }

    /// Whether two objects [convert][#convert] to equal values. A search asks this at every step, so it compares records and lists
    /// part by part, without converting them, and stops at the first difference.
    ///
    /// @throws NoValueException if a part that it compares has no form in a history
    public static boolean haveSameForm(@Nullable Object object, @Nullable Object recorded) {
        if (object instanceof String || object instanceof Long) {
            return object.equals(
                    object.getClass().isInstance(recorded) ? recorded : convert(recorded));
        }
        if (object instanceof List<?> list && recorded instanceof List<?> other) {
            return haveSameElements(list, other);
        }
        if (object instanceof Collection<?> many
                && recorded instanceof Collection<?> other
                && many.size() != other.size()) {
            return false;
        }
        if (object instanceof Record record
                && !(object instanceof Nothing
                        || object instanceof Map
                        || object instanceof Collection
                        || object instanceof CharSequence)
                && recorded instanceof Map<?, ?> fields
                && hasOnlyTextKeys(fields)) {
            return haveSameFields(record, fields);
        }
        return Objects.equals(convert(object), convert(recorded));
    }

    private static boolean haveSameElements(List<?> list, List<?> other) {
        if (list.size() != other.size()) {
            return false;
        }
        Iterator<?> others = other.iterator();
        for (Object element : list) {
            if (!haveSameForm(element, others.next())) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasOnlyTextKeys(Map<?, ?> map) {
        for (Object key : map.keySet()) {
            if (!(key instanceof String)) {
                return false;
            }
        }
        return true;
    }

    private static boolean haveSameFields(Record record, Map<?, ?> fields) {
        List<Method> accessors = ACCESSORS.get(record.getClass());
        if (accessors.size() != fields.size()) {
            return false;
        }
        for (Method accessor : accessors) {
            String name = accessor.getName();
            if (!haveSameForm(readComponent(record, accessor), fields.get(name))
                    || !fields.containsKey(name)) {
                return false;
            }
        }
        return true;
    }

    private static List<@Nullable Object> convertEach(Collection<?> elements) {
        List<@Nullable Object> values = new ArrayList<>(elements.size());
        elements.forEach(element -> values.add(convert(element)));
        return values;
    }

    /// The keys become texts, as in a file. They are sorted, since the order of `Map.of` differs between two runs.
    private static Object convertMap(Map<?, ?> map) {
        Map<String, @Nullable Object> entries = new TreeMap<>();
        map.forEach((key, value) -> entries.put(String.valueOf(convert(key)), convert(value)));
        return Collections.unmodifiableMap(entries);
    }

    private static Object convertRecord(Record record) {
        Map<String, @Nullable Object> fields = readComponents(record);
        fields.replaceAll((name, value) -> convert(value));
        return Collections.unmodifiableMap(fields);
    }

    /// Returns the components of a record by name, in their order. The record need not be public.
    public static Map<String, @Nullable Object> readComponents(Record record) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (Method accessor : ACCESSORS.get(record.getClass())) {
            fields.put(accessor.getName(), readComponent(record, accessor));
        }
        return fields;
    }

    private static @Nullable Object readComponent(Record record, Method accessor) {
        try {
            return accessor.invoke(record);
        } catch (IllegalAccessException e) {
            throw new NoValueException(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + accessor, e);
        }
    }

    /// Reads a value of a history as an object of this type; null if it is absent.
    ///
    /// @throws IllegalArgumentException if it does not fit, for example because it has a field that the record lacks
    public static <T> @Nullable T read(@Nullable Object value, Class<T> type) {
        Object plain = convert(value);
        if (type.isInstance(plain) || (plain == null && !type.isPrimitive())) {
            return type.cast(plain);
        }
        try {
            return Mapper.JSON.convertValue(plain, type);
        } catch (IllegalArgumentException e) {
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new IllegalArgumentException(
                    "%s is no %s: %s".formatted(plain, type.getSimpleName(), why), e);
        }
    }
}
