package io.culver.mailbox.operation.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The name, the right and the help text of an {@link Operation}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Description {
    /** The words of its command, such as {@code account disable}. */
    String name();

    Right right();

    /** Paragraphs of help. Lists of commands show the first one. */
    String[] text();

    /** Whether it can take minutes instead of seconds. */
    boolean takesLong() default false;

    /** Whether it can take any time, and reports results on the way, of which each is shown. */
    boolean reportsProgress() default false;
}
