package dev.ordeal.checker.history;

/// Copies a history event by event, so that some operations can be left out or replaced by others.
class HistoryCopy {
    final History history;
    final HistoryBuilder copy = new HistoryBuilder();

    HistoryCopy(History history) {
        this.history = history;
        copy.columns.how = Import.USUAL.withStrictTypes(history.hasStrictTypes());
    }

    /// Copies what happens at a rank.
    void event(int rank, int i) {
        String process = history.process(i);
        if (rank == history.invokeRank(i)) {
            invoke(i, process, history.f(i), history.invokedNanos(i));
        } else {
            complete(i, process, history.known(history.resultId(i)), history.returnedNanos(i));
            copy.separate();
        }
    }

    /// The argument that the copy of an operation gets.
    Result argument(int i) {
        return history.known(history.argumentId(i));
    }

    /// An operation like that of the history, of this process and kind.
    void invoke(int i, String process, String f, long now) {
        Result argument = argument(i);
        String node = history.node(i);
        int operation =
                copy.invoke(now, process, f, history.key(i), argument, node, history.command(i));
        if (history.version(i) != History.NO_VERSION) {
            copy.version(operation, history.version(i));
        }
        copy.columns.markedFinal.set(operation, history.isMarkedFinal(i));
        copy.responses(operation, history.responses(i));
        if (history.invocationLine(i) > 0) {
            copy.invocationLine(operation, history.invocationLine(i));
        }
        if (history.outcome(i) == Outcome.UNKNOWN) {
            copy.unknown(now, process, history.error(i));
            copy.giveUp(operation, history.completedNanos(i));
        }
    }

    /// It ends as that of the history did, with this answer.
    void complete(int i, String process, Result answer, long now) {
        if (history.outcome(i) == Outcome.OK) {
            copy.ok(now, process, answer);
        } else if (history.observed(i)) {
            copy.mismatch(now, process, answer);
        } else {
            copy.fail(now, process, history.error(i));
        }
    }

    History finished(String note) {
        copyRest();
        copy.note(note);
        return copy.finished(history.endNanos());
    }

    /// The same, with what is done to every new history.
    History built() {
        copyRest();
        return copy.build();
    }

    private void copyRest() {
        history.nemesis().forEach(copy::passed);
        history.notes().forEach(copy::note);
        copy.columns.omissions.addAll(history.omissions());
        copy.columns.takesNilForUnknown = history.takesNilForUnknown();
        if (!history.timed()) {
            copy.untimed();
        }
    }
}
