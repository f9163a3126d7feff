package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A register whose changes can be watched: `watch` returns the values that were written, in order, without gaps and duplicates,
/// from any of them up to the end of the watch. It also has `put` (or `write`), `get` (or `read`), `delete` and `cas`.
///
/// The value of a watch may be the revision from which it watches. As in etcd, a store begins at revision 1, and each change of any key
/// raises it. The model sees one key, so it knows only the latest change with which such a watch may begin: that if no other key changed.
/// The judge compares the revisions of all keys afterwards.
@Knows(
        reads = "get read watch",
        writes = "put write",
        changes = "delete",
        refusable = "cas",
        also = {Also.GET, Also.PUT, Also.DELETE, Also.CAS})
public record WatchedRegister(String name) implements OwnModel<List<Object>> {
    /// The revision of a store's first change.
    private static final long FIRST_REVISION = 2;

    @Override
    public List<Object> initial() {
        return SharedList.empty();
    }

    @Override
    public Optional<List<Object>> step(List<Object> changes, Call call) {
        Object now = changes.isEmpty() ? Absent.ABSENT : changes.getLast();
        return switch (call.f()) {
            case "put", "write" -> Optional.of(with(changes, call.argument()));
            case "delete" ->
                    Optional.of(now == Absent.ABSENT ? changes : with(changes, Absent.ABSENT));
            case "get", "read" -> only(call.couldSee(now), changes);
            case "cas" ->
                    OwnModel.cas(now, call)
                            .map(after -> call.mayHaveHappened() ? with(changes, after) : changes);
            case "watch" -> only(call.couldSee(Absent.ABSENT) || shows(changes, call), changes);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    private static boolean shows(List<Object> changes, Call watch) {
        Object answer = watch.result() instanceof Result.Value(Object value) ? value : List.of();
        if (!(answer instanceof List<?> seen)) {
            throw new IllegalArgumentException("a watch answers a list of values, not " + answer);
        }
        int begin = Collections.indexOfSubList(changes, seen);
        return begin >= 0
                && !(watch.argument() instanceof Long revision
                        && begin > Math.max(0, revision - FIRST_REVISION));
    }

    private static List<Object> with(List<Object> changes, Object value) {
        return SharedList.of(changes).with(changes.size(), value);
    }
}
