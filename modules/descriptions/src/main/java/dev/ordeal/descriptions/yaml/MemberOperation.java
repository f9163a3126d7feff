package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An operation under `members`, such as `add` or `transfer`: a command on this machine, or a request to the leader.
interface MemberOperation {
    /// Tries it once, and returns whether it has succeeded.
    ///
    /// @param node the node that it concerns, with the addresses at which the other nodes reach it
    /// @param leader as seen from this machine
    boolean run(Placement node, Placement leader, Duration timeout) throws IOException;

    /// Reads a command as a list, or a request as a map. Returns empty if the key is missing.
    static Optional<MemberOperation> read(
            Section members, String key, ServiceReader reader, UserCommands commands) {
        if (!members.isMap(key)) {
            return members.optionalTexts(key)
                    .filter(words -> !words.isEmpty())
                    .map(words -> new Command(reader.command(members, key, words, true), commands));
        }
        Section keys = members.section(key).orElseThrow();
        return Optional.of(
                PortRequest.read(keys, reader, commands, /* forLeader= */ true)::sendToLeader);
    }

    /// A program that runs on this machine, and succeeds with exit code 0.
    record Command(List<Template> words, UserCommands commands) implements MemberOperation {
        @Override
        public boolean run(Placement node, Placement leader, Duration timeout) throws IOException {
            List<String> command = Template.command(words, node, commands.seen(leader));
            return Question.answer(command, commands.asClient(command, Map.of(), timeout))
                    .isPresent();
        }
    }
}
