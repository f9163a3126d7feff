package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.ordeal.checker.history.History;
import java.util.Set;
import java.util.stream.Stream;

/// What must hold of the rows that a [DeclaredCheck] reads. Records store it as JSON.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = NoRows.class, name = "no_rows"),
    @JsonSubTypes.Type(value = Each.class, name = "each"),
    @JsonSubTypes.Type(value = Unique.class, name = "unique"),
    @JsonSubTypes.Type(value = Total.class, name = "total"),
    @JsonSubTypes.Type(value = NoErrors.class, name = "no_errors")
})
public sealed interface Promise permits NoRows, Each, Unique, Total, NoErrors {
    /// The names of the operations that it is about.
    Set<String> operations();

    default Stream<DeclaredCheck.Read> reads(DeclaredCheck check, History history) {
        return check.wholeReads(history);
    }

    default DeclaredCheck.Reads allReads(DeclaredCheck check, History history) {
        return DeclaredCheck.Reads.of(reads(check, history), Stream.empty());
    }

    /// Reports what is wrong or undecided, and returns the sentence for the case that nothing is.
    String inspect(Inspection inspection);
}
