package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.Segment;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxName;

/** Estimates the heap size of an account, in octets: measured values, rounded up. */
final class HeapEstimate {
    static final long EMPTY = 4 * 1024;

    private static final long MAILBOX = 640;
    private static final long SUBSCRIPTION = 160;
    private static final long SEGMENT = 512;
    private static final long MESSAGE = 72;
    private static final long FLAG_SET = 128;
    private static final long REMEMBERED = 384;
    private static final long ACL_ENTRY = 256;
    private static final long UID_RANGE = 20;
    private static final long SEEN_RANGE = 32;

    /** A keyword without its characters, which it has in two spellings. */
    private static final long KEYWORD = 96;

    /** The objects that each change has, with the hash of the entry before it. */
    private static final long CHANGE = 128;

    /** The other objects take up to this many times its stored size: those of new messages. */
    private static final long CHANGE_FACTOR = 7;

    private static final long OP_DIGEST = 24;

    private HeapEstimate() {}

    static long of(OutlinedAccount outlined) {
        Outline outline = outlined.outline();
        return of(outlined.base())
                - MESSAGE * outline.state().messageCount()
                + OP_DIGEST * outline.ops().digests().size();
    }

    static long ofMessages(long count) {
        return MESSAGE * count;
    }

    /** Reads all mailboxes and the flags of their segments, but no messages. */
    static long of(LoadedAccount loaded) {
        AccountState state = loaded.state();
        return roughly(loaded)
                + state.mailboxes().stream().mapToLong(HeapEstimate::of).sum()
                + state.subscriptions().stream().mapToLong(HeapEstimate::of).sum()
                + 2 * state.annotationOctets()
                + ACL_ENTRY * state.aclEntries()
                + SEEN_RANGE * state.seenRanges();
    }

    /** The part that is known without reading the mailboxes, and so can be taken at each commit. */
    static long roughly(LoadedAccount loaded) {
        AccountState state = loaded.state();
        return EMPTY
                + MAILBOX * state.mailboxCount()
                + SUBSCRIPTION * state.subscriptions().size()
                + MESSAGE * state.messageCount()
                + REMEMBERED * state.window().toList().size()
                + UID_RANGE * state.window().ranges()
                + CHANGE * loaded.history().size()
                + CHANGE_FACTOR * loaded.history().octets();
    }

    private static long of(MailboxState mailbox) {
        return of(mailbox.name())
                + mailbox.keywords().toList().stream().mapToLong(HeapEstimate::of).sum()
                + mailbox.messages().segments().stream().mapToLong(HeapEstimate::of).sum();
    }

    private static long of(MailboxName name) {
        return 2L * name.value().length();
    }

    private static long of(Segment segment) {
        return SEGMENT + segment.flags().sets().stream().mapToLong(HeapEstimate::of).sum();
    }

    /** Flag sets that were read from a checkpoint do not share their keywords. */
    private static long of(Flags flags) {
        return FLAG_SET + flags.stream().mapToLong(HeapEstimate::of).sum();
    }

    private static long of(Flag flag) {
        return flag.isSystem() ? 0 : KEYWORD + 2L * flag.name().length();
    }
}
