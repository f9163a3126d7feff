package dev.ordeal.descriptions.operations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.descriptions.http.HttpSession;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// What the responses to a request mean. A rule with a text goes before one with only a status, and `404` before `4xx`. A response without a rule, or with two
/// that contradict each other, is unknown.
public record Statuses(List<Rule> rules) {
    public enum Meaning {
        /// Done.
        OK,
        /// Done, and there is no value.
        ABSENT,
        /// Not done, because a condition was not met.
        REFUSED,
        /// Certainly not done.
        FAIL
    }

    /// The meaning of some responses.
    ///
    /// @param status `404` or `4xx`
    /// @param text that the body contains, whatever its white space; or a path that the `Location` of a redirect contains.
    /// A body that is certainly empty counts as `""`
    public record Rule(String status, String text, Meaning meaning) {
        /// Reads `409`, `4xx` or `200 false`; empty if it is none of these.
        public static Optional<Rule> parse(String typed, Meaning meaning) {
            return typed.matches("[2-5](\\d\\d|xx)( .*)?")
                    ? Optional.of(
                            new Rule(typed.substring(0, 3), compact(typed.substring(3)), meaning))
                    : Optional.empty();
        }

        private boolean hasStatus(int code) {
            return Integer.toString(code).startsWith(status.replace("x", ""));
        }

        boolean matches(HttpSession.Response response) {
            if (!hasStatus(response.status())) {
                return false;
            }
            // The body of a redirect often repeats its whole address.
            if (isOfRedirect() && response.headers().containsKey("Location")) {
                return redirectsToText(response);
            }
            boolean isEmpty =
                    response.body().isBlank()
                            && response.undecodable().isEmpty()
                            && !response.isCloseDelimited();
            return compact(isEmpty ? "\"\"" : response.body()).contains(text);
        }

        private boolean redirectsToText(HttpSession.Response response) {
            String location = response.headers().getOrDefault("Location", "");
            // The query of a log-in page often has the path to return to.
            String compared = text.matches(".*[?#].*") ? location : location.split("[?#]", 2)[0];
            return compared.contains(text);
        }

        private boolean isOfRedirect() {
            return status.startsWith("3") && text.startsWith("/");
        }

        private int precedence() {
            return (text.isEmpty() ? 0 : 2) + (status.endsWith("xx") ? 0 : 1);
        }

        public boolean hasSameResponses(Rule other) {
            return status.equals(other.status) && text.equals(other.text);
        }

        private String asEntry() {
            return "%s: [%s]"
                    .formatted(
                            meaning.name().toLowerCase(Locale.ROOT), (status + " " + text).strip());
        }

        private static String compact(String text) {
            return text.replaceAll("\\s", "");
        }
    }

    /// Whether a text that the body lacks would give the response another meaning, and no text that it has decides.
    boolean dependsOnMissingText(HttpSession.Response response) {
        List<Rule> byText =
                rules.stream()
                        .filter(rule -> !rule.text.isEmpty() && rule.hasStatus(response.status()))
                        .toList();
        return !byText.isEmpty() && byText.stream().noneMatch(rule -> rule.matches(response));
    }

    boolean meansAbsent(HttpSession.Response response) {
        return of(response).equals(Optional.of(Meaning.ABSENT));
    }

    /// Whether exactly these responses are listed as done or refused.
    boolean listsAsAnswer(Rule other) {
        return rules.stream()
                .anyMatch(rule -> rule.meaning != Meaning.FAIL && rule.hasSameResponses(other));
    }

    public Optional<Meaning> of(HttpSession.Response response) {
        return mostSpecific(findMatching(response));
    }

    /// Names the entries that match a response equally well but give it different meanings, as in
    /// `ok: [200 changed] and refused: [200 rows]`; empty if there is no such conflict.
    Optional<String> describeConflict(HttpSession.Response response) {
        List<Rule> best = keepMostSpecific(findMatching(response));
        if (best.stream().map(Rule::meaning).distinct().count() < 2) {
            return Optional.empty();
        }
        return Optional.of(best.stream().map(Rule::asEntry).collect(Collectors.joining(" and ")));
    }

    private List<Rule> findMatching(HttpSession.Response response) {
        return rules.stream().filter(rule -> rule.matches(response)).toList();
    }

    /// The meaning that rules with a text give to each of these errors of GraphQL. The rest of the body says nothing then.
    Optional<Meaning> ofErrors(int status, List<JsonNode> errors) {
        List<Optional<Meaning>> meanings =
                errors.stream()
                        .map(error -> Rule.compact(error.toString()))
                        .map(error ->
                                mostSpecific(
                                        rules.stream()
                                                .filter(rule ->
                                                        rule.hasStatus(status)
                                                                && !rule.text.isEmpty()
                                                                && error.contains(rule.text))
                                                .toList()))
                        .distinct()
                        .toList();
        return meanings.size() == 1 ? meanings.getFirst() : Optional.empty();
    }

    private static Optional<Meaning> mostSpecific(List<Rule> matching) {
        List<Meaning> meanings =
                keepMostSpecific(matching).stream().map(Rule::meaning).distinct().toList();
        return meanings.size() == 1 ? Optional.of(meanings.getFirst()) : Optional.empty();
    }

    private static List<Rule> keepMostSpecific(List<Rule> matching) {
        int best = matching.stream().mapToInt(Rule::precedence).max().orElse(0);
        return matching.stream().filter(rule -> rule.precedence() == best).toList();
    }
}
