package dev.ordeal.cli.check;

import static java.util.Objects.requireNonNullElse;

import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.checker.data.LockHolders;
import dev.ordeal.checker.data.StaleReadsCheck;
import dev.ordeal.checker.data.Start;
import dev.ordeal.checker.judge.HistoryChecks;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.txn.ConsistencyModel;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.WrongArgument;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

final class PromiseOptions {
    private static final List<String> TRANSACTIONS = List.of("list-append", "rw-register");
    private static final String REGISTERS = "rw-register";
    private static final String LINEARIZABLE = "linearizable";
    private static final String SEQUENTIAL = "sequential";

    private static final List<ConsistencyModel> ALL = List.of(ConsistencyModel.values());
    private static final List<String> OBJECT_LEVELS =
            List.of(
                    LINEARIZABLE,
                    SEQUENTIAL,
                    StaleReadsCheck.LEVEL,
                    "read-your-writes",
                    "monotonic-reads",
                    "monotonic-writes",
                    "writes-follow-reads");

    private static final List<String> BANKS = List.of("bank", "overdraft-bank");
    private static final List<String> WHOLE = List.of("set-full", "log");

    private static final List<String> WITH_SESSIONS = List.of("register", "cas-register", "kv");

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            completionCandidates = Names.class,
            description =
                    "The data type to check the history against: ${COMPLETION-CANDIDATES}. set-full is a set whose reads may be stale, log has offsets as in Kafka, and the last two are transactions. For a model from --plugins, give its name or class name.")
    private @Nullable String model;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description =
                    "The initial state, as JSON or plain text: one value, or one per key as in {\"x\": 0, \"y\": 0}. It applies to registers, kv, get-and-set, counter and transactions; to sets, queues and lists (their elements, [1, 2]); and to multi-register and bank (a map, or a list of balances). It is required for semaphore (the number of permits) and bounded-queue (the capacity).")
    private @Nullable String initial;

    @Option(
            names = "--consistency",
            paramLabel = "LEVEL",
            completionCandidates = Levels.class,
            converter = OurName.class,
            description =
                    "The consistency level to check: ${COMPLETION-CANDIDATES}. The first two are for any single object, the next five for registers, the others for transactions. For a bank, snapshot-isolation checks only the total. Default: linearizable; for transactions, strict-serializable.")
    private @Nullable String consistency;

    @Option(
            names = "--linearizable-keys",
            description =
                    "For rw-register: assume that each key by itself is linearizable. This gives the order of its versions, and so reveals more anomalies.")
    private boolean linearizableKeys;

    @Option(
            names = "--sequential-keys",
            description =
                    "For rw-register: assume that no process sees an older version of a key after a newer one.")
    private boolean sequentialKeys;

    @Option(
            names = "--may-lose-commits",
            description =
                    "For transactions and banks: do not demand that the final reads show every acknowledged commit.")
    private boolean mayLoseCommits;

    @Option(
            names = "--lock-expiry",
            paramLabel = "WHEN",
            converter = Expiry.class,
            description =
                    "For --model lock: when a lock may end without a release: after a lease such as 2s, with its session, or never. Default: never.")
    private LockExpiry lockExpiry = LockExpiry.NEVER;

    static final class Expiry implements ITypeConverter<LockExpiry> {
        @Override
        public LockExpiry convert(String typed) {
            return LockExpiry.parse(typed)
                    .orElseThrow(() ->
                            new TypeConversionException(
                                    "\"%s\" is none of never, session, or a lease such as 2s"
                                            .formatted(typed)));
        }
    }

    static final class Names extends Choices {
        Names() {
            super(() -> joined(names(Models.all(), Model::name), WHOLE, TRANSACTIONS));
        }
    }

    static final class Levels extends Choices {
        Levels() {
            super(() -> joined(OBJECT_LEVELS, names(ALL, ConsistencyModel::title)));
        }
    }

    /// Databases write `REPEATABLE READ`, and drivers `REPEATABLE_READ`.
    static final class OurName implements ITypeConverter<String> {
        @Override
        public String convert(String typed) {
            String plain = typed.strip().toLowerCase(Locale.ROOT).replaceAll("[\\s_]+", "-");
            return ConsistencyModel.named(plain).map(ConsistencyModel::title).orElse(plain);
        }
    }

    /// The name of the selected check; empty without `--model`.
    Optional<String> check() {
        Optional<String> check = selectCheck();
        WrongArgument.when(
                mayLoseCommits
                        && check.map(name -> name.split(Models.FROM, 2)[0])
                                .filter(Durability::complements)
                                .isEmpty(),
                "--may-lose-commits is for a history of list-append or rw-register, or of a bank at snapshot-isolation");
        if (!locksExpire()) {
            return check;
        }
        WrongArgument.when(
                !check.equals(Optional.of(LINEARIZABLE + " " + LockHolders.NAME)),
                "--lock-expiry is for --model lock, without --consistency and --initial");
        return Optional.of(LockHolders.NAME);
    }

    /// What the options say about the checks that come with the selected one.
    HistoryChecks others() {
        return HistoryChecks.of(mayLoseCommits, lockExpiry);
    }

    void requireFitting(HistoryFiles files) {
        WrongArgument.when(
                locksExpire() && files.hasClockSkew(),
                "--lock-expiry needs the times of one clock, and cannot be combined with --clock-skew");
    }

    private boolean locksExpire() {
        return !lockExpiry.equals(LockExpiry.NEVER);
    }

    private Optional<String> selectCheck() {
        String name = model;
        if (name != null && !isFromPlugin(name)) {
            new Names().require("model", name);
        }
        new Levels().require("consistency model", consistency);
        if (name != null
                && BANKS.contains(name)
                && ConsistencyModel.SNAPSHOT_ISOLATION.title().equals(consistency)) {
            return Optional.of(consistency + " " + started(name));
        }
        boolean transactions = name != null && TRANSACTIONS.contains(name);
        if (consistency != null && transactions == OBJECT_LEVELS.contains(consistency)) {
            throw transactions
                    ? new WrongArgument(
                            "--consistency %s does not apply to transactions", consistency)
                    : new WrongArgument(
                            "--consistency %s is for transactions: --model list-append or --model rw-register; for other models there are %s",
                            consistency, String.join(", ", OBJECT_LEVELS));
        }
        WrongArgument.when(
                (linearizableKeys || sequentialKeys) && !REGISTERS.equals(name),
                "--linearizable-keys and --sequential-keys are for --model rw-register");
        WrongArgument.when(initial != null && name == null, "--initial is for a --model");
        if (initial != null
                && (transactions || "multi-register".equals(name))
                && Start.keys(initial).isEmpty()) {
            boolean fits =
                    "list-append".equals(name)
                            ? Start.elements(initial).isPresent()
                            : !initial.startsWith("{");
            WrongArgument.when(
                    !fits,
                    "--initial must be one value for all keys (a list for list-append), or a JSON object with a value for each key: {\"x\": 0}");
        }
        if (name == null) {
            return Optional.empty();
        }
        if (WHOLE.contains(name)) {
            WrongArgument.when(consistency != null, "--model %s has no --consistency", name);
            WrongArgument.when(
                    initial != null && name.equals("log"), "--model log has no --initial");
            return Optional.of(initial == null ? name : name + Models.FROM + initial);
        }
        if (!transactions) {
            return Optional.of(ofOneObject(name));
        }
        String usual = ConsistencyModel.STRICT_SERIALIZABLE.title();
        String sequential = sequentialKeys ? "sequential-keys " : "";
        String keys = linearizableKeys ? "linearizable-keys " : sequential;
        String start = initial == null ? "" : Models.FROM + initial;
        return Optional.of(requireNonNullElse(consistency, usual) + " " + keys + name + start);
    }

    private boolean isFromPlugin(String name) {
        try {
            boolean isOurs = Choices.names(Models.all(), Model::name).contains(name);
            return !isOurs && !name.contains(Models.FROM) && Models.named(name).isPresent();
        } catch (IllegalArgumentException | ServiceConfigurationError e) {
            throw new WrongArgument("--model %s: %s", name, e.getMessage());
        }
    }

    private String ofOneObject(String name) {
        String level = consistency == null ? LINEARIZABLE : consistency;
        if (level.equals(LINEARIZABLE) || level.equals(SEQUENTIAL)) {
            return level + " " + started(name);
        }
        if (level.equals(StaleReadsCheck.LEVEL)) {
            WrongArgument.when(
                    !StaleReadsCheck.MODELS.contains(name),
                    "--consistency %s is for --model %s",
                    level,
                    String.join(", ", StaleReadsCheck.MODELS));
            return level + " " + started(name);
        }
        if (!WITH_SESSIONS.contains(name) || initial != null) {
            throw new WrongArgument(
                    "--consistency %s is for --model %s, without --initial",
                    level, String.join(", ", WITH_SESSIONS));
        }
        return level;
    }

    private String started(String name) {
        if (initial == null) {
            if (Models.named(name).filter(Model::needsInitial).isPresent()) {
                throw new WrongArgument("--model " + name + " needs --initial");
            }
            return name;
        }
        String started = name + Models.FROM + initial;
        boolean elements =
                Start.elements(initial).isPresent()
                        && Models.named(name)
                                .filter(it -> !it.needsInitial())
                                .flatMap(Models::adding)
                                .isPresent();
        boolean known =
                (name.equals("multi-register") && linearizable())
                        || elements
                        || Start.keys(initial).isPresent()
                        || Models.named(started).isPresent();
        WrongArgument.when(!known, "--model %s cannot start with %s", name, initial);
        return started;
    }

    boolean linearizable() {
        boolean isUsual = consistency == null || consistency.equals(LINEARIZABLE);
        return model != null
                && isUsual
                && !locksExpire()
                && !Choices.joined(WHOLE, TRANSACTIONS).contains(model);
    }
}
