package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.Retries;
import dev.ordeal.node.member.Hooks;
import java.util.List;

/// Applies a retried command again (redisraft#52, etcd#18424). If a client lost the response to an increment and retries it, the
/// increment counts twice.
final class RetryTwice implements Hooks {
    static final Bug BUG =
            new Bug(
                    "retry-twice",
                    "a client's retry is applied again",
                    "redisraft#52, etcd#18424",
                    "Retries.isRetry (§8; thesis §6.3)",
                    List.of(Check.ACKNOWLEDGED_ELEMENTS),
                    "clients that retry, lost replies",
                    RetryTwice::new);

    @Override
    public Retries retries() {
        return new Retries() {
            @Override
            public boolean isRetry(long sequence, long latest) {
                return false;
            }
        };
    }
}
