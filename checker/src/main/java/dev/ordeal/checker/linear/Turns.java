package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets several searches take turns, because each is slow for other histories. The first decision counts. The turns begin short and
/// grow, so the check takes only a few times as long as the best search would alone. They are measured in work, not in time, so the
/// result is the same on every machine.
///
/// The search that would finish first, at its mean pace, gets longer turns. But that is the first one while no other has come further,
/// because it is the best at proving that there is no order.
/// While that search is on course to finish, the turns of the others are shorter still. While it is stuck, a search that can
/// only prove violations gets long turns too. A search for orders that lags far behind always has short turns.
final class Turns {
    /// About a fifth of a millisecond.
    private static final long FIRST_TURN = 20_000;

    private static final long LONGEST_TURN = 10_000_000;
    private static final int LONG_TURN_FACTOR = 4;
    private static final int SHORT_TURN_DIVISOR = 8;

    /// For a search other than the first that has not come half as far as the favourite.
    private static final int LAGGING_TURN_DIVISOR = 4;

    /// The reason of a [Decision.Open] if the searches were given up because none came further.
    static final String STALLED = "no search has come further";

    /// A search is on course if, at the pace of its last turn, it would cover the whole part in this number of turns.
    private static final int TURNS_ON_COURSE = 200;

    /// The memory of the first search. What it needs grows exponentially with the concurrency, so more would seldom help. A larger
    /// bound still raises it, to a fraction of that bound.
    private static final long MIN_BYTES = 256 << 20;

    private static final long BYTES_PER_OPERATION = 4 << 10;
    private static final int BOUND_DIVISOR = 10;

    /// Each of the other searches may use this fraction of that.
    private static final int OTHERS_DIVISOR = 4;

    /// Starts a search.
    @FunctionalInterface
    interface Starter {
        Resumable start(Part part, Model<?> model, Budget budget);
    }

    /// One of the searches that take turns at the same operations.
    ///
    /// @param starter creates the search at its first turn
    /// @param delay the work that the first search does before this one joins
    /// @param headStartPerOperation its first turn is longer by this much work, times the number of operations
    record Entry(Starter starter, long delay, long headStartPerOperation) {}

    private static final class Player {
        final Entry entry;
        Budget budget;
        @Nullable Resumable search;
        long allowedWork;
        int furthestRank = -1;

        /// By how many ranks its last turn has raised `furthestRank`.
        int advance;

        Player(Entry entry, Budget budget) {
            this.entry = entry;
            this.budget = budget;
        }
    }

    private final Part part;
    private final Model<?> model;
    private final List<Player> players = new ArrayList<>();

    private final Player first;
    private final long bytesOfFirst;

    /// The bound that the first search has reached, and the longest order of all that reached one.
    private String whyOpen = "";

    private Decision.Progress progress = Decision.Progress.NONE;

    /// The work of all turns so far, the furthest rank of any search, and the work of all turns until that was reached.
    private long totalWork;

    private int furthestRank = -1;
    private long workAtLastAdvance;

    private Turns(List<Entry> entries, Part part, Model<?> model, Budget budget) {
        this.part = part;
        this.model = model;
        long wanted = MIN_BYTES + BYTES_PER_OPERATION * part.size();
        bytesOfFirst =
                Math.min(
                        budget.limitBytes(), Math.max(wanted, budget.limitBytes() / BOUND_DIVISOR));
        for (Entry entry : entries) {
            long share = players.isEmpty() ? bytesOfFirst : bytesOfFirst / OTHERS_DIVISOR;
            players.add(new Player(entry, budget.share(share)));
        }
        first = players.getFirst();
    }

    /// Decides a part with these searches, of which the first must never give up.
    static Decision decide(List<Entry> entries, Part part, Model<?> model, Budget budget) {
        return decide(entries, part, model, budget, Long.MAX_VALUE);
    }

    /// The same, but it gives up when the longest order has not grown for the given work, nor for as much work as finding it took.
    static Decision decide(
            List<Entry> entries, Part part, Model<?> model, Budget budget, long maxStalledWork) {
        Turns turns = new Turns(entries, part, model, budget);
        try {
            return turns.play(maxStalledWork);
        } finally {
            turns.players.forEach(player -> player.budget.release());
        }
    }

    private Decision play(long maxStalledWork) {
        Player favourite = first;
        players.forEach(
                player -> player.allowedWork = player.entry.headStartPerOperation * part.size());
        for (long turn = FIRST_TURN;
                !players.isEmpty();
                turn = Math.min(turn + turn / 8, LONGEST_TURN)) {
            for (Player player : List.copyOf(players)) {
                if (first.allowedWork < player.entry.delay && players.contains(first)) {
                    continue;
                }
                Decision decision = takeTurn(player, scaleTurn(turn, player, favourite));
                if (decision instanceof Decision.Unfit) {
                    players.remove(player);
                    player.search = null;
                    player.advance = 0;
                    player.budget.release();
                } else if (decision != null) {
                    return decision;
                }
            }
            if (totalWork - workAtLastAdvance > Math.max(maxStalledWork, workAtLastAdvance)) {
                return new Decision.Open(STALLED);
            }
            favourite = chooseFavourite();
        }
        return new Decision.Open(whyOpen, progress);
    }

    private long scaleTurn(long turn, Player player, Player favourite) {
        boolean provesOnly = player.search != null && player.furthestRank < 0;
        if (player.equals(favourite) || (provesOnly && favourite.advance == 0)) {
            return LONG_TURN_FACTOR * turn;
        }
        int ranks = part.invokeRank(part.size() - 1) - part.invokeRank(0);
        boolean isOnCourse = (long) favourite.advance * TURNS_ON_COURSE > ranks;
        if (isOnCourse) {
            return turn / SHORT_TURN_DIVISOR;
        }
        boolean isLagging =
                !provesOnly
                        && !player.equals(first)
                        && 2L * countPassedRanks(player) < countPassedRanks(favourite);
        return isLagging ? turn / LAGGING_TURN_DIVISOR : turn;
    }

    private int countPassedRanks(Player player) {
        return Math.max(0, player.furthestRank - part.invokeRank(0));
    }

    /// Returns null if the search goes on, and [Decision.Unfit] if it has ended without a result.
    private @Nullable Decision takeTurn(Player player, long work) {
        player.allowedWork += work;
        totalWork += work;
        Resumable search = player.search;
        try {
            if (search == null) {
                // A search that starts after all before it have ended gets the memory of the first.
                if (player.equals(players.getFirst())) {
                    player.budget = player.budget.share(bytesOfFirst);
                }
                search = player.entry.starter.start(part, model, player.budget);
                player.search = search;
            }
            Decision decision = search.resume(player.allowedWork);
            player.advance = search.furthestRank() - player.furthestRank;
            player.furthestRank = search.furthestRank();
            if (player.furthestRank > furthestRank) {
                furthestRank = player.furthestRank;
                workAtLastAdvance = totalWork;
            }
            return decision;
        } catch (Exhausted e) {
            if (player.equals(first)) {
                whyOpen = e.why();
            }
            Decision.Progress own = search == null ? Decision.Progress.NONE : search.progress();
            if (own.order().length > progress.order().length || progress.order().length == 0) {
                progress = own;
            }
            return new Decision.Unfit(e.why());
        }
    }

    /// Estimates the work that a search still needs, if it keeps its mean pace.
    private double estimateRest(Player player) {
        double passed = countPassedRanks(player);
        double rest = Math.max(1, part.invokeRank(part.size() - 1) - player.furthestRank);
        return player.allowedWork * rest / passed;
    }

    private Player chooseFavourite() {
        Player leader = first;
        for (Player player : players) {
            if (player.furthestRank > first.furthestRank
                    && (leader.equals(first) || estimateRest(player) < estimateRest(leader))) {
                leader = player;
            }
        }
        return leader;
    }
}
