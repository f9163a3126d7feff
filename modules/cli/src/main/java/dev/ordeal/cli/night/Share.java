package dev.ordeal.cli.night;

import java.util.Map;

/// A campaign's part of the budget. A run cannot end exactly on time, so the night has a reserve beyond its budget.
/// A campaign that overruns uses that reserve, and never the time of the later ones.
///
/// @param seconds the time that the campaign plans for
/// @param limitSeconds the time after which its runs are cancelled
record Share(double seconds, double limitSeconds) {
    private static final double RESERVE_OF_BUDGET = 0.1;
    private static final double MIN_RESERVE_SECONDS = 30;

    /// @param secondsOfEnded the time that each ended campaign has taken, by its name
    static Share of(Campaign campaign, Suite suite, Map<String, Double> secondsOfEnded) {
        double budget = suite.budget().toMillis() / 1e3;
        double unspent =
                budget - secondsOfEnded.values().stream().mapToDouble(Double::doubleValue).sum();
        double perWeight = budget / suite.campaigns().stream().mapToInt(Campaign::weight).sum();
        int openWeights =
                suite.campaigns().stream()
                        .filter(other -> !secondsOfEnded.containsKey(other.name()))
                        .mapToInt(Campaign::weight)
                        .sum();
        double seconds = campaign.weight() * Math.max(perWeight, unspent / openWeights);
        double owedToLater = perWeight * (openWeights - campaign.weight());
        double reserve = Math.max(MIN_RESERVE_SECONDS, budget * RESERVE_OF_BUDGET);
        return new Share(seconds, Math.max(seconds, unspent + reserve - owedToLater));
    }
}
