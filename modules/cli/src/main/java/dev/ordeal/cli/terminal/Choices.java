package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.Closest;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.WrittenTest;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.Workload;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The values that an option takes, for completion in the shell, its help text, and the message about a wrong value.
public class Choices implements Iterable<String> {
    public static final class Workloads extends Choices {
        Workloads() {
            super(() -> names(Workload.all(), Workload::name));
        }
    }

    public static final class SystemNames extends Choices {
        SystemNames() {
            super(Systems::names);
        }
    }

    public static final class FaultKinds extends Choices {
        FaultKinds() {
            super(Faults::kinds);
        }
    }

    /// The bugs that can be planted in nodes, then the slow variants.
    public static final class PlantedBugs extends Choices {
        public PlantedBugs() {
            super(SimulatedSystems::bugs);
        }
    }

    private final Supplier<List<String>> words;

    /// @param words called when they are needed, because every command creates its choices
    public Choices(Supplier<List<String>> words) {
        this.words = words;
    }

    public static <T> List<String> names(Collection<T> all, Function<T, String> name) {
        return all.stream().map(name).toList();
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    public static List<String> joined(Collection<String>... parts) {
        return Stream.of(parts).flatMap(Collection::stream).toList();
    }

    @Override
    public final Iterator<String> iterator() {
        return words.get().iterator();
    }

    public final void require(String what, @Nullable String typed) {
        if (typed != null && !words.get().contains(typed)) {
            throw refusal("there is no %s \"%s\"".formatted(what, typed), typed);
        }
    }

    public final void requireFor(String option, String typed) {
        if (!words.get().contains(typed)) {
            throw refusal("%s is not \"%s\"".formatted(option, typed), typed);
        }
    }

    public final WrongArgument refusal(String problem, String typed) {
        List<String> all = words.get();
        String guess = Closest.suggestion(typed, all);
        return new WrongArgument("%s; choose from %s.%s", problem, String.join(", ", all), guess);
    }

    public static Workload workload(String typed) {
        WrongArgument.when(
                typed.endsWith(".yaml") || typed.endsWith(".yml"),
                "\"%s\" is a file, but a workload is expected here: pass the file with --system",
                typed);
        return Workload.named(typed)
                .orElseThrow(() ->
                        new Workloads()
                                .refusal("there is no workload \"%s\"".formatted(typed), typed));
    }

    /// The same, but also finds the workload that only the Java test of this system has.
    public static Workload workload(String typed, String system) {
        return JavaTest.isName(system)
                        && system(system) instanceof WrittenTest test
                        && test.chosenWorkload().name().equals(typed)
                ? test.chosenWorkload()
                : workload(typed);
    }

    /// Finds a system. For a Java test that is not among the plugins, it runs the build of the working directory.
    public static TestedSystem system(String typed) {
        Optional<TestedSystem> system =
                WrongArgument.ifRefused(() -> {
                    ProjectTests.load(typed);
                    return Systems.named(typed);
                });
        if (system.isEmpty() && JavaTest.isName(typed)) {
            throw ProjectTests.refuseIncompletePlugins(typed);
        }
        String problem = "there is no system \"" + typed + "\"";
        return system.orElseThrow(() -> new SystemNames().refusal(problem, typed));
    }
}
