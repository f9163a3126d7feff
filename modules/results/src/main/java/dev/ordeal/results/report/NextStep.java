package dev.ordeal.results.report;

/// A command that the reader of a result may want to run. The terminal and the pages show the same ones.
///
/// @param purpose such as `to repeat it`
public record NextStep(String purpose, String command) {
    public String toLine() {
        return purpose + ": " + command;
    }
}
