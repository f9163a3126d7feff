package dev.ordeal.workloads.session;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.results.publish.MaskedPlace;
import dev.ordeal.results.publish.UnlistedFailures;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.files.RunSummary;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The reason why the pages of a run must not be rewritten: its record does not list its secrets, and this process may not know them.
///
/// @param missingVariables those of the run that this process lacks; empty if the record does not say which it had
/// @param hidesSentences whether the sentences of the checks must not be printed either, because they may quote such a secret
record KeptPages(List<String> missingVariables, boolean hidesSentences) {
    private static final int MAX_NAMES = 5;

    /// Decides about a run that is checked again; empty if its pages may be rewritten.
    ///
    /// @param newReport makes the page that would replace the stored one
    static Optional<KeptPages> decide(
            RunDirectory run, Map<String, String> environment, Supplier<String> newReport) {
        Optional<QuotedSecrets> list = QuotedSecrets.read(run);
        if (list.isPresent()) {
            List<String> missing =
                    list.get().unlistedVariables().stream()
                            .filter(name -> environment.getOrDefault(name, "").isEmpty())
                            .toList();
            return missing.isEmpty() ? Optional.empty() : Optional.of(new KeptPages(missing, true));
        }
        Optional<RunInputs> inputs = RunInputs.read(run);
        List<String> missing =
                inputs.map(stored -> stored.listMissingVariables(environment)).orElse(List.of());
        Optional<Set<MaskedPlace>> masked = MaskedPlace.readFrom(run);
        if (masked.isEmpty()) {
            // No page shows what was masked. Only the names of the variables and the index can
            // tell.
            List<String> secret = missing.stream().filter(Secrets::isSecretName).toList();
            boolean knowsFailure = UnlistedFailures.around(run).registerSecrets(run);
            return secret.isEmpty() && knowsFailure
                    ? Optional.empty()
                    : Optional.of(new KeptPages(secret, true));
        }
        if (!missing.isEmpty()) {
            return Optional.of(new KeptPages(missing, !masked.get().isEmpty()));
        }
        if (masked.get().isEmpty()) {
            return Optional.empty();
        }
        boolean hasSameVariables =
                inputs.filter(stored -> stored.hasSameVariables(environment)).isPresent();
        return keepsMasks(newReport.get(), masked.get(), hasSameVariables)
                ? Optional.empty()
                : Optional.of(new KeptPages(List.of(), true));
    }

    /// Whether a new page has a mask wherever the old one has. With the same variables, it may also leave such a place out.
    private static boolean keepsMasks(
            String page, Set<MaskedPlace> oldPlaces, boolean hasSameVariables) {
        Set<String> kept = listBeginnings(MaskedPlace.findIn(page));
        return oldPlaces.stream()
                .filter(place -> !kept.contains(place.before()))
                .allMatch(place -> hasSameVariables && !place.occursIn(page));
    }

    private static Set<String> listBeginnings(Set<MaskedPlace> places) {
        return places.stream().map(MaskedPlace::before).collect(Collectors.toSet());
    }

    String toNote() {
        List<String> names =
                missingVariables.stream()
                        .sorted(Comparator.comparing(name -> !Secrets.isSecretName(name)))
                        .limit(MAX_NAMES)
                        .toList();
        String others =
                missingVariables.size() > MAX_NAMES
                        ? " and %s more".formatted(missingVariables.size() - MAX_NAMES)
                        : "";
        return "the pages of this run were not rewritten%s, because its record does not list its secrets: check it with the variables that the run had%s"
                .formatted(
                        hidesSentences ? ", and details are not shown" : "",
                        names.isEmpty()
                                ? ""
                                : " (missing: " + String.join(", ", names) + others + ")");
    }

    /// Returns the verdicts without their evidence. The headline is the stored one, which was masked, if the verdict is still the same.
    static Judgement withoutSentences(Judgement judgement, RunDirectory run) {
        Optional<String> headline =
                Optional.of(run)
                        .filter(stored -> Files.exists(stored.summary()))
                        .map(RunSummary::read)
                        .filter(summary -> summary.verdict().equals(judgement.verdict().label()))
                        .map(RunSummary::sentence);
        return new Judgement(
                judgement.findings().stream()
                        .map(finding ->
                                withSentenceOnly(
                                        finding,
                                        headline.filter(_ ->
                                                        finding.verdict()
                                                                .equals(judgement.verdict()))
                                                .orElse(
                                                        finding.check()
                                                                + " is "
                                                                + finding.verdict().label())))
                        .toList());
    }

    private static Finding withSentenceOnly(Finding finding, String sentence) {
        Verdict verdict =
                switch (finding.verdict()) {
                    case Verdict.Valid _ -> new Verdict.Valid(sentence);
                    case Verdict.Undecided _ -> new Verdict.Undecided(sentence);
                    case Verdict.Violated _ ->
                            new Verdict.Violated(
                                    sentence,
                                    List.of(new Evidence(sentence, List.of(), List.of())));
                };
        return new Finding(finding.check(), verdict, finding.rules(), Map.of());
    }
}
