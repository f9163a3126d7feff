package dev.ordeal.search.triage;

import dev.ordeal.results.night.Signature;
import java.util.Optional;

/// The result of a [Triage].
public sealed interface Triaged permits Confirmed, Triaged.Known {
    Violation violation();

    Signature signature();

    /// A violation that turned out to be a known bug. It has no record.
    ///
    /// @param mayBeAnother whether the runs that should tell it from a bug with the same symptom failed or were interrupted
    record Known(Violation violation, Signature signature, boolean mayBeAnother)
            implements Triaged {
        public Known(Violation violation, Signature signature) {
            this(violation, signature, false);
        }

        /// Why the series of runs that it belongs to cannot be valid.
        public Optional<String> doubt() {
            return Optional.of(
                            "a violation resembles the known bug %s, but the runs that test whether it needs lost disk writes did not finish"
                                    .formatted(signature.id()))
                    .filter(why -> mayBeAnother);
        }
    }
}
