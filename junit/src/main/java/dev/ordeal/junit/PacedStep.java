package dev.ordeal.junit;

/// The step of one client of a test's nodes, followed by a pause.
final class PacedStep implements Ordeal.Step {
    /// In virtual time a call takes a fraction of a millisecond. With this pause at most, a client makes about a hundred in a second.
    private static final int VIRTUAL_PAUSE_MILLIS = 20;

    /// The longest pause after steps in which calls have failed. A node that is down refuses at once, so without a pause most calls
    /// of a test would be those.
    private static final int MAX_BACKOFF_MILLIS = 200;

    private final Ordeal.Step step;
    private final boolean isVirtual;
    private int backoffMillis;

    PacedStep(Ordeal.Step step, boolean isVirtual) {
        this.step = step;
        this.isVirtual = isVirtual;
    }

    @Override
    public void next(RecordedClient client) throws Exception {
        long failuresBefore = client.failures;
        step.next(client);
        boolean hasFailed = client.failures > failuresBefore;
        backoffMillis = hasFailed ? Math.min(2 * backoffMillis + 1, MAX_BACKOFF_MILLIS) : 0;
        if (isVirtual) {
            Thread.sleep(backoffMillis + client.random().nextInt(VIRTUAL_PAUSE_MILLIS));
        } else if (hasFailed && !Thread.currentThread().isInterrupted()) {
            Thread.sleep(backoffMillis);
        }
    }
}
