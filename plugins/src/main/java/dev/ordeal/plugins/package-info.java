/// What comes with the tool and is found like any plugin: the commands of [dev.ordeal.plugins.PluginCommands], and
/// [dev.ordeal.workloads.spark.SparkConnection].
@NullMarked
package dev.ordeal.plugins;

import org.jspecify.annotations.NullMarked;
