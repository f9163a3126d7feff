package dev.ordeal.cli;

/// Says that a signal ended the program before it had a result. It is ready before everything else is loaded, which takes seconds on a
/// busy machine.
final class SignalMessage extends Thread {
    private volatile boolean hasResult;

    private SignalMessage() {}

    static SignalMessage register() {
        SignalMessage message = new SignalMessage();
        Runtime.getRuntime().addShutdownHook(message);
        return message;
    }

    /// The program ends by itself.
    void withdraw() {
        hasResult = true;
    }

    @Override
    public void run() {
        if (!hasResult) {
            System.err.println("ordeal: ended by a signal, without a result");
        }
    }
}
