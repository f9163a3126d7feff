package dev.ordeal.workloads.realbugs;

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
    ///
    /// @param pace how long faults and gaps last, in the form of `--pace`; empty: the usual times
    public record BySeed(Setting setting, long seed, String pace) {
        String command() {
            return setting.command(seed) + (pace.isEmpty() ? "" : " --pace " + pace);
        }

        private BySeed of(Setting other) {
            return new BySeed(setting.of(other.system()), seed, pace);
        }
    }

    /// The same bug, which this seed finds in virtual time.
    RealBug bySeed(long seed, String faults, Duration time) {
        return bySeed(seed, faults, time, "");
    }

    /// @param pace see [BySeed]
    RealBug bySeed(long seed, String faults, Duration time, String pace) {
        BySeed run = new BySeed(red.inVirtualTime("one-jvm", faults, time), seed, pace);
        return new RealBug(id, what, kind, thread, red, green, run);
    }

    /// The same bug, which this seed finds in virtual time, with the programs as they are.
    RealBug bySeedOfPrograms(long seed, String faults, Duration time) {
        BySeed run = new BySeed(red.inVirtualTime("virtual", faults, time), seed, "");
        return new RealBug(id, what, kind, thread, red, green, run);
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
