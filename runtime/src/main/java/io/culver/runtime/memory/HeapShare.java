package io.culver.runtime.memory;

import static io.culver.runtime.memory.Heap.Role.ALL;
import static io.culver.runtime.memory.Heap.Role.FRONTEND_HTTP;
import static io.culver.runtime.memory.Heap.Role.FRONTEND_IMAP;
import static io.culver.runtime.memory.Heap.Role.LMTP;
import static io.culver.runtime.memory.Heap.Role.MAILBOX;
import static io.culver.runtime.memory.Heap.Role.SEARCH;

import io.culver.model.DataSize;
import java.util.Map;

/**
 * The table of all ceilings that follow the size of the heap, in percent of it for each role. A
 * row's first number says how many caches or pools divide it equally. The shares in the heap leave
 * a reserve in every role, so a new row must take its share from others. ADR 0142
 *
 * <p>Read a share when its user is built, and not in a static field: a server learns its role after
 * many classes are loaded.
 */
@SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable
public enum HeapShare {
    TRANSFERS(1, Map.of(ALL, 18.5, FRONTEND_IMAP, 50, FRONTEND_HTTP, 50, LMTP, 50, MAILBOX, 28)),
    FAST_TRANSFERS(1, Map.of(ALL, 4, FRONTEND_IMAP, 8, FRONTEND_HTTP, 10, LMTP, 10, MAILBOX, 3)),
    IMAP_CONNECTIONS(1, Map.of(ALL, 5, FRONTEND_IMAP, 12)),
    JMAP_CONNECTIONS(1, Map.of(ALL, 2.5, FRONTEND_IMAP, 10)),
    HTTP_CONNECTIONS(1, Map.of(ALL, 2.5, FRONTEND_HTTP, 25)),
    FETCH_CACHE(1, Map.of(ALL, 1.5, FRONTEND_IMAP, 3.5)),
    DECODED_PARTS(2, Map.of(ALL, 0.2, FRONTEND_IMAP, 0.6)),
    COUNTED_CLIENTS(3, Map.of(ALL, 0.3, FRONTEND_IMAP, 0.9, LMTP, 0.9)),
    ACCOUNTS(1, Map.of(ALL, 25, MAILBOX, 25)),
    SPARE_EMAIL_IDS(1, Map.of(ALL, 0.1, MAILBOX, 1)),
    PAUSED_ACCOUNTS(1, Map.of(ALL, 0.2, MAILBOX, 0.5)),
    SORT_KEYS(1, Map.of(ALL, 4, MAILBOX, 10)),
    QUERY_RESULTS(1, Map.of(ALL, 0.4, MAILBOX, 1)),
    READ_AHEAD(1, Map.of(ALL, 1, MAILBOX, 2)),
    RECENT_ROWS(2, Map.of(ALL, 0.6, MAILBOX, 2)),
    BUCKET_READS(3, Map.of(ALL, 0.6, MAILBOX, 2)),
    PASSWORD_HASHES(1, Map.of(ALL, 2, MAILBOX, 3)),
    VERIFIED_PASSWORDS(1, Map.of(ALL, 0.2, MAILBOX, 1)),
    GRANTS(3, Map.of(ALL, 0.6, MAILBOX, 2.1)),
    KNOWN_LOGINS(2, Map.of(ALL, 0.6, MAILBOX, 2)),
    WRONG_PASSWORDS(6, Map.of(ALL, 0.9, MAILBOX, 2.4)),
    OPEN_INDEXES(1, Map.of(ALL, 4, SEARCH, 20)),
    RECENT_MAIL(1, Map.of(ALL, 2.5, SEARCH, 17)),
    LONG_INDEXING(1, Map.of(ALL, 2.5, SEARCH, 17)),
    SEARCHES_OF_COPIES(1, Map.of(ALL, 0.3, SEARCH, 17)),

    // The shares from here on are outside the heap.
    CONNECTIONS_BEFORE_LOGIN(1, Map.of(ALL, 12, FRONTEND_IMAP, 24)),
    COMPRESSORS(1, Map.of(ALL, 10, FRONTEND_IMAP, 10)),
    WRITE_BUFFERS(1, Map.of(ALL, 12.5, MAILBOX, 12.5));

    final int users;
    private final Map<Heap.Role, Number> percent;

    HeapShare(int users, Map<Heap.Role, Number> percent) {
        this.users = users;
        this.percent = percent;
    }

    /** The table's number, which is 0 if the role has no use for this share. */
    public double percentIn(Heap.Role role) {
        return percent.getOrDefault(role, 0).doubleValue();
    }

    public boolean isInHeap() {
        return compareTo(CONNECTIONS_BEFORE_LOGIN) < 0;
    }

    /** What one user of this share may take in this process. */
    public DataSize size() {
        return Heap.ofThisProcess().sizeOf(this);
    }

    /** How many entries of this size fit into {@link #size}: at least one. */
    public int entries(int octetsEach) {
        return Math.clamp(size().octets() / octetsEach, 1, Integer.MAX_VALUE);
    }

    /** How many tasks that need this much heap may run at once: from one to {@code most}. */
    public int fitting(DataSize each, int most) {
        return Math.clamp(size().octets() / each.octets(), 1, most);
    }
}
