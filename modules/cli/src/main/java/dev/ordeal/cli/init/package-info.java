/// The commands that set things up: init, completion and classpath.
@NullMarked
package dev.ordeal.cli.init;

import org.jspecify.annotations.NullMarked;
