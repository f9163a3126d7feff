package dev.ordeal.cli.terminal;

/// Marks a command that does not return, but ends the process itself, also after a signal. Ordeal then must not report that it ended
/// without a result.
public interface EndsProcess {}
