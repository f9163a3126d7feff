package dev.ordeal.descriptions.yaml;

/// What one node has said about the leader.
///
/// @param term 0 if the answer has none
record LeaderAnswer(Meaning meaning, long term) {
    /// The more informative ones come first.
    enum Meaning {
        LEADS,
        /// It names another node.
        FOLLOWS,
        /// It would name the leader, but knows none.
        KNOWS_NOBODY,
        /// It says only that it does not lead.
        DOES_NOT_LEAD,
        /// The value names no node and no role, or is missing at its pointer. That may change after the first election.
        UNCLEAR,
        /// The answer is about something else.
        UNRELATED
    }
}
