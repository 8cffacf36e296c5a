package io.culver.imap.pop3;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.ContentRange;
import io.culver.model.MailException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Reads the messages of a maildrop. While the client requests one after another, each call reads
 * more of the next ones: a call for each would take longer than reading them.
 */
final class MessageReader {
    /** What TOP reads first of a large message: one chunk of the store. */
    private static final int FIRST_SPAN = 128 * 1024;

    private final OpenMailbox mailbox;
    private final MessageList messages;

    /** Whole messages from index {@link #first} on, each in pieces. */
    private final Deque<List<byte[]>> ahead = new ArrayDeque<>();

    private int first = -1;

    /** How many messages the next call reads. */
    private int window = 1;

    MessageReader(OpenMailbox mailbox, MessageList messages) {
        this.mailbox = mailbox;
        this.messages = messages;
    }

    /**
     * Writes a message, or as much of it as the writer takes. Fails as {@link OpenMailbox#read}.
     */
    void read(int index, MessageWriter out) {
        boolean isNext = index >= first && index <= first + ahead.size();
        if (!isNext) {
            ahead.clear();
            window = 1;
        }
        for (; first < index && !ahead.isEmpty(); first++) {
            ahead.removeFirst();
        }
        first = index;
        if (messages.size(index) > FrontendLimits.BUFFERED_MESSAGE) {
            stream(index, out);
            return;
        }
        if (ahead.isEmpty()) {
            readAhead();
        }
        ahead.getFirst().forEach(out::write); // it stays, as RETR often follows TOP
    }

    /** Whether {@link #read} needs no call for this message. */
    boolean has(int index) {
        return index >= first && index < first + ahead.size();
    }

    private void readAhead() {
        List<ContentRange> ranges = new ArrayList<>();
        long octets = 0;
        for (int index = first; index < messages.count() && ranges.size() < window; index++) {
            int size = messages.size(index);
            octets += size;
            if (size > FrontendLimits.BUFFERED_MESSAGE || octets > FrontendLimits.READ_AHEAD) {
                break;
            }
            ranges.add(messages.range(index, 0, size));
        }
        window = Math.min(4 * window, FrontendLimits.READ_RANGES);
        List<byte[]> pieces = new ArrayList<>();
        try {
            mailbox.read(
                    ranges,
                    (_, piece, isLast) -> {
                        pieces.add(piece);
                        if (isLast) {
                            ahead.add(List.copyOf(pieces));
                            pieces.clear();
                        }
                    });
        } catch (MailException failure) {
            window = 1;
            if (ahead.isEmpty()) { // a later message fails when it is requested
                throw failure;
            }
        }
    }

    private void stream(int index, MessageWriter out) {
        long size = messages.size(index);
        long length = out.takesAll() ? size : FIRST_SPAN;
        for (long at = 0; at < size && !out.isDone(); at += length, length *= 4) {
            ContentRange range = messages.range(index, at, Math.min(length, size - at));
            mailbox.read(List.of(range), (_, piece, _) -> out.write(piece));
        }
    }
}
