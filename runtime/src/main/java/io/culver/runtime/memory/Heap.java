package io.culver.runtime.memory;

import io.culver.model.DataSize;
import java.util.Arrays;
import java.util.Optional;

/**
 * The heap of a process, and its division by the table {@link HeapShare}.
 *
 * @param role empty in a program that is no server, which gets the largest share of each row
 * @param accountPercent replaces the table's share for accounts; if it is larger, the other shares
 *     in the heap shrink in proportion
 */
public record Heap(DataSize size, Optional<Role> role, int accountPercent) {
    private static volatile Heap ofThisProcess =
            new Heap(new DataSize(Runtime.getRuntime().maxMemory()), Optional.empty(), 25);

    /** The columns of the table. */
    public enum Role {
        ALL,
        FRONTEND_IMAP,
        FRONTEND_HTTP,
        LMTP,
        MAILBOX,
        SEARCH
    }

    public static Heap ofThisProcess() {
        return ofThisProcess;
    }

    /** Makes this the heap of this process. A server calls it before its parts are built. */
    public void adopt() {
        ofThisProcess = this;
    }

    /** What one user of the share may take. A warm-up briefly uses the shares of other roles. */
    public DataSize sizeOf(HeapShare share) {
        double percent = inTable(share) > 0 ? percentOf(share) : share.percentIn(Role.ALL);
        return new DataSize((long) ((double) size.octets() * percent / 100 / share.users));
    }

    double percentOf(HeapShare share) {
        double accounts = inTable(HeapShare.ACCOUNTS);
        if (accounts == 0 || !share.isInHeap()) {
            return inTable(share);
        }
        if (share == HeapShare.ACCOUNTS) {
            return accountPercent;
        }
        var inHeap = Arrays.stream(HeapShare.values()).filter(HeapShare::isInHeap);
        double others = inHeap.mapToDouble(this::inTable).sum() - accounts;
        return inTable(share) * (1 - Math.clamp(accountPercent - accounts, 0, others) / others);
    }

    private double inTable(HeapShare share) {
        var roles = role.isPresent() ? role.stream() : Arrays.stream(Role.values());
        return roles.mapToDouble(share::percentIn).max().orElseThrow();
    }
}
