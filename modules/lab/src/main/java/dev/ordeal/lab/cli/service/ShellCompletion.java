package dev.ordeal.lab.cli.service;

import dev.ordeal.lab.cli.service.ShellLine.Form;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Lists the words that can complete a line of the shell.
final class ShellCompletion {
    private ShellCompletion() {}

    /// @param before the earlier words of the line
    static List<String> of(List<String> before, List<String> peers) {
        Optional<Form> form = Form.of(before);
        if (form.isPresent()) {
            int place = before.size() - form.get().command().split(" ", -1).length;
            return form.get().takesPeer(place) ? peers : List.of();
        }
        Set<String> next = new LinkedHashSet<>();
        for (Form each : Form.values()) {
            List<String> words = List.of(each.command().split(" ", -1));
            if (words.size() > before.size() && words.subList(0, before.size()).equals(before)) {
                next.add(words.get(before.size()));
            }
        }
        return new ArrayList<>(next);
    }
}
