/// Turns what users describe into tested systems: `ordeal.yaml`, compose projects, images and operations.
/// Start reading at [dev.ordeal.descriptions.yaml.YamlSystem].
@NullMarked
package dev.ordeal.descriptions;

import org.jspecify.annotations.NullMarked;
