package dev.ordeal.descriptions.operations;

import dev.ordeal.descriptions.http.CookieJar;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The cookies and the log-in of one client. Its processes use it one after the other, each on its own thread.
final class Session {
    /// Shorter values are ids or names, and would match by chance.
    private static final int MIN_SECRET_LENGTH = 8;

    final int client;
    final CookieJar cookies = new CookieJar();
    final Map<String, Object> values = new ConcurrentHashMap<>();

    /// The steps that may have taken effect in an earlier log-in, such as a sign-up.
    final Set<String> stepsSent = ConcurrentHashMap.newKeySet();

    /// The last `{request_number}` of this client.
    final AtomicLong requestNumber = new AtomicLong();

    /// The `{version}` in the request that had this number; null if it had none.
    volatile @Nullable Object sentVersion;

    volatile boolean isLoggedIn;

    Session(int client) {
        this.client = client;
    }

    /// The text with placeholders for this session's values, which servers like to quote in errors.
    String masked(String text) {
        String masked = text;
        for (var kept : new TreeMap<>(values).entrySet()) {
            if (kept.getValue() instanceof String secret && secret.length() >= MIN_SECRET_LENGTH) {
                masked = masked.replace(secret, "{" + kept.getKey() + "}");
            }
        }
        return masked;
    }
}
