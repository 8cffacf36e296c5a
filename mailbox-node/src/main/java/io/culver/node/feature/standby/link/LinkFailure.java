package io.culver.node.feature.standby.link;

import io.culver.model.Release;

/**
 * The other site does not answer, or refuses this one. That says nothing about the account of the
 * call.
 */
public final class LinkFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LinkFailure(String text) {
        super(text, null, false, false);
    }

    /** The other site runs a release before {@link Release#OLDEST_NEIGHBOUR}. */
    public static LinkFailure tooOld(String site) {
        return new LinkFailure(
                "%s runs a version before %s, which cannot work with %s: upgrade it"
                        .formatted(site, Release.OLDEST_NEIGHBOUR, Release.latest()));
    }
}
