package dev.ordeal.benchmarks.realbugs;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A real bug in a released system, with a run that finds it and a run of a version or mode without it.
///
/// @param id the name of the bug on the command line
/// @param what the bug in a few words
/// @param thread the URL of its description or report
/// @param red the run of the version or mode that has the bug
/// @param green the same run of a version or mode without the bug; null: there is none
/// @param bySeed the run that finds it in virtual time, every time; null: the system cannot run there, or no seed is known
public record RealBug(
        String id,
        String what,
        Kind kind,
        String thread,
        Setting red,
        @Nullable Setting green,
        @Nullable BySeed bySeed) {
    RealBug(
            String id,
            String what,
            Kind kind,
            String thread,
            Setting red,
            @Nullable Setting green) {
        this(id, what, kind, thread, red, green, null);
    }

    /// A run in virtual time.
    public record BySeed(Setting setting, long seed) {
        String command() {
            return setting.command(seed);
        }

        private BySeed of(Setting other) {
            return new BySeed(setting.of(other.system()), seed);
        }
    }

    /// The same bug, which this seed finds in virtual time.
    RealBug bySeed(long seed, String faults, Duration time) {
        return bySeed(seed, red.inVirtualTime("one-jvm", faults, time));
    }

    RealBug bySeed(long seed, Setting simulated) {
        return new RealBug(id, what, kind, thread, red, green, new BySeed(simulated, seed));
    }

    /// The same bug, which this seed finds in virtual time, with the programs as they are.
    ///
    /// @param time long enough for nearly every seed, because the run also depends on the libraries and locales of the host
    RealBug bySeedOfPrograms(long seed, String faults, Duration time) {
        return bySeed(seed, red.inVirtualTime("virtual", faults, time));
    }

    /// The run in virtual time that finds nothing, because its version or mode keeps the promise; empty if there is none.
    Optional<String> quietCommand() {
        return bySeed == null || green == null
                ? Optional.empty()
                : Optional.of(bySeed.of(green).command());
    }

    /// The cause: a defect, or a mode that promises less than users expect.
    public enum Kind {
        /// A defect that the maintainers fixed in a later version.
        FIXED("defect, fixed"),
        /// A defect for which no fixed version was tested.
        OPEN("defect, open"),
        /// The system documents that it does not promise this, but users often expect it.
        DOCUMENTED("documented weakness");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /// The name in the table.
        public String words() {
            return words;
        }
    }
}
