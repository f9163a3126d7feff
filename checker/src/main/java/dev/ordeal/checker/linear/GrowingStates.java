package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.PlainValues;
import dev.ordeal.checker.history.Result;
import java.util.List;

/// Recognizes a user's model whose changes mostly append to a text or a list. A read then likely needs a state with which its result
/// begins. That is a guess: it only decides what a [Beam] tries first.
final class GrowingStates {
    /// The number of changes that are looked at.
    private static final int SAMPLE = 256;

    private final Transitions<?> transitions;
    private int changes;
    private int appends;

    GrowingStates(Transitions<?> transitions) {
        this.transitions = transitions;
    }

    /// Notes whether a change has appended to its state.
    void countChange(int before, int after) {
        if (changes < SAMPLE && before != after) {
            changes++;
            appends += isProperPrefix(transitions.state(before), transitions.state(after)) ? 1 : 0;
        }
    }

    /// Whether a state is a proper prefix of what a call has returned, so that further appends could lead to that result. It is false
    /// unless most changes have appended.
    ///
    /// @param kind the [number][CallKinds] of the call, which stands for its operation, argument and result
    boolean canGrowIntoResult(int state, int kind) {
        if (2 * appends <= changes) {
            return false;
        }
        transitions.addWork(1);
        return transitions.call(kind).result() instanceof Result.Value(Object seen)
                && isProperPrefix(transitions.state(state), seen);
    }

    private static boolean isProperPrefix(Object shorter, Object longer) {
        if (shorter instanceof String start && longer instanceof String text) {
            return start.length() < text.length() && text.startsWith(start);
        }
        return shorter instanceof List<?> start
                && longer instanceof List<?> list
                && start.size() < list.size()
                && haveSameElements(start, list.subList(0, start.size()));
    }

    private static boolean haveSameElements(List<?> state, List<?> other) {
        try {
            return state.equals(other) || PlainValues.haveSameForm(state, other);
        } catch (PlainValues.NoValueException _) {
            return false;
        }
    }
}
