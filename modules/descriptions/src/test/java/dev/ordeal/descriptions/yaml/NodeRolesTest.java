package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the keys for lasting roles, and the identities of wiped nodes.
final class NodeRolesTest {
    private static final NodeId N2 = new NodeId("n2");

    @TempDir Path folder;

    private NodeRoles read(String ofMembers, String others) throws IOException {
        String text =
                """
                name: store
                ports: {client: 8000}
                start: [store]
                leader: [leads]
                members: {list: [list], add: [add], remove: [remove], %s}
                %s
                """
                        .formatted(ofMembers, others);
        Path file = Files.writeString(folder.resolve("ordeal.yaml"), text);
        return NodeRoles.of(YamlSource.readForOtherClient(file), NodeId.first(3));
    }

    @Test
    void readsAListOrASingleName() throws IOException {
        assertThat(read("learners: [learners], permanent_learners: [n3]", "never_elected: n2"))
                .isEqualTo(new NodeRoles(List.of(new NodeId("n3")), List.of(N2)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    permanent_learners: [n3]                | ''                      | learners
                    learners: [l], permanent_learners: [n4] | ''                      | names [n4], but the nodes are [n1, n2, n3]
                    learners: [l], permanent_learners: [3]  | ''                      | must list names of nodes
                    learners: [l], permanent_learners: [n3] | never_elected: [n1, n2] | leave no node that can lead
                    """)
    void refusesRolesThatCannotBe(String ofMembers, String others, String message) {
        assertThatThrownBy(() -> read(ofMembers, others)).hasMessageContaining(message);
    }

    @Test
    void aWipedNodeHasANewIdentityByWhichListsNameIt() {
        Placement first = TemplateTest.placement();
        Placement wiped =
                new Placement(
                        first.id(),
                        first.members(),
                        first.addresses(),
                        first.listen(),
                        first.directory(),
                        null,
                        false,
                        false,
                        Map.of(N2, 2));
        Template identities =
                new Template("{peers:{id}-{wipes}}", folder, List.of("client", "peer"), false);
        NodeIdentities names = new NodeIdentities(node -> List.of());

        assertThat(identities.fill(wiped)).isEqualTo("n1-0,n2-2");
        assertThat(names.mentionedIn("n1-0,n2-2", wiped)).isEqualTo(first.members());
        assertThat(names.mentionedIn("n1-0,n2-1", wiped)).doesNotContain(N2);
    }
}
