package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.Value;
import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Bytes;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Forgets to write the time into commands. Every session stays for ever.
final class TimeStands implements Hooks {
    static final Bug BUG =
            new Bug(
                    "time-stands",
                    "commands have no time, so no session ever ends",
                    "a classic",
                    "LogTime (thesis §6.3)",
                    List.of(Check.INVARIANTS),
                    "clients",
                    TimeStands::new);

    @Override
    public Bytes proposed(Bytes command, Function<String, @Nullable Value> state) {
        return LoggedTimes.at(command, 0);
    }
}
