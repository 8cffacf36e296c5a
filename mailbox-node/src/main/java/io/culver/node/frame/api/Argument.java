package io.culver.node.frame.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A component of an {@link Operation}. Its type is {@code boolean}, {@code int}, {@code long}, an
 * enum, or one of {@link TextForms}. It is required, unless it is a {@code boolean}, an {@code
 * Optional} or a {@code List}. Its name is that of its field in JSON, and so must never change.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Argument {
    /** Such as {@code --keep}. Arguments without one are given by their position. */
    String option() default "";

    /** Another name of the option, such as {@code -l}. */
    String shortOption() default "";

    /** What stands for the value in the help, such as {@code NAME}. */
    String label() default "";

    /** Whether the command line has it, too. One that it lacks must not be required. */
    boolean isInCommand() default true;

    /** Whether the command line takes an empty value as none. */
    boolean mayBeEmpty() default false;

    /** Its help text. */
    String text();

    /**
     * Whether the command takes several values, and runs the operation for each, so that each has
     * its own result and line in the audit log. Only for the last position.
     */
    boolean repeats() default false;
}
