package dev.ordeal.results.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Tells users which services of a run talked over TLS, and how to make those calls visible.
public final class EncryptedLinks {
    /// For connections that are encrypted from their first byte.
    private static final Map<Integer, String> PROTOCOL_AT_PORT =
            Map.of(
                    5432, "postgresql",
                    6379, "resp",
                    6380, "resp",
                    27017, "mongodb",
                    5671, "amqp",
                    9092, "kafka",
                    9093, "kafka",
                    9094, "kafka");

    private EncryptedLinks() {}

    /// One note for each service that others have called over TLS.
    public static List<String> notes(RunDirectory directory) {
        Map<String, String> byService = new LinkedHashMap<>();
        for (JsonNode link : RecordedExchanges.preamble(directory, "encrypted")) {
            String from = link.path("from").asText();
            String to = link.path("to").asText();
            // Stubs record their own calls, and those between replicas are not traced.
            if (directory.nodeNames().containsAll(List.of(from, to))
                    && !service(from).equals(service(to))) {
                byService.putIfAbsent(service(to), note(from, to, link));
            }
        }
        return List.copyOf(byService.values());
    }

    private static String service(String node) {
        return node.replaceFirst("-?\\d+$", "");
    }

    private static String note(String from, String to, JsonNode link) {
        int port = link.path("toPort").asInt();
        String protocol = link.path("encrypted").asText();
        return "%s calls %s:%s over TLS, so Ordeal cannot show those calls or aim faults at them by name. To turn TLS off for tests, %s"
                .formatted(
                        from,
                        to,
                        port,
                        advice(
                                protocol.isEmpty()
                                        ? PROTOCOL_AT_PORT.getOrDefault(port, "")
                                        : protocol));
    }

    private static String advice(String protocol) {
        return switch (protocol) {
            case "postgresql" ->
                    "give the client sslmode=disable, or start PostgreSQL with -c ssl=off";
            case "mysql" ->
                    "start MySQL with --tls-version= (no value), or MariaDB with --skip-ssl. To log in to MySQL then, a client needs allowPublicKeyRetrieval=true or --get-server-public-key";
            case "resp" -> "use redis:// instead of rediss://, and the server's plain port";
            case "mongodb" -> "give the client tls=false, and start mongod without --tlsMode";
            case "amqp" -> "use amqp:// and port 5672 instead of amqps://";
            case "kafka" -> "use a listener with the security protocol PLAINTEXT or SASL_PLAINTEXT";
            default -> "let the client connect to a plain port of that service";
        };
    }
}
