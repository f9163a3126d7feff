/// Runs a compose project on the user's Docker engine without touching their containers, volumes or files. Start at `EngineProject`.
@NullMarked
package dev.ordeal.descriptions.isolation;

import org.jspecify.annotations.NullMarked;
