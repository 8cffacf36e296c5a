package io.culver.node.frame.api;

import io.culver.model.Release;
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

    /**
     * The action that the audit log records, such as {@code disable-account}. Empty if the
     * operation overrides {@link Operation#audit}.
     */
    String audit() default "";

    /** Further rights of which each suffices. The operation then allows less. */
    Right[] orRights() default {};

    /** Paragraphs of help. Lists of commands show the first one. */
    String[] text();

    /**
     * The first release that understands it. It is refused until all mailbox nodes have reported
     * that one. The default asks no node.
     */
    Release needs() default Release.V0_7;

    /** Whether it changes nothing. Then it is a GET, and read-only administrators may call it. */
    boolean reads() default false;

    /**
     * Whether a site that is not the primary runs it, too. Each site runs what only {@link #reads}.
     */
    boolean atStandby() default false;

    /**
     * Whether users may call it without the right, if its argument {@code account} is their own.
     * Without that argument, it must also be one that {@link #limitsItself}.
     */
    boolean users() default false;

    /**
     * Whether a user who has come by a login link may make this change. It must give no lasting
     * access, or require the user's own password for that.
     */
    boolean byLink() default false;

    /**
     * Whether a user needs it to change their password. One of whom that is demanded may call
     * nothing else.
     */
    boolean forNewPassword() default false;

    /**
     * Whether this change cannot let anybody into the account. Then all who could dismiss a
     * domain's support may apply it to the support's account.
     */
    boolean givesNoAccess() default false;

    /**
     * Whether it limits its work and its result to what {@link Call#caller} has, as a list does.
     * Without this, a caller who has only some domains must name something in them.
     */
    boolean limitsItself() default false;

    /** Whether it is long work, which gets a number over HTTP. See {@link Operation#isTask}. */
    boolean task() default false;

    /** Whether its command has {@code --json}. See {@link Output#isJson}. */
    boolean json() default false;

    /** Whether its command has {@code --units}. See {@link Output#hasUnits}. */
    boolean units() default false;

    /**
     * Whether its command always starts a task, and then writes the task's file to {@code
     * --output}.
     */
    boolean makesFile() default false;

    /**
     * Whether only the console or another command calls it. Then it has no command and no route.
     */
    boolean isForConsole() default false;

    /** Whether it can take minutes instead of seconds. */
    boolean takesLong() default false;

    /** Whether it can take any time, and reports results on the way, of which each is shown. */
    boolean reportsProgress() default false;
}
