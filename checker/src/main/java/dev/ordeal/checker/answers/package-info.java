/// What an answer means: what the table says, or what the user says. Other answers never change that, because they come from the system
/// that is judged. Start at [dev.ordeal.checker.answers.AnswerTable].
@NullMarked
package dev.ordeal.checker.answers;

import org.jspecify.annotations.NullMarked;
