package dev.ordeal.benchmarks.realbugs;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The result for one real bug.
///
/// @param bug the id of the bug
/// @param date the date of the runs
/// @param red the side with the bug; null: not run
/// @param green the side without the bug; null: there is none, or it was not run
/// @param remark the reason why a side could not run; null: none
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Result(
        String bug,
        String date,
        @Nullable Side red,
        @Nullable Side green,
        @Nullable String remark) {
    /// Whether every hunt on the red side found the bug.
    @JsonIgnore
    public boolean found() {
        return red != null && red.alwaysViolated();
    }

    /// Whether the green side raised an alarm.
    @JsonIgnore
    public boolean alarm() {
        return green != null && green.violated();
    }

    /// Whether the green side has no verdict, or a side could not run.
    @JsonIgnore
    public boolean undecided() {
        return remark != null || (green != null && green.undecided());
    }

    /// The same result, with the sides of an earlier one that did not run this time.
    Result completedBy(Result earlier) {
        return new Result(
                bug,
                red == null && green == null ? earlier.date : date,
                red == null ? earlier.red : red,
                green == null ? earlier.green : green,
                earlier.red == null || (red != null && earlier.green == null) ? remark : null);
    }

    /// The result in one line.
    @JsonIgnore
    public String summary() {
        StringBuilder text = new StringBuilder();
        if (red != null) {
            text.append(
                    red.violated()
                            ? String.format(
                                    Locale.ROOT,
                                    "%s: found in %s by %s, shown after %.1f s of load: %s",
                                    red.system(),
                                    red.found(),
                                    String.join(", ", red.checks()),
                                    red.medianSeconds(),
                                    red.sentence())
                            : String.format(
                                    Locale.ROOT,
                                    "%s: NOT FOUND in %,d operations",
                                    red.system(),
                                    red.operations()));
        }
        if (green != null) {
            text.append(text.isEmpty() ? "" : "; ")
                    .append(
                            String.format(
                                    Locale.ROOT,
                                    "%s: %s in %.0f s, %,d operations",
                                    green.system(),
                                    green.violated()
                                            ? "ALARM, " + green.sentence()
                                            : green.undecided()
                                                    ? "undecided, " + green.sentence()
                                                    : "no alarm",
                                    green.load(),
                                    green.operations()));
        }
        if (remark != null) {
            text.append(text.isEmpty() ? "" : "; ").append("not run: ").append(remark);
        }
        return text.toString();
    }
}
