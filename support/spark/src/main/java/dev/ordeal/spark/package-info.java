/// Campaigns on Apache Spark. It is a module of its own, because nothing else needs Spark.
@NullMarked
package dev.ordeal.spark;

import org.jspecify.annotations.NullMarked;
