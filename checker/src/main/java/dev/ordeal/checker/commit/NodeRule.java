package dev.ordeal.checker.commit;

import static dev.ordeal.checker.commit.FactKind.COMPLETE;
import static dev.ordeal.checker.commit.FactKind.EFFECTS;
import static dev.ordeal.checker.commit.FactKind.ENTRIES;
import static dev.ordeal.checker.commit.FactKind.ENTRY_TERMS;
import static dev.ordeal.checker.commit.FactKind.LEADERS;
import static dev.ordeal.checker.commit.FactKind.STARTS;
import static dev.ordeal.checker.commit.FactKind.TERMS;
import static dev.ordeal.checker.commit.FactKind.VOTES;
import static dev.ordeal.checker.commit.FactKind.WRITES;

import java.util.List;

/// The rules about nodes, and the facts that each one needs. A rule applies whenever a run has these facts, from
/// whichever source.
public enum NodeRule {
    ONE_LOG("all nodes apply the same entries", ENTRIES),
    CATCH_UP("followers catch up", ENTRIES),
    ORDERED_TERMS("terms never decrease along the log", ENTRIES, ENTRY_TERMS),
    ACKNOWLEDGED("every acknowledged write is in the log", ENTRIES, WRITES),
    ONCE("no write is applied twice", ENTRIES, WRITES, EFFECTS),
    AS_REQUESTED("the log agrees with the clients' requests, failures and order", COMPLETE),
    NO_GAP("nodes neither skip nor lose entries", COMPLETE),
    QUORUMS("elections, commits and changes of the members have their majorities", COMPLETE),
    ONE_LEADER("no term has two leaders", LEADERS),
    TERM_KEPT("no node forgets its term", TERMS),
    ONE_VOTE("no node votes twice in a term", VOTES),
    VOTE_KEPT("no node forgets its vote", VOTES, STARTS);

    private final String statement;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    final List<FactKind> needs;

    NodeRule(String statement, FactKind... needs) {
        this.statement = statement;
        this.needs = List.of(needs);
    }

    public String statement() {
        return statement;
    }
}
