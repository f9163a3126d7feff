package dev.ordeal.checker.data;

import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the calls that a faulty system could have recorded in place of a real one.
final class Falsifications {
    /// So many elements or fields of an answer are changed, one at a time.
    private static final int MAX_PARTS = 8;

    private static final int MAX_DEPTH = 3;

    /// Added to a number, to get one far outside its usual range.
    private static final long FAR = 1_000_000;

    private Falsifications() {}

    static Call withAnswer(Call call, Object answer) {
        return new Call(
                call.f(), call.key(), call.argument(), new Result.Value(answer), call.outcome());
    }

    /// The call as refused if it was done, and as done if it was refused.
    static Call withOppositeOutcome(Call call) {
        Outcome opposite = call.outcome() == Outcome.OK ? Outcome.FAILED : Outcome.OK;
        return new Call(call.f(), call.key(), call.argument(), new Result.Unknown(), opposite);
    }

    /// Invents answers that differ from this one, and mostly have its form. A model that only checks an invariant, such as a
    /// constant total, rightly accepts every answer that a correct system has given.
    static List<Object> inventAnswers(Object answer) {
        return answer == Absent.ABSENT
                ? List.of("1", 1L)
                : Stream.concat(change(answer, MAX_DEPTH).stream(), Stream.of(Absent.ABSENT))
                        .toList();
    }

    private static List<Object> change(Object value, int depth) {
        return switch (value) {
            case Boolean truth -> List.of(!truth);
            case Long number -> List.of(number + 1, -Math.abs(number) - 1, number + FAR);
            case Number number ->
                    List.of(number.doubleValue() + 1, -Math.abs(number.doubleValue()) - 1);
            case String text -> List.of(text + "1", "-" + text);
            case List<?> list when depth > 0 -> changeList(list, depth - 1);
            case Map<?, ?> map when depth > 0 -> changeFields(map, depth - 1);
            default -> List.of();
        };
    }

    /// Drops an element, repeats one, reverses the order, and changes single elements.
    private static List<Object> changeList(List<?> list, int depth) {
        if (list.isEmpty()) {
            return List.of(List.of("1"), List.of(1L));
        }
        List<Object> repeated = new ArrayList<>(list);
        repeated.add(list.getLast());
        List<Object> lists = new ArrayList<>();
        lists.add(list.subList(0, list.size() - 1));
        lists.add(Collections.unmodifiableList(repeated));
        lists.add(list.reversed());
        for (int place = 0; place < Math.min(list.size(), MAX_PARTS); place++) {
            for (Object element : changePart(list.get(place), depth)) {
                List<Object> changed = new ArrayList<>(list);
                changed.set(place, element);
                lists.add(Collections.unmodifiableList(changed));
            }
        }
        return Collections.unmodifiableList(lists);
    }

    private static List<Object> changeFields(Map<?, ?> map, int depth) {
        List<Object> maps = new ArrayList<>();
        for (Map.Entry<?, ?> field : map.entrySet().stream().limit(MAX_PARTS).toList()) {
            for (Object value : changePart(field.getValue(), depth)) {
                Map<Object, Object> changed = new LinkedHashMap<>(map);
                changed.put(field.getKey(), value);
                maps.add(Collections.unmodifiableMap(changed));
            }
        }
        return maps;
    }

    private static List<Object> changePart(@Nullable Object part, int depth) {
        return part == null ? List.of() : change(part, depth);
    }
}
