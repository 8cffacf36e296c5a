package io.culver.mailbox.store;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.util.Collection;

/** Rejects calls of a port that exceed {@link MailboxLimits}: each is a bug of the caller. */
public final class CallSizes {
    private CallSizes() {}

    public static void check(Commit commit) {
        commit.entries().forEach(entry -> atMost(MailboxLimits.ENTRY_OCTETS, entry, "entry"));
        commit.outline().ifPresent(CallSizes::checkOutline);
    }

    public static void checkOutline(Octets outline) {
        atMost(MemoryLimits.OUTLINE_OCTETS, outline, "outline");
    }

    public static void checkObject(Octets object) {
        atMost(MailboxLimits.OBJECT_OCTETS, object, "object");
    }

    public static void checkManifest(IndexManifest manifest) {
        atMost(MailboxLimits.MANIFEST_OCTETS, manifest.octets(), "manifest");
    }

    public static void checkRow(ParcelRows.Stored row) {
        atMost(ObjectLimits.ROW_OCTETS, row.value(), "row");
    }

    public static void checkChunk(Octets chunk) {
        atMost(MailboxLimits.STORED_CHUNK_OCTETS, chunk, "chunk");
    }

    public static void checkIds(Collection<?> ids) {
        atMost(MailboxLimits.IDS_PER_CALL, ids.size(), "collection of ids");
    }

    /** Encryption adds a header, a nonce and a tag. Its formats are C0 and C1. */
    private static void atMost(int max, Octets value, String what) {
        boolean mayBeEncrypted = value.size() > 0 && (value.shared()[0] & 0xFE) == 0xC0;
        atMost(max + (mayBeEncrypted ? 5 + SealingKey.OVERHEAD : 0), value.size(), what);
    }

    private static void atMost(int max, int size, String what) {
        if (size > max) {
            throw new IllegalArgumentException(what + " is larger than " + max + ": " + size);
        }
    }
}
