/// How all modules read text and JSON. [dev.ordeal.checker.io.TextFiles] turns the bytes of a user's file into text, and
/// [dev.ordeal.checker.io.Json] has the shared mappers.
@NullMarked
package dev.ordeal.checker.io;

import org.jspecify.annotations.NullMarked;
