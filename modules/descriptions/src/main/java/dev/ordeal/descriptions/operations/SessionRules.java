package dev.ordeal.descriptions.operations;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// What a description says about the state that clients keep between operations.
///
/// @param logins the operations with `at: session`, in their order
/// @param sessionValues the names of what these keep
/// @param expired the responses after which a client logs in again
/// @param starts the names of the operations with `at: start`
/// @param environment the values of the placeholders under `http.env`
public record SessionRules(
        Map<String, Flow> logins,
        Set<String> sessionValues,
        List<Statuses.Rule> expired,
        boolean sendsCookies,
        List<String> starts,
        Map<String, String> environment) {}
