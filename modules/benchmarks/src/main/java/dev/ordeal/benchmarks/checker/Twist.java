package dev.ordeal.benchmarks.checker;

import java.util.List;

/// A small change that takes a history just outside the case that an exact engine of its model decides.
public enum Twist {
    NONE("", ""),
    UNKNOWN_OUTCOMES(
            "many timeouts",
            "counter queue stack priority-queue unordered-queue register kv-append append-list watch set bank"),
    RARE_REPEATS(
            "a few repeated values",
            "queue stack priority-queue unordered-queue register kv-append append-list watch"),
    PEEKS("peeks", "queue stack priority-queue"),
    LARGE_AMOUNTS("amounts up to 1,000", "counter"),
    NEGATIVE_AMOUNTS("negative amounts", "counter");

    private final String description;
    private final String models;

    Twist(String description, String models) {
        this.description = description;
        this.models = models;
    }

    boolean appliesTo(Subject subject) {
        return !subject.isOwn()
                && Subject.LINEARIZABLE.equals(subject.level())
                && List.of(models.split(" ", -1)).contains(subject.model());
    }

    String description() {
        return description;
    }
}
