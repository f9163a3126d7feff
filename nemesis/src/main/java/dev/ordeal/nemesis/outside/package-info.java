/// Stubs for the services that an application calls but does not own, such as a payment provider. Start reading at
/// [dev.ordeal.nemesis.outside.OutsideServices], which decides each answer. [dev.ordeal.nemesis.outside.StubServer] speaks HTTP and TLS.
@NullMarked
package dev.ordeal.nemesis.outside;

import org.jspecify.annotations.NullMarked;
