/// The check that needs no model: two overlapping requests must leave what they leave one after the other, and an interrupted request,
/// once retried, what complete ones do. The history has the serial episodes to compare with. Start reading at [SerialCheck].
@NullMarked
package dev.ordeal.applicationchecks.serial;

import org.jspecify.annotations.NullMarked;
