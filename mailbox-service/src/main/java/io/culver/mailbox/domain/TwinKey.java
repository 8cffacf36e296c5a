package io.culver.mailbox.domain;

import io.culver.model.ThreadId;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * What a message has in common with its twin, which a program uploads to move it by APPEND and
 * EXPUNGE. The thread comes from the header, so other messages seldom have the same key.
 */
public record TwinKey(long thread, long octets, Optional<LocalDate> sent) {
    /** The size of the header field X-TUID, which mbsync adds to an upload. */
    private static final int MARK_OCTETS = 22;

    public static TwinKey of(NewMessage message) {
        return of(message, 0);
    }

    /** The keys that an upload of this message can have. */
    public static List<TwinKey> ofUploads(NewMessage original) {
        return ofTwins(original, MARK_OCTETS);
    }

    /** The keys that the original of this upload can have. */
    public static List<TwinKey> ofOriginals(NewMessage upload) {
        return ofTwins(upload, -MARK_OCTETS);
    }

    /** Without ids, only the mark tells a move from another message of the same size. */
    private static List<TwinKey> ofTwins(NewMessage message, int mark) {
        return lacksIds(message)
                ? List.of(of(message, mark))
                : List.of(of(message, mark), of(message));
    }

    private static TwinKey of(NewMessage message, int moreOctets) {
        return new TwinKey(
                lacksIds(message) ? 0 : message.thread().value(),
                message.size().octets() + moreOctets,
                message.sentDate());
    }

    /** Without a Message-ID, each upload is a thread of its own. */
    private static boolean lacksIds(NewMessage message) {
        return message.thread().equals(ThreadId.alone(message.email()));
    }
}
