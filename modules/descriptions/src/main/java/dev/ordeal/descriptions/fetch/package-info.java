/// Finds or downloads the programs of tested systems: on this machine, from Maven Central and npm, or from Debian's packages, which
/// are unpacked but not installed. None of them is part of Ordeal. Start reading at [dev.ordeal.descriptions.fetch.Fetched].
@NullMarked
package dev.ordeal.descriptions.fetch;

import org.jspecify.annotations.NullMarked;
