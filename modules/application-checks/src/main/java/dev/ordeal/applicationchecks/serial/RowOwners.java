package dev.ordeal.applicationchecks.serial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Decides to which episode a changed row belongs. A job may change it long after its episode, so a row that names a key, or that refers
/// to a row of a key, belongs to that key. Any other belongs to the episode in which it was read.
final class RowOwners {
    /// The ids that can be recognized within a text: those of a sequence that the run has moved, and UUIDs.
    static final Pattern ID =
            Pattern.compile(
                    "(?<!\\d)[1-9]\\d{8}(?!\\d)|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// @param isCertain whether the row leads to its key, and was not only read in that episode
    record Owned(RowChange change, String key, boolean isCertain, long nanos) {}

    final List<Owned> all = new ArrayList<>();

    /// By the id of a new row, its owner.
    final Map<String, Owned> byId = new HashMap<>();

    private final Map<List<String>, Owned> byRow = new HashMap<>();
    private final Set<String> warmUps;
    private final Set<String> keys;

    /// @param warmUps the keys of the first episodes. They create what all others share, such as users
    RowOwners(Set<String> keys, Set<String> warmUps) {
        this.keys = keys;
        this.warmUps = warmUps;
    }

    /// Adds the changes of one read, which the episode with this key has made.
    void add(List<RowChange> changes, String key, long nanos) {
        List<RowChange> open = new ArrayList<>(changes);
        int earlier;
        do {
            earlier = open.size();
            open.removeIf(change -> {
                Optional<String> owner = ownerOf(change, key);
                owner.ifPresent(found -> add(new Owned(change, found, true, nanos)));
                return owner.isPresent();
            });
        } while (open.size() < earlier);
        open.forEach(change -> add(new Owned(change, key, false, nanos)));
    }

    private void add(Owned owned) {
        all.add(owned);
        RowChange change = owned.change;
        if (change.before() == null) {
            byRow.put(List.of(change.table(), change.id()), owned);
            if (ID.matcher(change.id()).matches()) {
                byId.putIfAbsent(change.id(), owned);
            }
        }
    }

    private Optional<String> ownerOf(RowChange change, String current) {
        Owned creation = byRow.get(List.of(change.table(), change.id()));
        if (change.before() != null
                && (creation == null || (warmUps.contains(creation.key) && !creation.isCertain))) {
            // All episodes share this row, whichever of them it names.
            return Optional.empty();
        }
        String text = change.before() + " " + change.after();
        Stream<Owned> referred =
                ID.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .map(byId::get)
                        .filter(Objects::nonNull)
                        .filter(owned -> owned.key.equals(current) || !warmUps.contains(owned.key));
        Stream<String> ofRows =
                Stream.concat(Stream.ofNullable(creation), referred)
                        .filter(owned -> owned.isCertain || !owned.key.equals(current))
                        .map(Owned::key);
        List<String> owners =
                Stream.concat(SerialKeys.allIn(text).stream().filter(keys::contains), ofRows)
                        .toList();
        return owners.contains(current) ? Optional.of(current) : owners.stream().findFirst();
    }
}
