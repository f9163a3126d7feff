package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.HooksCatalog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists the planted bugs and the slow variants for a node process that has this module on its class path.
public final class BugCatalog implements HooksCatalog {
    @Override
    public List<String> names() {
        return Bugs.everything().map(Bug::id).toList();
    }

    @Override
    public List<String> harmless() {
        return Stream.of(Bugs.RESTLESS, Bugs.SLOW).flatMap(List::stream).map(Bug::id).toList();
    }

    @Override
    public Optional<Hooks> create(String name) {
        return Bugs.find(name).map(bug -> bug.planted().get());
    }
}
