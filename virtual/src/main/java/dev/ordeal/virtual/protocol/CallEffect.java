package dev.ordeal.virtual.protocol;

import java.util.Arrays;
import java.util.regex.Pattern;

/// What a request does to the data of its server. It follows from the [name][Decoded.Request#name] alone, so it is also known for the
/// trigger of a stored plan.
public enum CallEffect {
    READ(
            "SELECT|SHOW|HEAD|OPTIONS"
                    + "|[HM]?GET|HMGET|HGETALL|H?EXISTS|P?TTL|[HLX]LEN|[SZ]CARD|SMEMBERS|SISMEMBER|ZSCORE"
                    + "|[LXZ](REV)?RANGE\\w*|LINDEX|KEYS|[HSZ]?SCAN|WATCH"
                    + "|find|aggregate|count|distinct|getMore|Fetch|basic\\.(deliver|return)"),
    BEGIN("BEGIN|MULTI"),
    COMMIT("COMMIT|EXEC|commitTransaction|tx\\.commit|EndTxn commit"),
    ROLLBACK("ROLLBACK|DISCARD|abortTransaction|tx\\.rollback|EndTxn abort"),
    /// Hands a message to a broker.
    PUBLISH("S?PUBLISH|XADD|basic\\.publish|Produce"),
    /// Any other request may change something.
    WRITE(".*");

    private final Pattern names;

    CallEffect(String verbs) {
        names = Pattern.compile("(" + verbs + ")( .*)?", Pattern.DOTALL);
    }

    public static CallEffect of(String name) {
        return Arrays.stream(values())
                .filter(effect -> effect.names.matcher(name).matches())
                .findFirst()
                .orElseThrow();
    }
}
