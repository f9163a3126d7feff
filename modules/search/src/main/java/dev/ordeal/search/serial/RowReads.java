package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The read of the database's rows at the end of an episode. Only the survey shows which tables look like logs, so the read carries their
/// names into each later history, which can then be checked on its own.
final class RowReads {
    /// A table to which so many different requests add rows is taken for a log or a feed.
    private static final int WRITERS_OF_LOG = 4;

    private final boolean isOn;
    private @Nullable Object argument;

    RowReads(SerialCheck check) {
        isOn = check.rows() != null;
    }

    /// None unless the description asks for it.
    List<Request> reads() {
        return isOn
                ? List.of(
                        new Request(
                                0,
                                new Operation(RowsRead.OPERATION, SerialKeys.COMMON_KEY, argument)))
                : List.of();
    }

    /// @param grownTables for each request, the tables to which it adds rows
    void learn(List<List<String>> grownTables) {
        List<String> all = grownTables.stream().flatMap(List::stream).toList();
        List<String> logs =
                all.stream()
                        .filter(table -> Collections.frequency(all, table) >= WRITERS_OF_LOG)
                        .distinct()
                        .sorted()
                        .toList();
        argument = logs.isEmpty() ? null : Map.of(RowsRead.LOGS, logs);
    }

    /// Takes over what an earlier search has learned.
    void learnFrom(Episode stored) {
        stored.reads().stream()
                .map(Request::operation)
                .filter(read -> read.f().equals(RowsRead.OPERATION))
                .forEach(read -> argument = read.argument());
    }
}
