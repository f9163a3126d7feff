package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import java.util.function.LongSupplier;

/// The rules about the steps of one process. Most have two halves: what a server may do only for a reason, and what it must do, in time,
/// when there is one.
final class StepRules {
    private final Server server;
    private final Followers followers;
    private final Elections elections;
    private final Voting voting;
    private final Replies replies;
    private final Reports reports;
    private final Leading leading;
    private final Reading reading;
    private final TimeOfLog time;

    /// @param clock the time in nanoseconds
    StepRules(Server server, TimeOfLog time, LongSupplier clock) {
        this.server = server;
        this.time = time;
        followers = new Followers(server);
        elections = new Elections(server);
        voting = new Voting(server);
        replies = new Replies(server);
        reports = new Reports(server);
        leading = new Leading(server, followers);
        reading = new Reading(server, followers, clock);
    }

    /// Observes a step of the core, before its effects are carried out.
    ///
    /// @param effects not a list, because each rule goes through them in each step, and their iterators would slow down simulations
    void stepped(Event event, Effect[] effects) {
        server.begins(event, effects);
        followers.stepped(event, effects);
        elections.stepped(event, effects);
        voting.stepped(event, effects);
        replies.stepped(event, effects);
        reports.stepped(event, effects);
        leading.stepped(event, effects);
        reading.stepped(event, effects);
        time.stepped(event, effects);
        server.stepped();
    }
}
