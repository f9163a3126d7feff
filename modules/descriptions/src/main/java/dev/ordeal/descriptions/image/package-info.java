/// Container images as directories in the user's cache, which need neither an engine nor root. Start reading at `Images`.
@NullMarked
package dev.ordeal.descriptions.image;

import org.jspecify.annotations.NullMarked;
