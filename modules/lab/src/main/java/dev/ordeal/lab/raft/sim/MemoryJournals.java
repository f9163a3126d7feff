package dev.ordeal.lab.raft.sim;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.machine.Command;
import dev.ordeal.node.machine.CommandId;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.member.Journal;
import dev.ordeal.node.member.Streams;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The journals of a simulation in the form that the judge reads, without text in between: the result of [NodeStreams] for the
/// lines that [Streams] writes. It also counts events.
final class MemoryJournals implements Journals {
    /// The counted events.
    private enum Happening {
        /// A node became candidate.
        ELECTION("elections"),
        /// A node became leader.
        LEADER("leaders"),
        RESTART("restarts"),
        /// A node truncated entries of another leader from its log.
        TRUNCATION("truncations"),
        /// A node installed a leader's snapshot.
        INSTALLED("snapshots installed"),
        /// Changes of the members that were confirmed as committed.
        CHANGE("membership changes"),
        /// Messages of the algorithm.
        MESSAGE("messages"),
        /// Entries in messages; each copy counts.
        SENT("entries sent"),
        /// A command that was applied before, so that it had no effect.
        REPETITION("repeated commands ignored"),
        /// A command was refused because its session had ended.
        ENDED("commands of ended sessions"),
        /// A leader of several voters served a read without asking them.
        LEASED("reads under a lease"),
        /// A node's log continued in another file.
        LOG_FILE("further log files");

        private final String many;

        Happening(String many) {
            this.many = many;
        }
    }

    private static final class Count {
        private long times;
    }

    private static final int MOST_KNOWN = 1 << 20;

    private final LongSupplier clock;
    private final Map<NodeId, NodeTimelines> nodes = new TreeMap<>();
    private final Map<Happening, Count> happenings = new EnumMap<>(Happening.class);

    /// The last record of each index; of one of some indexes if there are very many.
    private @Nullable Known[] known = new @Nullable Known[1 << 8];

    /// The record of an applied entry.
    ///
    /// @param whyNot why it had no effect; null if it had one
    private record CommandResult(
            Position position,
            String kind,
            CommandId id,
            @Nullable Command command,
            @Nullable String whyNot,
            long digest) {

        Applied.Entry entry() {
            return new Applied.Entry(
                    position.index(),
                    position.term(),
                    kind,
                    id.inSession() ? id.toString() : null,
                    command == null ? null : Streams.operation(command),
                    command == null ? null : command.key(),
                    command == null ? null : Streams.value(command),
                    whyNot == null,
                    whyNot,
                    HexFormat.of().toHexDigits(digest));
        }
    }

    /// The record, and the entry in the judge's form.
    private record Known(CommandResult applying, Applied.Entry entry) {}

    /// The records of all processes of a node. Applied entries are kept in columns until the end, because the judge reads the
    /// records repeatedly, and is faster if objects that were made together are adjacent in memory.
    private static final class NodeTimelines {
        private final List<NodeEvent> events = new ArrayList<>();
        private Applied.Entry[] entries = new Applied.Entry[1 << 8];
        private int[] incarnations = new int[1 << 8];
        private long[] nanos = new long[1 << 8];
        private int applied;

        void applied(int incarnation, long atNanos, Applied.Entry entry) {
            if (applied == entries.length) {
                entries = Arrays.copyOf(entries, 2 * applied);
                incarnations = Arrays.copyOf(incarnations, 2 * applied);
                nanos = Arrays.copyOf(nanos, 2 * applied);
            }
            entries[applied] = entry;
            incarnations[applied] = incarnation;
            nanos[applied] = atNanos;
            applied++;
        }

        NodeStreams stream(String node) {
            List<Applied> records = new ArrayList<>(applied);
            for (int i = 0; i < applied; i++) {
                records.add(new Applied(node, incarnations[i], nanos[i], entries[i]));
            }
            return new NodeStreams(node, records, events, List.of());
        }
    }

    MemoryJournals(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public Journal open(NodeId node, int incarnation) {
        return new Life(incarnation, nodes.computeIfAbsent(node, n -> new NodeTimelines()));
    }

    List<NodeStreams> streams() {
        List<NodeStreams> streams = new ArrayList<>();
        nodes.forEach((node, lives) -> streams.add(lives.stream(node.name())));
        return streams;
    }

    /// Nodes that apply the same entry at an index share its object, also when they apply it again after a start.
    private Applied.Entry entry(CommandResult applying) {
        if (applying.position.index() >= known.length && known.length < MOST_KNOWN) {
            known = Arrays.copyOf(known, 2 * known.length);
        }
        int slot = (int) applying.position.index() & (known.length - 1);
        Known last = known[slot];
        if (last == null || !last.applying.equals(applying)) {
            last = new Known(applying, applying.entry());
            known[slot] = last;
        }
        return last.entry;
    }

    /// Counts the events in the nodes.
    Map<String, Long> happenings() {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (Happening what : Happening.values()) {
            counts.put(what.many, count(what).times);
        }
        return counts;
    }

    /// Records that the log of a node continues in another file.
    void logFileBegun() {
        saw(Happening.LOG_FILE);
    }

    private void saw(Happening what) {
        saw(what, 1);
    }

    private void saw(Happening what, int times) {
        count(what).times += times;
    }

    private Count count(Happening what) {
        return happenings.computeIfAbsent(what, it -> new Count());
    }

    private final class Life implements Journal {
        private final int incarnation;
        private final NodeTimelines lives;
        private long lastIndex;

        Life(int incarnation, NodeTimelines lives) {
            this.incarnation = incarnation;
            this.lives = lives;
        }

        @Override
        public void stepped(Raft core, Event event, List<Effect> effects) {
            boolean isAnsweredAtOnce = event instanceof Event.Read && core.members().size() > 1;
            for (int i = 0; i < effects.size(); i++) {
                switch (effects.get(i)) {
                    case Effect.ReadReady ready when isAnsweredAtOnce -> saw(Happening.LEASED);
                    case Effect.RoleChanged(var role, long term, var leader) -> {
                        if (role == Role.CANDIDATE) {
                            saw(Happening.ELECTION);
                        } else if (role == Role.LEADER) {
                            saw(Happening.LEADER);
                        }
                    }
                    case Effect.StoreEntries store -> {
                        if (store.afterIndex() < lastIndex) {
                            saw(Happening.TRUNCATION);
                        }
                        lastIndex = store.lastIndex();
                    }
                    case Effect.Install(var snapshot) -> {
                        saw(Happening.INSTALLED);
                        lastIndex = snapshot.last().index();
                    }
                    case Effect.MembershipChanged changed -> saw(Happening.CHANGE);
                    case Effect.Send(var to, var message) -> {
                        saw(Happening.MESSAGE);
                        if (message instanceof Message.AppendEntries append) {
                            saw(Happening.SENT, append.entries().size());
                        }
                    }
                    default -> {}
                }
            }
        }

        @Override
        public void applied(Entry entry, long digest) {
            String kind = entry.kind().name().toLowerCase(Locale.ROOT);
            applied(new CommandResult(entry.position(), kind, CommandId.NONE, null, null, digest));
        }

        @Override
        public void applied(
                Entry entry, CommandId id, Command command, Result result, long digest) {
            if (result instanceof Result.Repeated || result instanceof Result.Forgotten) {
                saw(Happening.REPETITION);
            } else if (result instanceof Result.SessionEnded) {
                saw(Happening.ENDED);
            }
            applied(
                    new CommandResult(
                            entry.position(),
                            "command",
                            id,
                            command,
                            Streams.whyNotApplied(result),
                            digest));
        }

        @Override
        public void snapshot(Position last, long digest) {
            applied(new CommandResult(last, "snapshot", CommandId.NONE, null, null, digest));
        }

        private void applied(CommandResult applying) {
            lives.applied(incarnation, clock.getAsLong(), entry(applying));
        }

        @Override
        public void started(Persisted recovered) {
            Position last = recovered.last();
            lastIndex = last.index();
            if (incarnation > 1) {
                saw(Happening.RESTART);
            }
            tell(
                    new NodeEvent.Started(
                            incarnation,
                            clock.getAsLong(),
                            recovered.term(),
                            name(recovered.vote()),
                            last.index(),
                            last.term()));
        }

        @Override
        public void role(Role role, long term, dev.ordeal.node.raft.@Nullable NodeId leader) {
            tell(
                    new NodeEvent.Role(
                            incarnation,
                            clock.getAsLong(),
                            Streams.name(role),
                            term,
                            name(leader)));
        }

        @Override
        public void term(long term, long confirmed) {
            tell(new NodeEvent.Term(incarnation, clock.getAsLong(), term, confirmed));
        }

        @Override
        public void vote(long term, dev.ordeal.node.raft.NodeId vote) {
            tell(new NodeEvent.Vote(incarnation, clock.getAsLong(), term, vote.name()));
        }

        @Override
        public void configured(Position entry, Membership members, long applied) {
            tell(
                    new NodeEvent.Configuration(
                            incarnation,
                            clock.getAsLong(),
                            entry.index(),
                            entry.term(),
                            applied,
                            members.toString()));
        }

        private void tell(NodeEvent event) {
            lives.events.add(event);
        }

        private static @Nullable String name(dev.ordeal.node.raft.@Nullable NodeId node) {
            return node == null ? null : node.name();
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
