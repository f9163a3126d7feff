package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The key `members`: how the members and the leader of a cluster are changed. Each operation that the file leaves out is null.
///
/// @param list asks the leader; its answer contains the names or the addresses of all members
/// @param joinArguments those with which a wiped node starts; empty: those of `join`
/// @param rejoinsWithData whether a removed node can be added again without being wiped
/// @param changesByItself whether the system also adds, promotes or removes nodes without a request
record MembersSection(
        @Nullable Question list,
        @Nullable MemberOperation add,
        @Nullable MemberOperation remove,
        @Nullable MemberOperation transfer,
        @Nullable Learners learners,
        List<Template> joinArguments,
        boolean rejoinsWithData,
        boolean changesByItself) {

    /// The keys about members that do not vote.
    ///
    /// @param list asks the leader which members are learners
    /// @param promote null if `add` also gives a learner its vote
    /// @param permanent the nodes that never vote
    record Learners(
            Question list,
            @Nullable MemberOperation promote,
            @Nullable MemberOperation demote,
            List<NodeId> permanent) {}

    /// @param cannotWipe whether the nodes are attached, or those of a compose project, whose data Ordeal never deletes
    static MembersSection read(
            Section members, ServiceReader reader, UserCommands commands, boolean cannotWipe) {
        boolean onlyTransfers = List.of("transfer").equals(List.copyOf(members.keys()));
        if (!onlyTransfers) {
            Stream.of("list", "add", "remove").forEach(members::require);
        }
        List<String> arguments = members.optionalTexts("args").orElse(List.of());
        MembersSection read =
                new MembersSection(
                        reader.question(members, "list").orElse(null),
                        MemberOperation.read(members, "add", reader, commands).orElse(null),
                        MemberOperation.read(members, "remove", reader, commands).orElse(null),
                        MemberOperation.read(members, "transfer", reader, commands).orElse(null),
                        readLearners(members, reader, commands),
                        reader.command(members, "args", arguments, true),
                        members.flag("rejoins_with_data").orElse(arguments.isEmpty() || cannotWipe),
                        members.flag("changes_by_itself").orElse(false));
        members.nothingElse();
        return read;
    }

    private static @Nullable Learners readLearners(
            Section members, ServiceReader reader, UserCommands commands) {
        MemberOperation promote =
                MemberOperation.read(members, "promote", reader, commands).orElse(null);
        MemberOperation demote =
                MemberOperation.read(members, "demote", reader, commands).orElse(null);
        List<NodeId> permanent = members.nodeNames("permanent_learners");
        if (promote != null || demote != null || !permanent.isEmpty()) {
            members.require("learners");
        }
        return reader.question(members, "learners")
                .map(list -> new Learners(list, promote, demote, permanent))
                .orElse(null);
    }

    List<NodeId> permanentLearners() {
        return learners == null ? List.of() : learners.permanent;
    }
}
