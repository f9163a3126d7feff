package dev.ordeal.virtual.agent;

/// Two threads used the same place in memory, at least one of them changed it, and nothing orders the two: what the other one sees is chance,
/// on a real machine also where no order of the two shows it.
///
/// @param place such as `count of Counter`
/// @param first what the earlier thread did, and where: `client-0 writes it at Counter.increment(Counter.java:12)`
public record Race(String place, String first, String second) {
    @Override
    public String toString() {
        return "%s is accessed by two threads without synchronization%n  %s%n  %s"
                .formatted(place, first, second);
    }
}
