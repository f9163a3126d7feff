package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Event.Receive;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.AppendRefused;
import dev.ordeal.node.raft.Message.Candidacy;
import dev.ordeal.node.raft.Message.InstallSnapshot;
import dev.ordeal.node.raft.Message.PreVote;
import dev.ordeal.node.raft.Message.SnapshotReceived;
import dev.ordeal.node.raft.Message.Vote;

/// Checks how a server answers the others: once, in its term, and with what its log says. A leader that gets no answer, or a refusal
/// without a reason, sends the same again.
final class Replies {
    private final Server server;

    Replies(Server server) {
        this.server = server;
    }

    void stepped(Event event, Effect[] effects) {
        if (effects.length == 0 && event instanceof Event.Tick) {
            return;
        }
        long term = server.core.term();
        int answers = 0;
        for (Effect effect : effects) {
            if (effect instanceof Send(var to, var message)) {
                if (message.term() != term) {
                    server.broken(
                            "messages carry the sender's term",
                            "%s is in term %s and sends %s %s"
                                    .formatted(server.node, term, to, message));
                }
                if (event instanceof Receive(var from, var asked)
                        && to.equals(from)
                        && answers(message, asked)) {
                    answers++;
                }
            }
        }
        if (event instanceof Receive(var from, var asked) && isRequest(asked) && answers != 1) {
            server.broken(
                    "every request gets one response",
                    "%s answers a request of %s %s times: %s"
                            .formatted(server.node, from, answers, asked));
        }
    }

    private static boolean isRequest(Message message) {
        return switch (message) {
            case Message.RequestPreVote ask -> true;
            case Message.RequestVote ask -> true;
            case AppendEntries ask -> true;
            case InstallSnapshot ask -> true;
            case Message.TimeoutNow ask -> true;
            default -> false;
        };
    }

    private boolean answers(Message message, Message asked) {
        return switch (message) {
            case PreVote answer -> asked instanceof Message.RequestPreVote;
            case Vote answer -> asked instanceof Message.RequestVote;
            case Candidacy answer -> asked instanceof Message.TimeoutNow;
            case SnapshotReceived answer -> asked instanceof InstallSnapshot;
            case AppendAccepted answer -> {
                if (asked instanceof AppendEntries append) {
                    confirms(append, answer.match());
                }
                yield asked instanceof AppendEntries || asked instanceof InstallSnapshot;
            }
            case AppendRefused answer -> {
                if (asked instanceof AppendEntries append && append.term() == server.core.term()) {
                    refuses(append, answer);
                }
                yield asked instanceof AppendEntries;
            }
            default -> false;
        };
    }

    /// Figure 2, matchIndex: a follower confirms all that a message brought. Otherwise the leader sends it again, and commits late.
    private void confirms(AppendEntries append, long match) {
        long end = append.previous().index() + append.entries().size();
        if (match < end) {
            server.broken(
                    "followers confirm what they have stored",
                    "%s gets entries up to index %s in term %s and confirms only index %s"
                            .formatted(server.node, end, append.term(), match));
        }
    }

    /// §5.3: a follower refuses entries only if its log does not hold what comes before them, and says where the two logs may part.
    private void refuses(AppendEntries append, AppendRefused answer) {
        Log log = server.core.log();
        var previous = append.previous();
        if (Ruler.holds(log, previous)) {
            server.broken(
                    "followers refuse only what does not fit",
                    "%s refuses entries after %s in term %s, and its log from %s to %s has that entry"
                            .formatted(
                                    server.node, previous, append.term(), log.base(), log.last()));
            return;
        }
        boolean isShorter = previous.index() > log.lastIndex();
        long term = isShorter ? 0 : Ruler.term(log, previous.index());
        long first = isShorter ? log.lastIndex() + 1 : firstIndex(log, previous.index());
        if (answer.conflictTerm() != term || answer.conflictIndex() != first) {
            server.broken(
                    "a refusal says where the logs may part",
                    "%s refuses entries after %s with index %s of term %s, and its log has index %s of term %s"
                            .formatted(
                                    server.node,
                                    previous,
                                    answer.conflictIndex(),
                                    answer.conflictTerm(),
                                    first,
                                    term));
        }
    }

    private static long firstIndex(Log log, long index) {
        long term = Ruler.term(log, index);
        long first = index;
        while (first > log.firstIndex() && Ruler.term(log, first - 1) == term) {
            first--;
        }
        return first;
    }
}
