package dev.ordeal.descriptions.operations;

import dev.ordeal.nemesis.system.OwnLoad;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// An operation as the statements of one [Transaction]. Placeholders become parameters, and the columns of a statement's first row are variables for the later ones.
///
/// @param shape of the last rows that a statement returns
/// @param refused beginnings of SQLSTATEs, and [#NO_ROWS]
public record SqlCall(List<String> statements, Shape shape, List<String> refused) implements Call {
    /// A statement finds or changes no row.
    public static final String NO_ROWS = "no-rows";

    public enum Shape {
        /// A list with an object for each row.
        ROWS,
        /// The first column of the first row; absent without one.
        VALUE,
        /// The first column.
        LIST,
        /// The second column by the first.
        MAP
    }

    @Override
    public Set<String> variables() {
        Set<String> needed = new TreeSet<>();
        Set<String> possibleColumns = new HashSet<>();
        for (String statement : statements) {
            Variables.namesIn(statement).stream()
                    .filter(name -> name.equals(OwnLoad.VALUE) || !possibleColumns.contains(name))
                    .forEach(needed::add);
            possibleColumns.addAll(List.of(statement.split("\\W+")));
        }
        return needed;
    }
}
