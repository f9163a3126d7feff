/// Starts commands in a JVM that has Apache Spark, which is downloaded for those who ask for it. Start reading at
/// [dev.ordeal.cli.spark.SparkDriver].
@NullMarked
package dev.ordeal.cli.spark;

import org.jspecify.annotations.NullMarked;
