package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.Declarations;
import dev.ordeal.node.member.Hooks;
import java.util.ArrayList;
import java.util.List;

/// Appends a second declared list to the round's first one (susproto, where each new leader declares its own list). The result
/// then depends on the number of leader changes.
final class SecondDeclaration implements Hooks {
    static final Bug BUG =
            new Bug(
                    "second-declaration",
                    "a later leader's list is appended to the one already declared for the round",
                    "susproto",
                    "Declarations.again (a value is chosen once)",
                    List.of(Check.LINEARIZABILITY, Check.DECLARED_LISTS),
                    "declare a round's list twice, as a later leader does, with concurrent reads",
                    SecondDeclaration::new);

    @Override
    public Declarations declarations() {
        return new Declarations() {
            @Override
            public List<String> again(List<String> declared, List<String> proposed) {
                List<String> both = new ArrayList<>(declared);
                proposed.stream().filter(name -> !declared.contains(name)).forEach(both::add);
                return both;
            }
        };
    }
}
