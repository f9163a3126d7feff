package dev.ordeal.checker.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The operations that one of our models knows: names with spaces between them.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface Knows {
    /// Operations that never change anything.
    String reads() default "";

    /// Operations that change something and answer it, or that there was nothing. They need no argument.
    String takes() default "";

    /// Operations that need no argument.
    String changes() default "";

    /// Operations that need an argument.
    String writes() default "";

    /// Operations that need an argument, and whose refusal is an observation.
    String refusable() default "";

    /// Operations that answer true or false about their argument, and never change anything.
    String asks() default "";

    /// Whether operations answer `false` when they changed nothing.
    boolean refuses() default false;

    /// Whether that answer is an observation: the set had the element already, or another client had the lock.
    boolean observes() default false;

    /// What people also call these operations: `"put: set store"`.
    String[] also() default {};

    /// What operations answer, where that is not [usual][dev.ordeal.checker.history.Reply#usual] for their names: `"ELEMENTS: read"`.
    String[] replies() default {};
}
