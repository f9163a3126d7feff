package dev.ordeal.checker.data;

import static dev.ordeal.checker.txn.TransactionChecker.listAppend;
import static dev.ordeal.checker.txn.TransactionChecker.readWriteRegister;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Details;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.diagnosis.CoreFate;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.txn.Anomaly;
import dev.ordeal.checker.txn.ConsistencyModel;
import dev.ordeal.checker.txn.TransactionChecker.Keys;
import dev.ordeal.checker.txn.TransactionReport;
import dev.ordeal.checker.txn.Transactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks whose names are a consistency model and a kind of transaction: `serializable list-append`, `snapshot-isolation
/// rw-register`, `serializable linearizable-keys rw-register`. The last one assumes that each key by itself is linearizable, and
/// orders versions by that; `sequential-keys` assumes less.
///
/// @param lists whether the transactions append to lists
/// @param keys what is assumed of each key
public record TransactionCheck(String name, ConsistencyModel model, boolean lists, Keys keys)
        implements Check {
    private static final Pattern NAME =
            Pattern.compile(
                    "(.+?)(?: list-append|(?: (linearizable|sequential)-keys)? rw-register)");

    public static Optional<Check> named(String check) {
        Matcher name = NAME.matcher(check);
        if (!name.matches()) {
            return Optional.empty();
        }
        boolean lists = check.endsWith(" list-append");
        String assumed = name.group(2) == null ? "independent" : name.group(2);
        Keys keys = Keys.valueOf(assumed.toUpperCase(Locale.ROOT));
        return ConsistencyModel.named(name.group(1))
                .map(model -> new TransactionCheck(check, model, lists, keys));
    }

    @Override
    public Finding check(RunRecord run, Bounds bounds) {
        long start = System.nanoTime();
        Budget budget = bounds.start();
        Transactions transactions = Transactions.of(run.history(), budget);
        TransactionReport report =
                lists ? listAppend(transactions, model, budget) : registers(transactions, budget);
        Map<String, Object> counts = new LinkedHashMap<>();
        report.counts().forEach((kind, count) -> counts.put(kind.title(), count));
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("transactions", report.transactions());
        figures.put("edges", report.edges());
        figures.put("anomalies", counts);
        figures.put("ruledOut", report.ruledOut().stream().map(ConsistencyModel::title).toList());
        Duration time = Duration.ofMillis((System.nanoTime() - start) / 1_000_000);
        Set<Anomaly.Kind> seen = report.counts().keySet();
        List<String> kinds = seen.stream().filter(model::forbids).map(Anomaly.Kind::title).toList();
        Details details = Details.of(null, "cycles", time, figures);
        Verdict verdict = verdict(report, run.history());
        if (verdict instanceof Verdict.Valid && transactions.changedSteps().isPresent()) {
            verdict = new Verdict.Undecided(transactions.changedSteps().get());
        }
        return new Finding(name, verdict, Rule.of(Rule.Kind.ANOMALY, kinds), details)
                .comparing(Compared.of(report.transactions(), Unit.TRANSACTION))
                .withBounds(
                        lists && verdict instanceof Verdict.Valid
                                ? Durability.findUnawaitedAppends(run, transactions, budget)
                                        .stream()
                                        .toList()
                                : List.of());
    }

    /// Judges registers by the requested order of each key's versions first. If that shows no forbidden anomaly, it uses the order
    /// that the consistency model itself implies. An anomaly of the second pass counts only against models that imply this order,
    /// and against no weaker one.
    private TransactionReport registers(Transactions transactions, Budget budget) {
        Budget firstPass = budget.part();
        TransactionReport report = readWriteRegister(transactions, keys, model, firstPass);
        firstPass.release();
        Keys implied = model.impliedKeys();
        if (implied.compareTo(keys) <= 0
                || report.undecided().isPresent()
                || report.counts().keySet().stream().anyMatch(model::forbids)) {
            return report;
        }
        TransactionReport stronger = readWriteRegister(transactions, implied, model, budget);
        Set<ConsistencyModel> ruledOut = EnumSet.noneOf(ConsistencyModel.class);
        ruledOut.addAll(report.ruledOut());
        stronger.ruledOut().stream()
                .filter(other -> other.impliedKeys().compareTo(implied) >= 0)
                .forEach(ruledOut::add);
        return new TransactionReport(
                stronger.anomalies(),
                stronger.counts(),
                ruledOut,
                stronger.undecided(),
                stronger.transactions(),
                stronger.edges());
    }

    private Verdict verdict(TransactionReport report, History history) {
        CoreFate fates = new CoreFate(history);
        List<Anomaly> found =
                report.anomalies().stream()
                        .filter(anomaly -> model.forbids(anomaly.kind()))
                        .sorted(Comparator.comparing(Anomaly::kind))
                        .toList();
        if (!found.isEmpty()) {
            List<Evidence> named = new ArrayList<>();
            Set<Map.Entry<Anomaly.Kind, String>> counted = new HashSet<>();
            for (Anomaly anomaly : found) {
                String kind = nameByFate(anomaly, fates);
                boolean isFirst = counted.add(Map.entry(anomaly.kind(), kind));
                named.add(
                        toEvidence(
                                anomaly,
                                kind,
                                isFirst ? formatAmount(anomaly.kind(), report) : ""));
            }
            if (!named.getFirst().kind().equals(found.getFirst().words())) {
                named.set(0, named.getFirst().withInitialKind(found.getFirst().words()));
            }
            List<Evidence> evidence = Severity.sortWorstFirst(name, named);
            String sentence =
                    "%s; that is not %s".formatted(evidence.getFirst().sentence(), model.title());
            return new Verdict.Violated(sentence, evidence);
        }
        if (report.undecided().isPresent()) {
            return new Verdict.Undecided(report.undecided().get());
        }
        if (report.transactions() == 0) {
            return new Verdict.Undecided("no transaction committed");
        }
        List<String> stronger = report.ruledOut().stream().map(ConsistencyModel::title).toList();
        String others = "; ruled out are stronger promises: " + String.join(", ", stronger);
        return new Verdict.Valid(
                "%s transactions show nothing that %s forbids"
                                .formatted(report.transactions(), model.title())
                        + (stronger.isEmpty() ? "" : others));
    }

    /// Returns the common name of an anomaly. It is a stale read only if the write that it has missed is seen again.
    private static String nameByFate(Anomaly anomaly, CoreFate fates) {
        if (!anomaly.words().equals(Damage.STALE_READ)) {
            return anomaly.words();
        }
        return switch (fates.findInTransactions(anomaly.operations())) {
            case LOST -> "lost commit";
            case UNKNOWN -> Damage.LOSS_OR_STALE_READ;
            case SURVIVED -> Damage.STALE_READ;
        };
    }

    /// Says how often the history has an anomaly; empty if only one was found. Not all cycles are examined, so there may be more.
    private static String formatAmount(Anomaly.Kind kind, TransactionReport report) {
        int count = report.counts().getOrDefault(kind, 0);
        return count <= 1
                ? ""
                : " (at least %s of %s in %s)"
                        .formatted(
                                Plural.plain(count, "case"),
                                kind.title(),
                                Plural.plain(report.transactions(), "transaction"));
    }

    /// The name in the literature stands after the common one, if the two differ much.
    private static Evidence toEvidence(Anomaly found, String kind, String amount) {
        String title = found.kind().title();
        String known = title.startsWith("G") ? " (" + title + ")" : "";
        String sentence = kind + known + ": " + found.sentence() + amount;
        return new Evidence(
                kind, sentence, found.operations(), List.of(), List.of(), found.steps());
    }
}
