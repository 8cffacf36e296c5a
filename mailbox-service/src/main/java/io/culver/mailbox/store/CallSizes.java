package io.culver.mailbox.store;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.Octets;
import java.util.Collection;

/** Rejects calls of a port that exceed {@link MailboxLimits}: each is a bug of the caller. */
public final class CallSizes {
    private CallSizes() {}

    public static void check(Commit commit) {
        commit.entries()
                .forEach(entry -> atMost(MailboxLimits.ENTRY_OCTETS, entry.size(), "entry"));
        commit.outline().ifPresent(CallSizes::checkOutline);
    }

    public static void checkOutline(Octets outline) {
        atMost(MemoryLimits.OUTLINE_OCTETS, outline.size(), "outline");
    }

    public static void checkObject(Octets object) {
        atMost(MailboxLimits.OBJECT_OCTETS, object.size(), "object");
    }

    public static void checkManifest(IndexManifest manifest) {
        atMost(MailboxLimits.MANIFEST_OCTETS, manifest.octets().size(), "manifest");
    }

    public static void checkRow(ParcelRows.Stored row) {
        atMost(ObjectLimits.ROW_OCTETS, row.value().size(), "row");
    }

    public static void checkChunk(Octets chunk) {
        atMost(MailboxLimits.STORED_CHUNK_OCTETS, chunk.size(), "chunk");
    }

    public static void checkIds(Collection<?> ids) {
        atMost(MailboxLimits.IDS_PER_CALL, ids.size(), "collection of ids");
    }

    private static void atMost(int max, int size, String what) {
        if (size > max) {
            throw new IllegalArgumentException(what + " is larger than " + max + ": " + size);
        }
    }
}
