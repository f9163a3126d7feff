package dev.ordeal.checker;

import java.util.List;

/// The warnings that a release before 0.7.0 stored with a finding. Only [VerdictJson] makes them, so no check can warn: it has to
/// choose between a violation, a [doubt][Finding#withDoubt] and a [Bound].
public final class StoredWarnings {
    public static final StoredWarnings NONE = new StoredWarnings(List.of());

    private final List<String> sentences;

    StoredWarnings(List<String> sentences) {
        this.sentences = List.copyOf(sentences);
    }

    public List<String> sentences() {
        return sentences;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoredWarnings warnings && sentences.equals(warnings.sentences);
    }

    @Override
    public int hashCode() {
        return sentences.hashCode();
    }

    @Override
    public String toString() {
        return sentences.toString();
    }
}
