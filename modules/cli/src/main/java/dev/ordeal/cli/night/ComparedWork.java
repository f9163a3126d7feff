package dev.ordeal.cli.night;

import java.io.IOException;
import java.util.List;

/// A command that compares the work in its simulated runs with that of another revision of the same checkout.
public interface ComparedWork {
    /// What differs beyond chance, one sentence for each kind of event.
    ///
    /// @throws dev.ordeal.results.record.RecordException if the other revision cannot be compared
    List<String> differences() throws IOException, InterruptedException;
}
