package dev.ordeal.results.record;

import java.util.Optional;

/// What the plan of a violated upgrade did on each of its versions alone, with the same restarts: `versions.json`.
///
/// @param repeats false on real nodes, where one run without the violation proves little
public record VersionsAlone(Result onOld, Result onNew, boolean repeats) {
    private static final String FILE = "versions.json";

    public enum Result {
        SHOWS("shows it too"),
        DOES_NOT_SHOW("does not show it"),
        NO_VERDICT("got no verdict");

        private final String words;

        Result(String words) {
            this.words = words;
        }
    }

    public boolean needsUpgrade() {
        return onOld == Result.DOES_NOT_SHOW && onNew == Result.DOES_NOT_SHOW;
    }

    public String sentence() {
        if (needsUpgrade()) {
            return repeats
                    ? "It needs the upgrade: with the same restarts, neither version alone shows it."
                    : "It probably needs the upgrade: one run of each version alone, with the same restarts, did not show it.";
        }
        return "It %s the upgrade: with the same restarts, the old version alone %s, and the new version alone %s."
                .formatted(
                        onOld == Result.SHOWS || onNew == Result.SHOWS
                                ? "does not need"
                                : "may need",
                        onOld.words,
                        onNew.words);
    }

    public void write(RunDirectory run) {
        StoredJson.write(run.path().resolve(FILE), this);
    }

    public static Optional<VersionsAlone> read(RunDirectory run) {
        return StoredJson.find(run.path().resolve(FILE), VersionsAlone.class);
    }
}
