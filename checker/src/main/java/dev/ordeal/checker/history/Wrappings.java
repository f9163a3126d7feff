package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;

/// Names of [Fields], where released code looks for them.
public final class Wrappings {
    public static final String VALUE = Fields.VALUE;
    public static final String ROWS = Fields.ROWS;
    public static final String CHANGED = Fields.CHANGED;
}
