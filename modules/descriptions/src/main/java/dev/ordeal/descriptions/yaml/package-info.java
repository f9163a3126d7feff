/// Systems that a file describes: `ordeal.yaml` has the command that starts a node, and a program in any language is the client.
/// docs/your-system.md explains the file. Start reading at [dev.ordeal.descriptions.yaml.YamlSystem].
@NullMarked
package dev.ordeal.descriptions.yaml;

import org.jspecify.annotations.NullMarked;
