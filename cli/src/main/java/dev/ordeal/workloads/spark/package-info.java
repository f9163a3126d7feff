/// Starts commands in a JVM that has Apache Spark, which is downloaded for those who ask for it. Start reading at
/// [dev.ordeal.workloads.spark.SparkDriver].
@NullMarked
package dev.ordeal.workloads.spark;

import org.jspecify.annotations.NullMarked;
