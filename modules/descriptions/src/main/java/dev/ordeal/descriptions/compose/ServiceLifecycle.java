package dev.ordeal.descriptions.compose;

import dev.ordeal.nemesis.system.HealthCheck;
import dev.ordeal.nemesis.system.RestartPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The keys `restart`, `deploy.restart_policy`, `healthcheck` and `post_start` of a service.
///
/// @param healthTest as an image has it; empty: that of the image
record ServiceLifecycle(
        RestartPolicy restart,
        List<String> healthTest,
        HealthCheck.Timing healthTiming,
        List<Hook> postStart) {
    /// @param user and `workingDirectory` are empty for those of the service
    record Hook(
            List<String> command,
            Map<String, String> environment,
            String workingDirectory,
            String user) {}

    static ServiceLifecycle read(Value service) {
        Value check = service.get("healthcheck");
        return new ServiceLifecycle(
                restart(service),
                healthTest(check),
                new HealthCheck.Timing(
                        nanos(check.get("interval")),
                        nanos(check.get("timeout")),
                        nanos(check.get("start_period")),
                        nanos(check.get("start_interval")),
                        check.get("retries").numberOr(0)),
                service.get("post_start").list().stream().map(ServiceLifecycle::hook).toList());
    }

    /// Outside of a swarm, Compose ignores the `delay` and `window` of `deploy.restart_policy`.
    private static RestartPolicy restart(Value service) {
        Value deployed = service.get("deploy").get("restart_policy");
        Value condition = deployed.exists() ? deployed.get("condition") : service.get("restart");
        String name = condition.text();
        int attempts = deployed.get("max_attempts").numberOr(0);
        if (name.matches("on-failure:\\d{1,9}")) {
            attempts = Integer.parseInt(name.substring(name.indexOf(':') + 1));
            name = "on-failure";
        }
        Optional<RestartPolicy> policy = RestartPolicy.named(name, attempts);
        if (policy.isEmpty()) {
            condition.problem(
                    "this must be no, always, unless-stopped, on-failure or on-failure:N");
        }
        return policy.orElse(RestartPolicy.NO);
    }

    private static List<String> healthTest(Value check) {
        if (check.get("disable").isTrue()) {
            return List.of("NONE");
        }
        Value test = check.get("test");
        return test.isText() ? List.of("CMD-SHELL", test.text()) : test.texts();
    }

    private static long nanos(Value duration) {
        return duration.durationOr(Duration.ZERO).toNanos();
    }

    private static Hook hook(Value entry) {
        List<String> command = Objects.requireNonNullElse(entry.get("command").words(), List.of());
        if (command.isEmpty()) {
            entry.problem("a hook needs a command");
        }
        return new Hook(
                command,
                entry.get("environment").variables(),
                entry.get("working_dir").text(),
                entry.get("user").text());
    }
}
