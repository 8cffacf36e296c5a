package io.culver.mailbox.domain;

import io.culver.model.AnnotationName;
import io.culver.model.ModSeq;

/**
 * The annotations that say how far an account was rescued from a former primary. They are written
 * in the commit that brings the mail, and users cannot change them.
 */
public final class RescueMark {
    private static final String TOP = "/private/vendor/culver/rescue/";

    private RescueMark() {}

    /**
     * The name for one forced promotion. The fork tells it from one of an installation from which
     * the account was moved.
     */
    public static AnnotationName of(int term, ModSeq fork) {
        return new AnnotationName(TOP + term + "-" + fork.value());
    }

    public static boolean isStoredIn(AnnotationName name) {
        return name.value().startsWith(TOP);
    }
}
