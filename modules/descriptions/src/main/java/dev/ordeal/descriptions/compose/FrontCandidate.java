package dev.ordeal.descriptions.compose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A service that the application's clients may call, as far as the compose file tells.
///
/// @param ports the most likely one first; empty if the file names none
public record FrontCandidate(ComposeService service, List<Integer> ports) {
    /// Names and images of stores, brokers, workers and tools for developers.
    private static final Pattern BACKING =
            words(
                    "db|database|postgres(ql)?|postgis|pgbouncer|mysql|mariadb|mongo(db)?|redis|valkey|memcached?|rabbitmq|kafka|zookeeper|nats|"
                            + "elasticsearch|opensearch|meilisearch|solr|clickhouse|minio|localstack|worker|sidekiq|cron|scheduler|"
                            + "adminer|pgadmin4?|phpmyadmin|mail(hog|pit|dev|catcher)|smtp|flower|prometheus|grafana|kibana|jaeger|exporter|keycloak");

    private static final Pattern PROXY =
            words("nginx|caddy|haproxy|envoy|kong|traefik|proxy|gateway");
    private static final Pattern APPLICATION = words("web|webserver|app|api|server|backend");

    /// The most usual one first.
    private static final List<Integer> HTTP_PORTS = List.of(80, 8080, 8000, 3000, 5000, 4000, 9000);

    /// Of TLS, SSH, mail, debuggers, databases and brokers.
    private static final Set<Integer> OTHER_PORTS =
            Set.of(
                    22, 25, 53, 443, 587, 1025, 1433, 2181, 2222, 2379, 3306, 4222, 5005, 5432,
                    5672, 6379, 8443, 9042, 9092, 9229, 9443, 11211, 26257, 27017);

    private static final Pattern LOCAL_URL =
            Pattern.compile("(?:localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0):(\\d+)");

    private static Pattern words(String alternatives) {
        return Pattern.compile("(?i)(?<![a-z])(" + alternatives + ")(?![a-z])");
    }

    /// All services but jobs, the most likely one first.
    public static List<FrontCandidate> ranked(ComposeFile file) {
        return file.services().stream()
                .filter(service -> !file.isJob(service))
                .map(service -> new FrontCandidate(service, portsOf(service)))
                .sorted(
                        Comparator.comparingInt(FrontCandidate::score)
                                .thenComparingInt(
                                        candidate -> file.awaitedBy(candidate.service).size())
                                .reversed())
                .toList();
    }

    /// Behind a proxy, only a label, a variable, the command or the health check may name the port.
    private static List<Integer> portsOf(ComposeService service) {
        List<String> hints = new ArrayList<>();
        service.keys
                .get("labels")
                .variables()
                .forEach((label, value) -> {
                    if (label.endsWith(".loadbalancer.server.port")) {
                        hints.add(value);
                    }
                });
        hints.add(service.environment.getOrDefault("PORT", ""));
        LOCAL_URL
                .matcher(service.command + " " + service.lifecycle.healthTest())
                .results()
                .forEach(url -> hints.add(url.group(1)));
        return Stream.concat(
                        service.ports.stream(),
                        hints.stream()
                                .filter(hint -> hint.matches("[1-9]\\d{0,4}"))
                                .map(Integer::valueOf))
                .distinct()
                .sorted(
                        Comparator.<Integer, Boolean>comparing(OTHER_PORTS::contains)
                                .thenComparing(port -> !service.ports.contains(port))
                                .thenComparingInt(port ->
                                        HTTP_PORTS.contains(port)
                                                ? HTTP_PORTS.indexOf(port)
                                                : HTTP_PORTS.size()))
                .toList();
    }

    private int score() {
        String names = service.name + " " + service.image.name().replaceAll("^.*/|[:@].*", "");
        // A proxy that learns its routes from the engine has none in virtual time.
        boolean needsEngine = service.ignored.stream().anyMatch(key -> key.endsWith("docker.sock"));
        int score = BACKING.matcher(names).find() ? -10 : 0;
        if (!ports.isEmpty()) {
            score += OTHER_PORTS.contains(ports.getFirst()) ? -6 : 3;
        }
        if (PROXY.matcher(names).find()) {
            score += needsEngine ? -10 : 2;
        } else if (APPLICATION.matcher(service.name).find()) {
            score++;
        }
        return score
                + (service.keys.get("ports").exists() ? 3 : 0)
                + (service.image.build() == null ? 0 : 1);
    }
}
