package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.StepScope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A text in a step of a fault. It has the placeholders of a [Template], which are about the node at which the step runs, and these:
///
/// | placeholder | stands for |
/// |---|---|
/// | `{target}`, `{leader}`, `{follower}`, `{other}` | the name of the node with that role |
/// | `{ROLE:PORT}` | the address at which the step reaches that node, `HOST:NUMBER` |
/// | `{ROLE:FORMAT}` | the format for that node, as in `{leader:{ip}}` |
/// | `{NAME}` | a value that an earlier step has kept |
record StepText(String text, Path here, List<String> ports) {

    static final Map<String, Role> ROLES =
            Map.of(
                    "target", Role.TARGET,
                    "leader", Role.LEADER,
                    "follower", Role.FOLLOWER,
                    "other", Role.OTHER);

    /// Who reads the addresses in a text.
    enum Reader {
        /// A command on the node's machine.
        COMMAND,
        /// The node itself, in a request or in its arguments.
        NODE
    }

    private interface Values {
        /// Returns the value of a placeholder; empty if it belongs to the [Template].
        Optional<String> find(String placeholder) throws IOException;
    }

    /// Checks the placeholders.
    ///
    /// @param keptNames the names of the values that earlier steps keep
    /// @throws IllegalArgumentException that explains the problem
    void check(Collection<String> keptNames) {
        try {
            var _ =
                    toTemplate(placeholder -> {
                        String[] words = placeholder.split(":", 2);
                        Role role = ROLES.get(words[0]);
                        if (role != null && (words.length == 2 || !ports.contains(placeholder))) {
                            return Optional.of(formatOf(words).text());
                        }
                        return Optional.of("").filter(value -> keptNames.contains(placeholder));
                    });
        } catch (IOException e) {
            throw new IllegalStateException("a check asks no node", e);
        }
    }

    /// The format in a placeholder that begins with a role.
    private Template formatOf(String[] words) {
        String format = words.length == 1 ? "{id}" : words[1];
        if (!format.contains("{") && !ports.contains(format)) {
            throw new IllegalArgumentException(
                    "there is no placeholder {%1$s:%2$s}: after the colon comes one of the ports %3$s, or a format as in {%1$s:{ip}}"
                            .formatted(words[0], format, ports));
        }
        return new Template(
                ports.contains(format) ? "{listen:" + format + "}" : format, here, ports, false);
    }

    String fill(StepScope step, Reader reader) throws IOException {
        return resolve(step, reader).fill(placementOf(step.node(), step, reader, true));
    }

    /// Fills the words of a command.
    static List<String> fillAll(List<StepText> words, StepScope step, Reader reader)
            throws IOException {
        List<Template> templates = new ArrayList<>();
        for (StepText word : words) {
            templates.add(word.resolve(step, reader));
        }
        Placement own = placementOf(step.node(), step, reader, true);
        return Template.command(templates, own, own);
    }

    private Template resolve(StepScope step, Reader reader) throws IOException {
        return toTemplate(placeholder -> {
            String[] words = placeholder.split(":", 2);
            Role role = ROLES.get(words[0]);
            if (role != null && (words.length == 2 || !ports.contains(placeholder))) {
                Placement place = placementOf(step.find(role), step, reader, false);
                return Optional.of(formatOf(words).fill(place));
            }
            return Optional.ofNullable(step.kept().get(placeholder));
        });
    }

    /// The place of a node in a step. `{address:PORT}` is always the address that nodes know each other by.
    ///
    /// @param isOwn whether it is the step's node in its own text, which may listen on another address than others reach it at
    private static Placement placementOf(
            NodeId node, StepScope step, Reader reader, boolean isOwn) {
        Placement inside = step.inside(step.node());
        Placement seen = reader == Reader.COMMAND ? step.seenByCommands(step.node()) : inside;
        return new Placement(
                node,
                inside.members(),
                inside.addresses(),
                isOwn ? seen.listen() : Objects.requireNonNull(seen.addresses().get(node)),
                (reader == Reader.COMMAND ? step.seenByCommands(node) : step.inside(node))
                        .directory(),
                null,
                inside.container(),
                false,
                inside.wipes());
    }

    /// Replaces the placeholders of steps, and leaves the others to the template.
    private Template toTemplate(Values values) throws IOException {
        StringBuilder replaced = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            int end = at + (text.startsWith("{{", at) ? 2 : 1);
            Optional<String> value = Optional.empty();
            if (text.charAt(at) == '{' && end == at + 1) {
                end = Template.end(text, at) + 1;
                value = values.find(text.substring(at + 1, end - 1));
            }
            replaced.append(
                    value.map(found -> found.replace("{", "{{").replace("}", "}}"))
                            .orElse(text.substring(at, end)));
            at = end;
        }
        return new Template(replaced.toString(), here, ports, false);
    }
}
