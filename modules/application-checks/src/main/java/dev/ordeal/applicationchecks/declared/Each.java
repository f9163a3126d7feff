package dev.ordeal.applicationchecks.declared;

import dev.ordeal.checker.history.History;
import java.util.Set;
import java.util.stream.Stream;

/// Each acknowledged operation has a row, and a refused or failed one has none. Several operations may look for the same row, such as that
/// of a seat: it is forbidden only if none of them can have happened.
///
/// @param afterStep the step of a flow that creates the row, from 1; 0 if the description does not say
/// @param readsOtherResource whether the check's request has a path that no step of the flow creates or uses
public record Each(String operation, int afterStep, boolean readsOtherResource) implements Promise {
    @Override
    public Set<String> operations() {
        return Set.of(operation);
    }

    @Override
    public Stream<DeclaredCheck.Read> reads(DeclaredCheck check, History history) {
        return new ExpectedRows(this, check, history).reads();
    }

    @Override
    public DeclaredCheck.Reads allReads(DeclaredCheck check, History history) {
        ExpectedRows expected = new ExpectedRows(this, check, history);
        return DeclaredCheck.Reads.of(expected.reads(), expected.optionalReads());
    }

    @Override
    public String inspect(Inspection inspection) {
        return inspection.expectedRows(this).inspect(inspection);
    }
}
