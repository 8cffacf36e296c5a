package io.culver.mailbox.limits;

/** What the transfers of a node hold in memory. */
public final class WorkLimits {
    /** What a download holds while its caller does not read: the chunks ahead, and a response. */
    public static final int WAITING_DOWNLOAD =
            MailboxLimits.BEGINNINGS_OCTETS + 2 * MailboxLimits.CHUNK_OCTETS;

    /** Uploads up to this size need no lease. */
    public static final int SMALL_UPLOAD = 64 * 1024;

    /** What a larger one holds between its pieces: a chunk, and what the parser keeps. */
    public static final int UPLOAD = 2 * MailboxLimits.CHUNK_OCTETS;

    private WorkLimits() {}
}
