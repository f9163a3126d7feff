package dev.ordeal.lab.bug;

import dev.ordeal.node.client.Request;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.machine.Command;
import dev.ordeal.node.machine.Value;
import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Bytes;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Evaluates a compare-and-set when it is proposed: if the value matches, the leader logs a plain write. It ignores commands that
/// are proposed but not applied, so two compare-and-sets can succeed from the same value.
final class CasAtPropose implements Hooks {
    static final Bug BUG =
            new Bug(
                    "cas-at-propose",
                    "a compare-and-set is decided when it is proposed, not when it is applied",
                    "a classic",
                    "KeyValueMachine.apply: commands are decided in the order of the log (§5.3)",
                    List.of(Check.LINEARIZABILITY),
                    "many concurrent compare-and-sets on one key",
                    CasAtPropose::new);

    @Override
    public Bytes proposed(Bytes command, Function<String, @Nullable Value> state) {
        var logged = LogCodec.decode(command);
        if (!(logged.command() instanceof Command.Cas(var key, var expected, var value))
                || !expects(expected, state.apply(key))) return command;
        return LogCodec.encode(
                new Request.Write(logged.id().session(), logged.id().sequence(), key, value),
                logged.time());
    }

    private static boolean expects(@Nullable String expected, @Nullable Value current) {
        return expected == null
                ? current == null
                : current instanceof Value.Text(var text) && text.equals(expected);
    }
}
