package dev.ordeal.applicationchecks.serial;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Collects what the parts of the [VersionCheck] have found in one history.
final class VersionFindings {
    /// What could not be compared, and why.
    final Set<String> gaps = new LinkedHashSet<>();

    /// What the application should have shown, but could not be read. It may hide a violation.
    final Set<String> unreadable = new LinkedHashSet<>();

    /// Differences that only the user can tell from a bug, each as a sentence.
    final Set<String> doubts = new LinkedHashSet<>();

    /// What cannot be judged without a [CleanStart], which the record does not have.
    final Set<String> openQuestions = new LinkedHashSet<>();

    /// The quotes of the failures that were excused.
    final List<String> excuses = new ArrayList<>();

    /// Whether data is missing that may only be late.
    boolean missesData;

    /// Whether an object from before the deployment behaved differently from a fresh one. Its age may be the only reason.
    boolean hasUnusualOldObject;

    private final List<Evidence> direct = new ArrayList<>();
    private final List<Evidence> confirmed = new ArrayList<>();

    /// Describes a violation.
    ///
    /// @param subject the request or the field, which is part of the id of the bug
    static Evidence evidence(
            String kind, String subject, String sentence, List<Operation> operations) {
        return new Evidence(
                kind,
                sentence,
                operations.stream().map(Operation::index).toList(),
                List.of(),
                List.of(),
                List.of(),
                new FailureSite("", kind, subject, ""),
                null);
    }

    void addViolation(Evidence violation) {
        addIfNew(direct, violation);
    }

    /// Adds a violation that the clean start does not have.
    void addConfirmed(Evidence violation) {
        addIfNew(confirmed, violation);
    }

    private void addIfNew(List<Evidence> list, Evidence violation) {
        if (violations().stream()
                .map(Evidence::site)
                .noneMatch(site -> site != null && site.equals(violation.site()))) {
            list.add(violation);
        }
    }

    /// The first one names the bug. Those that need a clean start come last, so that they change no stored id.
    List<Evidence> violations() {
        return Stream.concat(direct.stream(), confirmed.stream()).toList();
    }
}
