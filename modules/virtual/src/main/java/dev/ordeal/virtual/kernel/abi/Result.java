package dev.ordeal.virtual.kernel.abi;

/// What a handler decides about a system call: a value, an [Errno], or a directive for the supervisor.
public sealed interface Result permits Result.Value, Result.Directive, Errno {
    Value OK = new Value(0);

    /// The call succeeds, and returns this.
    record Value(long raw) implements Result {}

    enum Directive implements Result {
        /// The thread waits. Its handler is called again when it is woken.
        BLOCKED,
        /// The real kernel carries out the call.
        BY_KERNEL,
        /// The call fails with `EPIPE`, and no `SIGPIPE` is sent.
        EPIPE_WITHOUT_SIGNAL;

        @Override
        public long raw() {
            return 0;
        }
    }

    static Result of(long value) {
        return new Value(value);
    }

    /// What the real kernel has returned: a value, or a negative errno.
    static Result ofRaw(long raw) {
        return raw < 0 ? Errno.ofRaw(raw) : new Value(raw);
    }

    /// As the kernel would return it; 0 for a directive.
    long raw();
}
