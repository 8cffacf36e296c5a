package io.culver.node.feature.spam;

import io.culver.mailbox.contents.ReadContents;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The octets of a stored message, of which only a part is in memory. */
final class MessageStream extends InputStream {
    private final ReadContents contents;
    private final AccountId account;
    private final Lesson lesson;
    private ByteBuffer part;
    private long offset;
    private volatile Optional<MailException> failure = Optional.empty();

    /** Reads the first part, and fails as {@link ReadContents#read}. */
    MessageStream(ReadContents contents, AccountId account, Lesson lesson) {
        this.contents = contents;
        this.account = account;
        this.lesson = lesson;
        part = nextPart();
    }

    private ByteBuffer nextPart() {
        int length = (int) Math.min(SpamLimits.READ_OCTETS, lesson.size().octets() - offset);
        ByteBuffer next = ByteBuffer.allocate(length);
        contents.read(
                account,
                List.of(new ContentRange(lesson.email(), new Span(offset, length))),
                (_, piece, _) -> next.put(piece.asReadOnlyBuffer()));
        if (next.hasRemaining()) {
            throw new MailException(MailError.CORRUPTION, "The message is shorter than its size");
        }
        offset += length;
        return next.flip();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? part.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int at, int length) throws IOException {
        if (length > 0 && !hasMore()) {
            return -1;
        }
        int count = Math.min(length, part.remaining());
        part.get(into, at, count);
        return count;
    }

    private boolean hasMore() throws IOException {
        if (!part.hasRemaining() && offset < lesson.size().octets()) {
            try {
                part = nextPart();
            } catch (MailException e) {
                failure = Optional.of(e);
                throw new IOException("The message cannot be read", e);
            }
        }
        return part.hasRemaining();
    }

    /** Throws the store's failure if there was one: then the filter is not at fault. */
    void requireIntact() {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }
}
