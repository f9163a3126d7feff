package dev.ordeal.virtual.protocol;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the keys that a Redis command reads and writes. An unknown command may write any key, and so may a script.
final class RedisAccess {
    private static final Pattern READS_KEYS =
            Pattern.compile(
                    "[HM]?GET|HMGET|HGETALL|GET(BIT|RANGE)|H?EXISTS|P?TTL|TYPE|WATCH|([HLX]|STR)LEN|[SZ]CARD"
                            + "|HKEYS|HVALS|SMEMBERS|SM?ISMEMBER|ZM?SCORE|Z(REV)?RANK|(Z|BIT)COUNT|LINDEX|LPOS"
                            + "|[LXZ](REV)?RANGE(BY\\w+)?|[HSZ]SCAN|XPENDING|JSON\\.GET");
    private static final Pattern READS_ANY =
            Pattern.compile("KEYS|SCAN|DBSIZE|TIME|XREAD|[SZ](UNION|INTER|DIFF)|\\w+_RO");
    private static final Pattern WRITES_KEYS =
            Pattern.compile(
                    "(H|HM|P|L|GET)?SET(NX|EX|BIT|RANGE)?|GETEX|(H|X|GET)?DEL|UNLINK|APPEND|PERSIST"
                            + "|[HZ]?(INCR|DECR)(BY(FLOAT)?)?|P?EXPIRE(AT)?|[LR]PUSHX?|[LRS]POP|ZPOP(MIN|MAX)"
                            + "|([SZ]|PF)ADD|[LSZ]REM(RANGE\\w+)?|[LX]TRIM|LINSERT|XACK|JSON\\.SET");

    /// All their arguments are keys. The other commands have one key, which comes first.
    private static final Set<String> VARIADIC = Set.of("MGET", "EXISTS", "WATCH", "DEL", "UNLINK");

    private RedisAccess() {}

    /// @param command in upper case
    static Access of(String command, List<String> arguments) {
        String[] keys =
                arguments.stream()
                        .limit(VARIADIC.contains(command) ? arguments.size() : 1)
                        .map(key -> Texts.cut(Texts.withoutIds(key), Texts.MAX_NAME))
                        .toArray(String[]::new);
        return switch (command) {
            case "MULTI" -> Access.of(CallEffect.BEGIN);
            case "EXEC" -> Access.of(CallEffect.COMMIT);
            case "DISCARD" -> Access.of(CallEffect.ROLLBACK);
            case "UNWATCH" -> Access.NONE;
            case "PUBLISH", "SPUBLISH", "XADD" -> Access.of(CallEffect.PUBLISH, keys);
            default -> {
                if (READS_KEYS.matcher(command).matches()) {
                    yield Access.of(CallEffect.READ, keys);
                }
                if (WRITES_KEYS.matcher(command).matches()) {
                    yield Access.of(CallEffect.WRITE, keys);
                }
                yield READS_ANY.matcher(command).matches()
                        ? Access.of(CallEffect.READ, Access.ANY)
                        : Access.UNKNOWN;
            }
        };
    }
}
