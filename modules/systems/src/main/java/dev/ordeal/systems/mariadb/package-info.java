/// The adapters of MariaDB, alone and as a cluster of Galera. Start reading at [dev.ordeal.systems.mariadb.MariaDb].
@NullMarked
package dev.ordeal.systems.mariadb;

import org.jspecify.annotations.NullMarked;
