package dev.ordeal.lab.scoreboard;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Forms of sentences, each with the test of its truth. A sentence of an unknown form is not true, so new wording needs a new test.
final class Statements {
    private static final Map<String, String> PLACEHOLDERS =
            Map.of(
                    "<node>",
                    "(n\\d+)",
                    "<who>",
                    "(n\\d+|process \\d+)",
                    "<n>",
                    "(\\d+)",
                    "<time>",
                    "([\\d.]+ [nµm]?s)",
                    "<text>",
                    "(.*?)");

    private final List<Form> forms = new ArrayList<>();

    private record Form(Pattern pattern, Predicate<String[]> isTrue) {}

    /// @param form a regular expression with placeholders
    /// @param isTrue gets the groups, from 1; those that did not match are empty
    void add(String form, Predicate<String[]> isTrue) {
        String expression = form;
        for (var placeholder : PLACEHOLDERS.entrySet()) {
            expression = expression.replace(placeholder.getKey(), placeholder.getValue());
        }
        forms.add(new Form(Pattern.compile(expression, Pattern.DOTALL), isTrue));
    }

    /// The first form that matches decides.
    boolean isTrue(String sentence) {
        for (Form form : forms) {
            Matcher matcher = form.pattern.matcher(sentence);
            if (matcher.matches()) {
                String[] groups = new String[matcher.groupCount() + 1];
                Arrays.setAll(groups, group -> Objects.toString(matcher.group(group), ""));
                return form.isTrue.test(groups);
            }
        }
        return false;
    }
}
