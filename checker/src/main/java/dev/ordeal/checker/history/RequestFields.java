package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.UnreadField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects the fields of a file's requests that the model does not read, and finds those that may matter. A field does not matter if it
/// never varies, or if it only names a client, a node, a time or the request itself.
public final class RequestFields {
    /// Below this many fields, the parts of an object are fields of their own. An object may have a new key in each request.
    private static final int MAX_FIELDS = 100;

    private static final String WHO =
            "(client|clerk|caller|process|proc|worker|thread|session|goroutine|conn(ection)?|node|server|host|replica|member|peer|leader|endpoint|target|coordinator)"
                    + "(id|name|num(ber)?|index|addr(ess)?)?|[pt]id|addr(ess)?|port";

    private static final String WHEN =
            ".*(time(stamp)?|timeout|deadline|latency|elapsed)%1$s|(t|ts|wall(clock)?|took|(created|sent|started|issued|recorded|logged|received)at)%1$s"
                    .formatted(TimeUnits.SUFFIX);

    private static final String WHICH_REQUEST =
            "(op(eration)?|req(uest)?|call|cmd|command|msg|message|trace|span|correlation|txn?|run)(id|num(ber)?|no|index)|seq(uence)?(id|num(ber)?|no)?|attempts?|retries|metadata";

    private static final String INCIDENTAL = String.join("|", WHO, WHEN, WHICH_REQUEST);

    /// A second name for the operation differs between operations, and still says nothing new.
    private static final String OPERATION =
            "f|(op(eration)?|request)?(type|kind|name|code)|op(eration)?|method|action|function|cmd|command|verb|label";

    /// A condition matters even if all requests have the same one, such as `If-None-Match: *`.
    private static final String CONDITION =
            "(only)?if.+|expect.*|prev(exist|index).*|[nx]x|(pre)?conditions?";

    /// These can only keep a change from succeeding, so they never explain a violation.
    private static final String VERSION_CONDITION =
            "(if|expected|prev)?(ver(sion)?|(mod)?rev(ision)?|etag)|ifmatch";

    /// These change what an operation does. Even if they never vary, they may explain a violation.
    private static final String EFFECT =
            ".*(ttl|expir|lease(duration|time)).*|[ep]x|delta|amount|by|step|count|permits|limit";

    private record Use(String path, String f) {}

    /// What the requests of one operation have in one field, leaving out zero values.
    private static final class Seen {
        final long line;
        final Object first;
        final Set<String> keys = new HashSet<>();
        long count;
        boolean varies;

        Seen(long line, Object first) {
            this.line = line;
            this.first = first;
        }
    }

    private final Vocabulary vocabulary;
    private final Map<Use, Seen> seen = new LinkedHashMap<>();
    private final SortedSet<String> paths = new TreeSet<>();
    private final Set<String> sometimesZero = new HashSet<>();

    /// The values of fields named `id`. If one is repeated, the field names an object rather than a request.
    private final Set<Object> ids = new HashSet<>();

    private boolean repeatsIds;

    public RequestFields(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    /// Whether a value is one that Go writes for a field that was never set.
    public static boolean isZero(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case String text -> text.isEmpty();
            case Long number -> number == 0;
            case Boolean flag -> !flag;
            case List<?> list -> list.isEmpty();
            case Map<?, ?> map -> map.values().stream().allMatch(RequestFields::isZero);
            default -> false;
        };
    }

    /// Whether the name of a field says that it holds a condition.
    public static boolean isCondition(String name) {
        return Fields.matches(name, CONDITION);
    }

    /// Records a field that the model does not read.
    public void add(
            long line, String f, @Nullable Object key, String path, @Nullable Object value) {
        if (value == null) {
            return;
        }
        String name = UnreadField.nameOf(path);
        boolean isExplained =
                FieldRoles.isExplained(path) || name.startsWith("@") || path.startsWith("_");
        boolean isIncidental = Fields.matches(name, INCIDENTAL) && !mayChangeTheMeaning(name);
        if (value instanceof Map<?, ?> parts
                && !isExplained
                && !isIncidental
                && !isCondition(name)
                && paths.size() < MAX_FIELDS) {
            parts.forEach((part, content) -> add(line, f, key, path + "." + part, content));
            return;
        }
        paths.add(path);
        boolean repeatsKey = Fields.matches(name, "name|url|path") && value.equals(key);
        if (isExplained || isIncidental || repeatsKey) {
            return;
        }
        if (isZero(value)) {
            sometimesZero.add(path);
            return;
        }
        repeatsIds |= name.equals("id") && !ids.add(value);
        Seen field = seen.computeIfAbsent(new Use(path, f), use -> new Seen(line, value));
        field.count++;
        field.varies |= !field.first.equals(value);
        field.keys.add(String.valueOf(key));
    }

    private static boolean mayChangeTheMeaning(String name) {
        return isCondition(name) || Fields.matches(name, EFFECT);
    }

    /// The paths of all recorded fields.
    public SortedSet<String> paths() {
        return paths;
    }

    /// Returns the same history, whose [doubts][History#doubts] name the fields that may matter.
    public History attachTo(History history) {
        if (seen.isEmpty()) {
            return history;
        }
        Map<String, Long> requests = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            requests.merge(history.f(i), 1L, Long::sum);
        }
        return attachTo(history, requests);
    }

    /// The same for a history in which operations may have got other names.
    ///
    /// @param requests the number of requests of each operation in the file
    History attachTo(History history, Map<String, Long> requests) {
        List<UnreadField> unread = new ArrayList<>();
        seen.forEach((use, field) -> {
            String name = UnreadField.nameOf(use.path);
            if (name.equals("id") && !repeatsIds) {
                return;
            }
            boolean isFencingToken =
                    Fields.matches(name, Fields.TOKEN) && field.first instanceof Long;
            boolean mayHideViolation =
                    isCondition(name) || isFencingToken || varies(use, field, requests);
            boolean onlyRestricts =
                    Fields.matches(name, VERSION_CONDITION)
                            && vocabulary.denial(use.f) != Denial.NOTHING;
            if (mayHideViolation || Fields.matches(name, EFFECT)) {
                String conditional = use.f.equals("delete") ? "compare-and-delete" : "cas";
                boolean mayBeExpected =
                        history.columns.verbatim
                                && use.f.matches("put|write|delete")
                                && vocabulary.operations().containsKey(conditional);
                Set<String> excused = onlyRestricts ? Set.of() : field.keys;
                unread.add(
                        new UnreadField(
                                use.path,
                                use.f,
                                field.line,
                                mayHideViolation,
                                excused,
                                mayBeExpected));
            }
        });
        return history.with(history.doubts().withUnread(unread));
    }

    /// Whether the requests of an operation differ in a field, or those of another operation have another value in it.
    private boolean varies(Use use, Seen field, Map<String, Long> requests) {
        if (field.varies
                || sometimesZero.contains(use.path)
                || field.count < requests.getOrDefault(use.f, 0L)) {
            return true;
        }
        return !Fields.matches(UnreadField.nameOf(use.path), OPERATION)
                && seen.entrySet().stream()
                        .anyMatch(other ->
                                other.getKey().path.equals(use.path)
                                        && !other.getValue().first.equals(field.first));
    }
}
