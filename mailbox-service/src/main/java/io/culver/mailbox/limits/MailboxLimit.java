package io.culver.mailbox.limits;

import io.culver.model.LimitException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;

/**
 * The limits of {@link MailboxLimits} that a caller can exceed, and the error that the caller
 * receives. Metrics count refusals by these names.
 */
public enum MailboxLimit {
    TRANSFER_MEMORY(MailError.UNAVAILABLE, "Too many downloads and uploads at once"),
    QUEUED_REQUESTS(MailError.UNAVAILABLE, "The account is busy"),
    QUEUE_TIME(MailError.UNAVAILABLE, "The account is busy"),
    LOST_RACES(MailError.UNAVAILABLE, "The account is busy elsewhere"),
    COMMIT_OCTETS(MailError.LIMIT, "Too many messages at once"),
    WATCHED_ACCOUNTS(MailError.LIMIT, "Too many accounts in one Watch"),

    ACCOUNT_HEAP(MailError.LIMIT, "The account is too large for the server's memory"),
    HISTORY(MailError.LIMIT, "The account has had too many changes; wait until old ones expire"),
    QUOTA(MailError.OVER_QUOTA, "The account is over its quota"),
    MAILBOXES(
            MailError.LIMIT, "Too many mailboxes; an account can have " + MailboxLimits.MAILBOXES),
    MAILBOX_NAME(MailError.LIMIT, "The mailbox name is too long"),
    SUBSCRIPTIONS(
            MailError.LIMIT,
            "Too many subscriptions; an account can have " + MailboxLimits.SUBSCRIPTIONS),
    KEYWORDS(
            MailError.LIMIT,
            "Too many keywords in this mailbox; it can have " + MailboxLimits.KEYWORDS),
    ANNOTATION_SIZE(MailError.TOO_BIG, "The value of the annotation is too long"),
    SEEN_RANGES(MailError.LIMIT, "Too many users have seen other messages"),
    ANNOTATIONS(MailError.LIMIT, "Too many annotations"),
    ACL_ENTRIES(MailError.LIMIT, "Too many entries in access control lists"),
    UIDS(MailError.LIMIT, "No UIDs are left in this mailbox"),
    UID_VALIDITIES(MailError.LIMIT, "No UIDVALIDITY is left"),

    MESSAGE_SIZE(
            MailError.TOO_BIG,
            "The message is larger than " + (MailboxLimits.MESSAGE_SIZE.octets() >> 20) + " MiB"),
    APPEND_MESSAGES(MailError.LIMIT, "Too many messages at once"),
    DESCRIBED_CONTENTS(MailError.LIMIT, "Too many contents at once"),
    READ_STRETCHES(MailError.LIMIT, "Too many ranges at once"),
    UNDELETED_MESSAGES(
            MailError.LIMIT,
            "Too many deleted messages; name a mailbox or a later time, or restore the account"),

    UNDONE_MESSAGES(
            MailError.LIMIT,
            "The program changed too many messages to undo at once; name a shorter time, or use account bring-back"),
    REPLAYS(MailError.UNAVAILABLE, "Too many others are reading the past; try again soon"),
    TEXT_CRITERIA(MailError.LIMIT, "Too many text criteria in one search"),
    SEARCH_TIME(MailError.LIMIT, "Search takes too long"),
    SCANNED_MESSAGES(MailError.UNAVAILABLE, "Too many messages to search without an index"),
    SCANS_AT_ONCE(MailError.UNAVAILABLE, "Too many other searches are running"),
    SCAN_TIME(MailError.UNAVAILABLE, "The search takes too long without an index"),
    SCAN_OCTETS(MailError.UNAVAILABLE, "The messages are too large to search without an index"),
    COMPARED_TIME(MailError.LIMIT, "Too many messages to compare; add a date or another key"),
    ORDERINGS_AT_ONCE(MailError.UNAVAILABLE, "Too many other messages are being sorted"),
    SORT_KEYS(MailError.LIMIT, "Too many messages to sort"),
    THREADED_REFERENCES(MailError.LIMIT, "Too many messages to thread"),

    INDEX_FILES(MailError.LIMIT, "Too many files of a search index"),
    INDEX_FILE(MailError.LIMIT, "A file of a search index is too large");

    private final MailError error;
    private final String text;

    MailboxLimit(MailError error, String text) {
        this.error = error;
        this.text = text;
    }

    public MailException refusal() {
        return new LimitException(this, error, text);
    }

    public MailException refusal(String more) {
        return new LimitException(this, error, text + more);
    }

    /** A refusal that sheds load, with the time to wait. */
    public MailException refusal(Duration retryAfter) {
        return new LimitException(this, error, text, retryAfter);
    }
}
