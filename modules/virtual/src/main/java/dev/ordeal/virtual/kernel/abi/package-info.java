/// Linux's numbers and layouts, under Linux's names. `AbiIT` compares them with the headers of the machine.
@NullMarked
package dev.ordeal.virtual.kernel.abi;

import org.jspecify.annotations.NullMarked;
