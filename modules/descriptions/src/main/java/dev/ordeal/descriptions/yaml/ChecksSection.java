package dev.ordeal.descriptions.yaml;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.NoErrors;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Judge;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.nemesis.system.FinalChecks;
import dev.ordeal.nemesis.system.OwnLoad;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The key `checks`: a list or a map with `command` is a program, and any other map a [declared check][CheckReader].
final class ChecksSection {
    private static final String COMMAND = "command";

    final List<CheckProgram> programs = new ArrayList<>();

    /// A read that asks the stub of an outside service.
    record StubRead(String route, boolean wantsAnswers) {}

    /// By the names of the reads.
    final Map<String, StubRead> stubReads = new HashMap<>();

    private final List<DeclaredCheck> declared = new ArrayList<>();
    final @Nullable SerialCheck serial;
    private final Section file;
    private final LoadDescription load;

    ChecksSection(Section file, Path here, LoadDescription load, OutsideServices outside) {
        Set<String> routes = outside.names();
        this.file = file;
        this.load = load;
        serial = SerialSection.read(file, load, outside.routes()).orElse(null);
        routes.forEach(
                route -> stubReads.put(SerialCheck.readOfStub(route), new StubRead(route, false)));
        file.section("checks")
                .ifPresent(checks -> {
                    for (String name : checks.keys()) {
                        if (Judge.isTaken(name)) {
                            checks.problem(
                                    name,
                                    "there is already a check named %s: rename yours"
                                            .formatted(name));
                        }
                        readCheck(checks, name, here, routes);
                    }
                });
    }

    private void readCheck(Section checks, String name, Path here, Set<String> routes) {
        if (!checks.isMap(name)) {
            addProgram(checks, name, checks.texts(name), null, here);
            return;
        }
        Section check = checks.section(name).orElseThrow();
        if (check.has(COMMAND)) {
            addProgram(checks, name, check.texts(COMMAND), check.flag("wait").orElse(null), here);
            check.nothingElse();
        } else {
            readDeclared(checks, name, routes);
        }
    }

    private void addProgram(
            Section checks, String name, List<String> command, @Nullable Boolean waits, Path here) {
        if (!name.matches("[a-z][a-z0-9-]*")) {
            checks.problem(
                    name,
                    "a check name must consist of lowercase letters, digits and dashes, not \"%s\""
                            .formatted(name));
        }
        programs.add(
                new CheckProgram(
                        name, Template.program(command), here, waits, /* stackPorts= */ null));
    }

    private void readDeclared(Section checks, String name, Set<String> routes) {
        if (!name.matches("[\\p{L}\\d][\\p{L}\\d '_-]*")) {
            checks.problem(
                    name,
                    "a check name must consist of letters, digits, spaces and dashes, not \"%s\""
                            .formatted(name));
        } else if (load.ownLoads.isEmpty()) {
            checks.problem(
                    name,
                    "a check without a program needs operations of your own, or tests, as its load");
        }
        CheckReader reader = new CheckReader(file, checks, name, load.operations, routes);
        reader.read().ifPresent(declared::add);
        reader.route()
                .ifPresent(route ->
                        stubReads.put(
                                DeclaredCheck.READ_PREFIX + name,
                                new StubRead(route, !reader.comparesWholeRequests())));
    }

    /// Gives a workload its checks. Those about operations do not apply to `tests`.
    OwnLoad addTo(String workload, OwnLoad own) {
        List<DeclaredCheck> applicable =
                declared.stream()
                        .filter(check ->
                                workload.equals(OwnLoad.OPERATIONS)
                                        || (check.promise().operations().isEmpty()
                                                && !(check.promise() instanceof NoErrors)))
                        .toList();
        boolean lastOnlyRead =
                own.last().stream()
                        .allMatch(kind ->
                                load.operations
                                        .call(kind.name())
                                        .filter(CheckReader::isSafeRequest)
                                        .isPresent());
        return own.with(
                new FinalChecks(
                        applicable,
                        !file.has("settle"),
                        !programs.isEmpty(),
                        lastOnlyRead,
                        workload.equals(OwnLoad.OPERATIONS) ? serial : null));
    }

    Optional<SerialCheck> comparison(OutsideServices outside) {
        return SerialSection.forUpgrades(file, load, outside.routes(), serial);
    }
}
