package dev.ordeal.applicationchecks.serial;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The partitions of the tables. A description may name a partition, but findings name the partitioned table.
///
/// @param byTable the names of the partitions of each partitioned table
public record Partitions(Map<String, List<String>> byTable) {
    /// The key of the figures of a violation that has its partitions.
    public static final String FIGURE = "partitions";

    /// Returns the check with the name of its table in place of each partition.
    SerialCheck withTablesIn(SerialCheck check) {
        if (byTable.isEmpty() || check.rows() == null) {
            return check;
        }
        Map<String, List<String>> accepted = new TreeMap<>();
        check.accepted()
                .forEach((pair, fields) ->
                        accepted.put(pair, fields.stream().map(this::inTable).toList()));
        // The reader has left out an ignored partition, and the other ones still count.
        List<String> ignored =
                check.ignored().stream()
                        .map(field -> RowsRead.Place.of(field).isPresent() ? inTable(field) : field)
                        .toList();
        return new SerialCheck(
                check.requests(),
                check.starts(),
                check.reads(),
                check.stubs(),
                check.hasSessions(),
                check.hasLogins(),
                check.waits(),
                ignored,
                accepted,
                new SerialCheck.Rows(check.rows().compared().stream().map(this::tableOf).toList()));
    }

    private String tableOf(String name) {
        return byTable.entrySet().stream()
                .filter(table -> table.getValue().contains(name))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(name);
    }

    private String inTable(String field) {
        for (Map.Entry<String, List<String>> table : byTable.entrySet()) {
            for (String partition : table.getValue()) {
                String path = RowsRead.pathOf(partition);
                if (Field.isWithin(field, path)) {
                    return RowsRead.pathOf(table.getKey()) + field.substring(path.length());
                }
            }
        }
        return field;
    }
}
