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
 * a fifth of it free in every role, so a new row must take its share from others. ADR 0142
 *
 * <p>Read a share when its user is built, and not in a static field: a server learns its role after
 * many classes are loaded.
 */
@SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable
public enum HeapShare {
    TRANSFERS(1, Map.of(ALL, 23, FRONTEND_IMAP, 50, FRONTEND_HTTP, 50, LMTP, 50, MAILBOX, 28)),
    IMAP_CONNECTIONS(1, Map.of(ALL, 5, FRONTEND_IMAP, 12)),
    JMAP_CONNECTIONS(1, Map.of(ALL, 3, FRONTEND_IMAP, 12)),
    HTTP_CONNECTIONS(1, Map.of(ALL, 1, FRONTEND_HTTP, 25)),
    FETCH_CACHE(1, Map.of(ALL, 2, FRONTEND_IMAP, 4)),
    DECODED_PARTS(2, Map.of(ALL, 0.2, FRONTEND_IMAP, 0.8)),
    COUNTED_CLIENTS(3, Map.of(ALL, 0.3, FRONTEND_IMAP, 1.2, LMTP, 1)),
    ACCOUNTS(1, Map.of(ALL, 25, MAILBOX, 25)),
    SPARE_EMAIL_IDS(1, Map.of(ALL, 0.2, MAILBOX, 1)),
    PAUSED_ACCOUNTS(1, Map.of(ALL, 0.2, MAILBOX, 0.5)),
    SORT_KEYS(1, Map.of(ALL, 4.5, MAILBOX, 10)),
    QUERY_RESULTS(1, Map.of(ALL, 0.5, MAILBOX, 1)),
    READ_AHEAD(1, Map.of(ALL, 1, MAILBOX, 2)),
    RECENT_ROWS(2, Map.of(ALL, 1, MAILBOX, 2.5)),
    BUCKET_READS(3, Map.of(ALL, 0.8, MAILBOX, 2.5)),
    VERIFIED_PASSWORDS(1, Map.of(ALL, 0.3, MAILBOX, 1)),
    GRANTS(3, Map.of(ALL, 0.6, MAILBOX, 2.1)),
    KNOWN_LOGINS(2, Map.of(ALL, 0.7, MAILBOX, 2)),
    WRONG_PASSWORDS(6, Map.of(ALL, 1.2, MAILBOX, 2.4)),
    OPEN_INDEXES(1, Map.of(ALL, 5, SEARCH, 20)),
    SEARCH_TASKS(3, Map.of(ALL, 4.5, SEARCH, 51)),

    // The shares from here on are outside the heap.
    FAST_TRANSFERS(1, Map.of(ALL, 10, FRONTEND_IMAP, 25, FRONTEND_HTTP, 25, LMTP, 17, MAILBOX, 14)),
    CONNECTIONS_BEFORE_LOGIN(1, Map.of(ALL, 12, FRONTEND_IMAP, 24, LMTP, 24)),
    WRITE_BUFFERS(1, Map.of(ALL, 12.5, MAILBOX, 12.5));

    final int users;
    private final Map<Heap.Role, Number> percent;

    HeapShare(int users, Map<Heap.Role, Number> percent) {
        this.users = users;
        this.percent = percent;
    }

    double percentIn(Heap.Role role) {
        return percent.getOrDefault(role, 0).doubleValue();
    }

    boolean isInHeap() {
        return compareTo(FAST_TRANSFERS) < 0;
    }

    /** What one user of this share may take in this process. */
    public DataSize size() {
        return Heap.ofThisProcess().sizeOf(this);
    }

    /** How many entries of this size fit into {@link #size}: at least one. */
    public int entries(int octetsEach) {
        return Math.clamp(size().octets() / octetsEach, 1, Integer.MAX_VALUE);
    }
}
