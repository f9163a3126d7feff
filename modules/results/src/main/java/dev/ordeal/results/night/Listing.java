package dev.ordeal.results.night;

/// The entry of a bug id under `known` in the suite file, as one night found it.
///
/// @param issue where the bug is tracked; empty if the id is not listed
/// @param until the last date on which the entry applies; empty if the id is not listed, or if the night did not record the date
/// @param expired whether the night came after that date
public record Listing(String issue, String until, boolean expired) {
    public static final Listing NONE = new Listing("", "", false);

    /// Whether the id is listed, and the date has not passed.
    public boolean applies() {
        return !equals(NONE) && !expired;
    }
}
