package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.client.Padding;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.Workload;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the option `--value-size`.
final class ValueSize {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9}) ?(?:([km])(i)?)?b?");

    private ValueSize() {}

    /// Returns the number of bytes.
    ///
    /// @throws WrongArgument if it is no size, or the values of this run cannot be padded
    static int parse(String typed, RunSpec spec) {
        Matcher size = SIZE.matcher(typed.strip().toLowerCase(Locale.ROOT));
        long bytes = 0;
        if (size.matches()) {
            long kilo = size.group(3) == null ? 1_000 : 1_024;
            long unit = "m".equals(size.group(2)) ? kilo * kilo : kilo;
            bytes = Long.parseLong(size.group(1)) * (size.group(2) == null ? 1 : unit);
        }
        WrongArgument.when(
                bytes < Padding.MIN_BYTES || bytes > Padding.MAX_BYTES,
                "--value-size must be from 32 bytes to 16MB, such as 200 or 4KB; not \"%s\"",
                typed);
        WrongArgument.when(
                !spec.workload().hasOpaqueValues(),
                "--value-size is for the workloads %s, and not for %s",
                Workload.all().stream()
                        .filter(Workload::hasOpaqueValues)
                        .map(Workload::name)
                        .collect(Collectors.joining(", ")),
                spec.workload().name());
        WrongArgument.when(
                spec.nodesRecordElections(),
                "the nodes of %s record each value that they apply, so --value-size would make the record large: use --load drawn",
                spec.systemName());
        return (int) bytes;
    }
}
