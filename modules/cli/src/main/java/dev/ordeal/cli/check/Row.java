package dev.ordeal.cli.check;

import dev.ordeal.workloads.session.ExitCode;
import java.io.Serializable;
import java.util.List;

/// The result for one input, as a row of the table. It holds neither history nor witness, so that many rows fit into memory.
record Row(
        String path,
        String operations,
        String verdict,
        String engine,
        String millis,
        String sentence,
        List<String> notes,
        ExitCode code,
        String junit)
        implements Serializable {
    Row {
        notes = List.copyOf(notes);
    }
}
