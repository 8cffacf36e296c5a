package io.culver.storage.bucket;

/** Why a bucket cannot be used. */
public enum BucketFault {
    AWAY("does not answer"),
    CREDENTIALS("rejects the credentials: check access-key and secret-key"),
    DENIED("denies access: it is read-only, or the key lacks a permission"),
    UNKNOWN("does not exist: check endpoint, region and bucket"),
    FULL("is full"),
    CLOCK("has another time than this node: set the clocks"),
    FORGETS("does not return what it has accepted"),
    EXPIRY("has a rule that deletes objects, or that Culver cannot read: remove the rule"),
    ARCHIVED("archives objects, which cannot be read then: remove the rule, and restore them"),
    BUSY("asks for fewer requests"),
    FOREIGN(
            "belongs to another installation of Culver: give each its own bucket; if the store was lost, restore its backup"),
    EMPTY("is empty, or is not the bucket that this store has used: check endpoint and bucket"),
    TWICE("is configured as both the first and the second bucket"),
    COPY(
            "was last used by another copy of this store: stop that one, and run 'culver objects adopt'");

    private final String text;

    BucketFault(String text) {
        this.text = text;
    }

    /** What follows the bucket's name in a sentence. */
    public String text() {
        return text;
    }
}
