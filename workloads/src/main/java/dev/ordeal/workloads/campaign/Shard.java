package dev.ordeal.workloads.campaign;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One of several parts into which a campaign is divided, each for a machine of its own. The machines need not know of each other.
///
/// @param number from 1 to `of`
public record Shard(int number, int of) {
    public static final Shard WHOLE = new Shard(1, 1);

    private static final Pattern FORM = Pattern.compile("(?:(\\d{1,9})|auto)(?:/(\\d{1,9}))?");

    /// The variables by which a service tells each of several parallel jobs which one it is.
    ///
    /// @param index the variable with the number of the job
    /// @param first the number of the first job
    /// @param total the variable with the number of jobs; null if there is none
    private record Variables(String index, int first, @Nullable String total) {}

    private static final List<Variables> SERVICES =
            List.of(
                    new Variables("ORDEAL_SHARD_INDEX", 0, "ORDEAL_SHARD_TOTAL"),
                    // Indexed jobs of Kubernetes.
                    new Variables("JOB_COMPLETION_INDEX", 0, null),
                    // GitLab.
                    new Variables("CI_NODE_INDEX", 1, "CI_NODE_TOTAL"),
                    new Variables("CIRCLE_NODE_INDEX", 0, "CIRCLE_NODE_TOTAL"),
                    new Variables("BUILDKITE_PARALLEL_JOB", 0, "BUILDKITE_PARALLEL_JOB_COUNT"),
                    new Variables("SEMAPHORE_JOB_INDEX", 1, "SEMAPHORE_JOB_COUNT"),
                    new Variables("BITBUCKET_PARALLEL_STEP", 0, "BITBUCKET_PARALLEL_STEP_COUNT"),
                    new Variables("AWS_BATCH_JOB_ARRAY_INDEX", 0, "AWS_BATCH_JOB_ARRAY_SIZE"),
                    new Variables("CLOUD_RUN_TASK_INDEX", 0, "CLOUD_RUN_TASK_COUNT"),
                    // Azure Pipelines sets them in every job.
                    new Variables("SYSTEM_JOBPOSITIONINPHASE", 1, "SYSTEM_TOTALJOBSINPHASE"));

    public Shard {
        if (number < 1 || number > of) {
            throw new IllegalArgumentException(
                    "there is no shard " + number + " of " + of + ": they are 1 to " + of);
        }
    }

    /// Reads `3/10`, `auto/10` or `auto`.
    ///
    /// @param environment the variables that say what `auto` means
    /// @throws IllegalArgumentException with a message for the user
    public static Shard of(String text, Map<String, String> environment) {
        Matcher form = FORM.matcher(text);
        if (!form.matches() || (form.group(1) != null && form.group(2) == null)) {
            throw new IllegalArgumentException(
                    "a shard must be written as 3/10, auto/10 or auto, not '" + text + "'");
        }
        String total = form.group(2);
        if (form.group(1) != null) {
            return new Shard(number("", form.group(1)), number("", total));
        }
        Variables set =
                SERVICES.stream()
                        .filter(service -> environment.containsKey(service.index))
                        .findFirst()
                        .orElseThrow(Shard::unknown);
        if (total == null) {
            if (set.total == null || !environment.containsKey(set.total)) {
                throw new IllegalArgumentException(
                        "no environment variable says how many shards there are: write auto/10 for ten");
            }
            total = environment.get(set.total);
        }
        String index = environment.getOrDefault(set.index, "");
        int number = number(set.index, index) - set.first + 1;
        return new Shard(number, number(String.valueOf(set.total), total));
    }

    private static IllegalArgumentException unknown() {
        List<String> variables = SERVICES.stream().map(Variables::index).toList();
        return new IllegalArgumentException(
                "no environment variable says which shard this is: set one of "
                        + String.join(", ", variables));
    }

    private static int number(String variable, @Nullable String text) {
        try {
            return Integer.parseInt(String.valueOf(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(variable + " is '" + text + "', not a number", e);
        }
    }

    /// Successive items, counted from 0; `to` is the first that does not belong to the part.
    public record Part(long from, long to) {}

    /// The items of this shard. Each item is in exactly one shard, and no shard has more than one item more than another.
    ///
    /// @param what names the items in the message
    /// @throws IllegalArgumentException if there are fewer items than shards
    public Part part(long items, String what) {
        if (items < of) {
            throw new IllegalArgumentException(
                    "%s shards are too many for %s %s".formatted(of, items, what));
        }
        return new Part(start(items, number - 1), start(items, number));
    }

    private long start(long items, long shards) {
        return items / of * shards + Math.min(shards, items % of);
    }

    /// `3/10`
    @Override
    public String toString() {
        return number + "/" + of;
    }
}
