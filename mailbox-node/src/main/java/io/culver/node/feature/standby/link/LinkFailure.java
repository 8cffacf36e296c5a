package io.culver.node.feature.standby.link;

/**
 * The other site does not answer, or refuses this one. That says nothing about the account of the
 * call.
 */
public final class LinkFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LinkFailure(String text) {
        super(text, null, false, false);
    }
}
