package io.culver.mailbox.peer;

/** What all mailbox nodes must have before any of them uses it. */
public enum Capability {
    /** A node without it takes mail that is only in a bucket for expunged. */
    BUCKET,
    /** A node without it refuses an account that has begun a new life. */
    LIVES,
    /** A node without it lets a token read mail that was to have no such right. */
    TOKENS_WITHOUT_CONTENT,
    /** A node without it cannot read the sealed secrets of receivers and tasks. */
    SEALED_SECRETS,
    /** A node without it refuses the mail that a catch-all takes, and the hashes of Mailu. */
    ACCOUNT_FORMS;

    /** Whether a node has it. */
    public boolean isOf(Peers.Node node) {
        return switch (this) {
            case BUCKET -> node.readsBucket();
            case LIVES, TOKENS_WITHOUT_CONTENT, SEALED_SECRETS, ACCOUNT_FORMS ->
                    node.version().filter(it -> !it.isBefore(0, 4)).isPresent();
        };
    }
}
