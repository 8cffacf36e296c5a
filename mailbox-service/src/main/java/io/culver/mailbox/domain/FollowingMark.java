package io.culver.mailbox.domain;

import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import java.util.Map;
import java.util.Optional;

/**
 * The annotation of an account that follows another server, or did. The status of its log decides
 * who can use it; this outlasts a deletion and the opening.
 */
public final class FollowingMark {
    private static final AnnotationName NAME =
            new AnnotationName("/private/vendor/culver/following");
    private static final Octets YES = Octets.ofAscii("yes");
    private static final Octets NO = Octets.ofAscii("no longer");

    private FollowingMark() {}

    public static Annotations set(Annotations others, boolean follows) {
        return others.with(Map.of(NAME, Optional.of(follows ? YES : NO)));
    }

    public static boolean follows(Annotations all) {
        return all.values().getOrDefault(NAME, NO).equals(YES);
    }

    /** Whether the account follows, or did. */
    public static boolean isIn(Annotations all) {
        return all.values().containsKey(NAME);
    }
}
