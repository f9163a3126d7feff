package dev.ordeal.checker.commit;

import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The log that the nodes committed, according to their records, and the fate of the clients' commands in it. All checks that need
/// the log use it. If nodes disagree, which [CommitRules] reports, it is the log of the first node. One thread at a time; any
/// thread may ask about commands.
public final class Committed {
    /// Nodes apply consecutive indexes, so that one page serves many lookups; indexes that are far apart need a page each.
    private static final int PAGE_BITS = 5;

    private final SortedMap<Long, @Nullable Applied[]> pages = new TreeMap<>();

    /// The page of the last lookup, which the next one probably needs too.
    private long pageNumber;

    private @Nullable Applied[] page = page(0);
    private final List<Applied> entries = new ArrayList<>();

    /// For each entry of the log, by its place from 0; null without a command.
    private final List<@Nullable Command> ofEntries;

    /// For each operation; null without a command.
    private final @Nullable Command[] ofOperations;

    private final Map<String, Command> byId;
    private final Function<Applied, @Nullable String> idOfEntry;

    /// By command, the records that are not in this log, because an earlier node has another command at their index.
    private final Map<String, List<Applied>> displaced = new HashMap<>();

    private boolean hasDiverged;

    /// A command of a client, in its history, in the log or in both.
    static final class Command {
        /// The last operation that requested it; -1 if there is none.
        int operation = -1;

        /// The first entry that contains it.
        @Nullable Applied first;

        /// The first entry that contains it and was applied.
        @Nullable Applied effective;

        /// The place of that entry, from 1; 0 if it was never applied.
        int effect;

        /// The entry that tells what became of it.
        @Nullable Applied entry() {
            return effective != null ? effective : first;
        }
    }

    public Committed(History history, List<NodeStreams> nodes) {
        this(history, nodes, history::command, Applied::command);
    }

    Committed(
            History history,
            List<NodeStreams> nodes,
            IntFunction<@Nullable String> idOfOperation,
            Function<Applied, @Nullable String> idOfEntry) {
        this.idOfEntry = idOfEntry;
        for (NodeStreams node : nodes) {
            for (Applied entry : node.applied()) {
                if (entry.isSnapshot()) {
                    continue;
                }
                Applied known = at(entry.index());
                if (known == null) {
                    page[place(entry.index())] = entry;
                    continue;
                }
                String id = idOfEntry.apply(entry);
                hasDiverged |=
                        known.term() != entry.term() || !Objects.equals(id, idOfEntry.apply(known));
                if (id != null && !id.equals(idOfEntry.apply(known))) {
                    displaced.computeIfAbsent(id, first -> new ArrayList<>()).add(entry);
                }
            }
        }
        for (@Nullable Applied[] some : pages.values()) {
            Arrays.stream(some).filter(Objects::nonNull).forEach(entries::add);
        }
        byId = HashMap.newHashMap(history.size());
        ofOperations = new @Nullable Command[history.size()];
        for (int i = 0; i < history.size(); i++) {
            String id = idOfOperation.apply(i);
            if (id != null) {
                Command command = byId.computeIfAbsent(id, unknown -> new Command());
                command.operation = i;
                ofOperations[i] = command;
            }
        }
        ofEntries = new ArrayList<>(entries.size());
        for (Applied entry : entries) {
            String id = idOfEntry.apply(entry);
            Command command =
                    id == null || id.isEmpty()
                            ? null
                            : byId.computeIfAbsent(id, unknown -> new Command());
            ofEntries.add(command);
            if (command == null) {
                continue;
            }
            if (command.first == null) {
                command.first = entry;
            }
            if (entry.applied() && command.effective == null) {
                command.effective = entry;
                command.effect = ofEntries.size();
            }
        }
    }

    /// The first record of any node for each index, in the order of the log.
    List<Applied> entries() {
        return entries;
    }

    @Nullable Applied at(long index) {
        long number = index >> PAGE_BITS;
        if (number != pageNumber) {
            page = page(number);
            pageNumber = number;
        }
        return page[place(index)];
    }

    private @Nullable Applied[] page(long number) {
        return pages.computeIfAbsent(number, n -> new Applied[1 << PAGE_BITS]);
    }

    private static int place(long index) {
        return (int) index & ((1 << PAGE_BITS) - 1);
    }

    /// The command in an entry.
    ///
    /// @param place of the entry, from 0
    @Nullable Command ofEntry(int place) {
        return ofEntries.get(place);
    }

    @Nullable Command ofOperation(int operation) {
        return ofOperations[operation];
    }

    /// The command in any node's record, if the history or the log has it.
    @Nullable Command in(Applied entry) {
        return byId.get(idOfEntry.apply(entry));
    }

    /// The records of a command on nodes whose logs differ from this one.
    List<Applied> displaced(@Nullable String id) {
        return displaced.getOrDefault(id, List.of());
    }

    /// Whether an operation has taken effect in the log, and no node has ever applied another entry than the others did.
    public boolean hasKept(int operation) {
        Command command = operation < ofOperations.length ? ofOperations[operation] : null;
        return !hasDiverged && command != null && command.effective != null;
    }
}
