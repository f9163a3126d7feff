package dev.ordeal.descriptions.yaml;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.checker.txn.ConsistencyModel;
import dev.ordeal.descriptions.operations.BuiltIn;
import dev.ordeal.descriptions.operations.SessionRules;
import dev.ordeal.descriptions.operations.Templates;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Systems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The keys of an `ordeal.yaml` that say what clients do, who carries it out, and what the system claims of it.
final class LoadDescription {
    private static final Duration USUAL_SETTLE = Duration.ofSeconds(1);

    private final Section all;
    private final Duration settle;

    /// The name of another system whose client is used; empty: there is a client program.
    final String clientOf;

    /// The command of the client program, which runs in the folder of the file.
    final List<Template> client;

    final Operations operations;
    final @Nullable Tests tests;

    /// By the name of the workload.
    final Map<String, OwnLoad> ownLoads = new TreeMap<>();

    final Claims claims;

    /// @param clientServices the names of the services with a client port
    /// @param ports the names of the ports that placeholders may use
    LoadDescription(
            Section all,
            UserCommands commands,
            List<String> clientServices,
            Collection<String> ports,
            boolean needsClient) {
        Path here = commands.here;
        this.all = all;
        clientOf = all.optionalText("client_of").orElse("");
        if (needsClient && clientOf.isEmpty() && !bringsLoad()) {
            all.require("client");
        }
        client =
                all.optionalTexts("client").orElse(List.of()).stream()
                        .map(word -> commands.settings.fill(all, "client", word))
                        .map(word ->
                                Template.read(
                                        all, "client", word, here, ports, /* forLeader= */ false))
                        .toList();
        if (!clientOf.isEmpty() && !hasKnownClient()) {
            all.problem(
                    "client_of",
                    "client_of: there is no system \"%s\"; choose from %s"
                            .formatted(clientOf, String.join(", ", Systems.names())));
        }
        Claims typed = claims(needsClient);
        operations = new Operations(all, here, typed.levels().keySet(), clientServices);
        if (bringsLoad()) {
            operations.requireClaimed(typed.lacking());
        }
        settle = all.duration("settle").orElse(USUAL_SETTLE);
        tests =
                all.section("tests")
                        .map(section -> new Tests(section, here, operationNames(typed), settle))
                        .orElse(null);
        operations.load(settle).ifPresent(load -> ownLoads.put(OwnLoad.OPERATIONS, load));
        if (tests != null) {
            ownLoads.put(OwnLoad.TESTS, tests.load);
        }
        claims = withOwnLoads(typed);
    }

    /// @param address of a service, by its name
    RequestTemplates templates(UnaryOperator<String> address, String sqlClient) {
        Map<String, RequestTemplates.Template> byName = new TreeMap<>();
        operations.byName.forEach((name, described) -> {
            if (described.call() != null) {
                byName.put(
                        name, Templates.of(described.call(), address.apply(described.service())));
            }
        });
        SessionRules rules = operations.sessionRules();
        return new RequestTemplates(
                byName,
                List.copyOf(rules.logins().keySet()),
                rules.starts(),
                List.copyOf(rules.environment().keySet()),
                operations.needsSessions() && rules.sendsCookies(),
                settle.toMillis(),
                sqlClient);
    }

    private boolean bringsLoad() {
        return all.has("operations") || all.has("tests");
    }

    private Set<String> operationNames(Claims typed) {
        Set<String> names = new TreeSet<>(operations.byName.keySet());
        typed.levels().keySet().forEach(workload -> names.addAll(BuiltIn.operations(workload)));
        return names;
    }

    private Claims withOwnLoads(Claims typed) {
        SortedMap<String, String> levels = new TreeMap<>(typed.levels());
        ownLoads.keySet().forEach(workload -> levels.put(workload, Claims.OWN));
        return new Claims(levels, typed.lacking(), typed.mayLoseCommits(), typed.lockExpiry());
    }

    /// The levels at which this kind of data can be judged.
    private static List<String> judged(String kind) {
        List<String> levels = new ArrayList<>();
        if (!List.of("list-append", "rw-register").contains(kind)) {
            levels.add(Claims.LINEARIZABLE);
        }
        if (Claims.readsMayLag(kind)) {
            levels.add(Claims.STALE_READS);
        }
        if (kind.equals("queue")) {
            levels.add(Claims.UNORDERED);
            levels.add(Claims.AT_LEAST_ONCE);
        }
        if (List.of("list-append", "rw-register", "bank").contains(kind)) {
            Stream.of(ConsistencyModel.values()).map(ConsistencyModel::title).forEach(levels::add);
        }
        return levels;
    }

    private Claims claims(boolean areRequired) {
        SortedMap<String, String> levels =
                new TreeMap<>(
                        all.map("claims", (map, kind) -> map.text(kind).toLowerCase(Locale.ROOT)));
        if (areRequired && !bringsLoad()) {
            all.require("claims");
        }
        if (all.has("claims") && levels.isEmpty()) {
            all.problem(
                    "claims",
                    "claims is empty: state the system's guarantee for each workload that its client supports, such as  {register: linearizable}");
        }
        levels.forEach((kind, level) -> {
            if (!judged(kind).contains(level)) {
                String known = String.join(", ", judged(kind));
                all.problem(
                        "claims",
                        "claims."
                                + kind
                                + " must be one of "
                                + known
                                + ", not \""
                                + level
                                + "\""
                                + (level.equals(Claims.STALE_READS)
                                        ? ", which is for register and kv"
                                        : ""));
            }
        });
        List<String> lacking = all.optionalTexts("lacks").orElse(List.of());
        return new Claims(
                levels,
                new TreeSet<>(lacking),
                all.flag("may_lose_commits").orElse(false),
                readLockExpiry(levels.containsKey("lock")));
    }

    private LockExpiry readLockExpiry(boolean claimsLocks) {
        Optional<String> typed = all.optionalText("lock_expiry");
        Optional<LockExpiry> expiry = typed.flatMap(LockExpiry::parse);
        if (typed.isPresent() && expiry.isEmpty()) {
            all.problem(
                    "lock_expiry",
                    "lock_expiry must be never, session, or a lease such as 2s, not \"%s\""
                            .formatted(typed.get()));
        }
        return expiry.orElseGet(() -> claimsLocks ? findLockExpiryOfClient() : LockExpiry.UNSTATED);
    }

    /// The client of a built-in system chooses the lease or the session of its locks.
    private LockExpiry findLockExpiryOfClient() {
        return hasKnownClient()
                ? Systems.named(clientOf).orElseThrow().claims().lockExpiry()
                : LockExpiry.UNSTATED;
    }

    private boolean hasKnownClient() {
        return !clientOf.isEmpty() && Systems.names().contains(clientOf.replaceFirst("[@:].*", ""));
    }
}
