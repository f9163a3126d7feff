package dev.ordeal.lab.bug;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.HooksCatalog;
import dev.ordeal.node.member.PendingCommand;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Rules;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BugsTest {
    @Test
    void aProcessWithThisModuleFindsEveryBugAndSlowVariantByName() {
        var catalogs = ServiceLoader.load(HooksCatalog.class).stream().toList();
        assertThat(catalogs).hasSize(1);
        var catalog = catalogs.getFirst().get();
        assertThat(catalog.names()).hasSize((int) Bugs.everything().count());
        for (var name : catalog.names()) assertThat(catalog.create(name)).isPresent();
        assertThat(catalog.create("no-such-bug")).isEmpty();
    }

    @Test
    void aBugIsFoundByItsId() {
        for (var bug : Bugs.ALL) assertThat(Bugs.find(bug.id())).contains(bug);
        assertThat(Bugs.find("no-such-bug")).isEmpty();
    }

    @Test
    void everyBugIsNamedOnceSaysWhatItIsAndWhatShouldFindIt() {
        assertThat(Bugs.ALL)
                .extracting(Bug::id)
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[a-z0-9-]+"));
        assertThat(Bugs.ALL)
                .allSatisfy(bug -> {
                    assertThat(bug.wrong()).isNotBlank();
                    assertThat(bug.hadBy()).isNotBlank();
                    assertThat(bug.breaks()).isNotBlank();
                    assertThat(bug.exposedBy()).isNotBlank();
                    assertThat(bug.foundBy()).isNotEmpty();
                });
    }

    @Test
    void everyRuleHasAPlantedBugThatReplacesIt() {
        for (var rule : Rules.class.getDeclaredMethods()) {
            int modifiers = rule.getModifiers();
            if (rule.isSynthetic() || !Modifier.isPublic(modifiers) || Modifier.isFinal(modifiers))
                continue;
            // Any earlier index is a safe answer to nextToTry, so it has a slow variant.
            assertThat(Stream.concat(Bugs.ALL.stream(), Bugs.SLOW.stream()))
                    .as(rule.getName())
                    .anyMatch(bug -> replaces(bug.planted().get().rules().getClass(), rule));
        }
    }

    private static boolean replaces(Class<?> rules, Method rule) {
        return Stream.of(rules.getDeclaredMethods())
                .anyMatch(method -> method.getName().equals(rule.getName()));
    }

    @Test
    void everyNodeGetsItsOwnInstanceOfABug() {
        for (var bug : Bugs.ALL) assertThat(bug.planted().get()).isNotSameAs(bug.planted().get());
    }

    @Test
    void withNothingPlantedNothingIsChanged() {
        var persisted = new Persisted(3, null, List.of());
        List<Effect> effects = List.of(new Effect.Refused(1, null));
        PendingCommand<String> client =
                new PendingCommand<>() {
                    @Override
                    public void accepted(long index) {}

                    @Override
                    public void applied(long index, String result) {}
                };
        assertThat(Hooks.NOTHING.rules().getClass()).isEqualTo(Rules.class);
        assertThat(Hooks.NOTHING.recovered(persisted)).isSameAs(persisted);
        assertThat(Hooks.NOTHING.effects(new Event.Tick(1), effects)).isSameAs(effects);
        assertThat(Hooks.NOTHING.pending(client, Optional.of("done"))).isSameAs(client);
    }
}
