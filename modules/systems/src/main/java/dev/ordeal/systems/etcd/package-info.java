/// The smallest adapter of etcd: registers only. docs/reference/adding-a-system.md shows all of it.
@NullMarked
package dev.ordeal.systems.etcd;

import org.jspecify.annotations.NullMarked;
