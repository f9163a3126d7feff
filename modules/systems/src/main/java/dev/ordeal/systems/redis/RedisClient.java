package dev.ordeal.systems.redis;

import dev.ordeal.descriptions.NodeSocket;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A client of the server that was the primary when it was opened. Each operation is one command, which the primary carries out
/// alone.
final class RedisClient extends NodeSocket implements Client {
    private static final String COMPARE_AND_SET =
            "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('SET', KEYS[1], ARGV[2])";

    /// The codes of the errors with which a server rejects a command before it carries out any of it. Others, such as those of a script
    /// that fails, leave the outcome unknown.
    private static final Set<String> REJECTED =
            Set.of(
                    "READONLY LOADING MASTERDOWN MISCONF NOREPLICAS OOM BUSY NOAUTH NOPERM WRONGTYPE MOVED ASK CLUSTERDOWN"
                            .split(" "));

    private final int replicas;

    /// The server answered with an error, whose first word is its code.
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String why) {
            super(why);
        }
    }

    /// @param replicas that must have what the primary had when it answered
    RedisClient(Address primary, Duration timeout, int replicas) throws IOException {
        super(primary, timeout);
        this.replicas = replicas;
    }

    /// A text, a number, null or a list of these.
    @Nullable Object ask(String... words) throws IOException {
        List<String> lines = new ArrayList<>(List.of("*" + words.length));
        for (String word : words) {
            lines.add("$" + length(word));
            lines.add(word);
        }
        send(lines.toArray(String[]::new));
        return answer();
    }

    private @Nullable Object answer() throws IOException {
        String line = line();
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+' -> rest;
            case '-' -> throw new Refusal(rest);
            case ':' -> Long.valueOf(rest);
            case '$' -> rest.equals("-1") ? null : text(Integer.parseInt(rest));
            case '*' -> {
                List<@Nullable Object> list = new ArrayList<>();
                for (int i = Integer.parseInt(rest); i > 0; i--) {
                    list.add(answer());
                }
                yield list;
            }
            default -> throw new IOException("not an answer of Redis: " + line);
        };
    }

    /// Throws until all replicas follow.
    void prepare() throws IOException {
        if (!replicated(Duration.ofSeconds(1))) {
            throw new IOException("there are not " + replicas + " replicas yet");
        }
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws IOException {
        waitFor(timeout);
        @Nullable Object seen;
        try {
            seen = ask(command(operation));
        } catch (Refusal e) {
            String why = String.valueOf(e.getMessage());
            boolean rejected = REJECTED.contains(why.split(" ", 2)[0]);
            return rejected ? new Completion.Failed(why) : new Completion.Unknown(why);
        }
        if (!replicated(timeout)) {
            return new Completion.Unknown("not every replica has it");
        }
        return switch (operation.f()) {
            case Operation.READ, Operation.DEQUEUE, Operation.GENERATE ->
                    Completion.saw(
                            operation.requiredKey().startsWith("counter") && seen != null
                                    ? Long.valueOf(seen.toString())
                                    : seen);
            case Operation.CAS ->
                    seen == null
                            ? new Completion.Refused(Completion.NO_VERSION)
                            : Completion.done();
            default -> Completion.done();
        };
    }

    private static String[] command(Operation operation) {
        String key = operation.requiredKey();
        return switch (operation.f()) {
            case Operation.READ -> new String[] {key.startsWith("set") ? "SMEMBERS" : "GET", key};
            case Operation.WRITE -> new String[] {"SET", key, operation.text()};
            case Operation.CAS -> {
                String expected = operation.expected();
                String value = operation.replacement();
                yield expected == null
                        ? new String[] {"SET", key, value, "NX"}
                        : new String[] {"EVAL", COMPARE_AND_SET, "1", key, expected, value};
            }
            case Operation.ADD -> new String[] {"SADD", key, operation.text()};
            case Operation.ENQUEUE -> new String[] {"RPUSH", key, operation.text()};
            case Operation.DEQUEUE -> new String[] {"LPOP", key};
            case Operation.GENERATE -> new String[] {"INCR", key};
            case Operation.INCREMENT ->
                    new String[] {"INCRBY", key, Long.toString(operation.number())};
            default -> throw new UnsupportedOperationException("redis has no " + operation.f());
        };
    }

    /// Whether the replicas have all that the primary has now, within most of the time that there is. Redis waits only for what the client
    /// itself wrote, so it writes something.
    private boolean replicated(Duration timeout) throws IOException {
        if (replicas == 0) {
            return true;
        }
        ask("INCR", "waits");
        String millis = Long.toString(Math.max(1, timeout.toMillis() * 9 / 10));
        return ask("WAIT", Integer.toString(replicas), millis) instanceof Long have
                && have >= replicas;
    }
}
