package io.culver.jmap.message;

import io.culver.imap.store.AccountEmails;
import io.culver.mime.ListedFields;
import io.culver.mime.TransferEncoding;
import io.culver.model.BodyPart;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MetaPart;
import io.culver.model.PartialMeta;
import io.culver.model.Span;
import io.culver.model.email.EmailRow;
import io.culver.model.email.NearbyReads;
import io.culver.model.email.Piecewise;
import io.culver.runtime.memory.Lease;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Reads the contents of a few emails together, when they are first needed. For one thread. */
public final class EmailContents {
    /** Emails that are read together. */
    public static final int BATCH = 50;

    /** Read ahead of each email: texts come before attachments. */
    private static final int BEGINNING = 32 << 10;

    /** What one further call reads. */
    private static final int WINDOW = 256 << 10;

    /** The same for a download that gets no lease for more, as for a slow client. */
    private static final int SMALL_WINDOW = 64 << 10;

    private final AccountEmails account;
    private final Set<MetaPart> parts;
    private final Map<MailboxId, List<EmailRow>> emails;
    private final Map<EmailId, PartialMeta> metas = new HashMap<>();
    private final Map<EmailId, byte[]> beginnings = new HashMap<>();
    private final Map<EmailId, NearbyReads> nearby = new HashMap<>();

    /** For a caller that reads no header fields but the {@link ListedFields}. */
    public EmailContents(AccountEmails account, List<EmailRow> emails) {
        this(account, emails, false);
    }

    public EmailContents(AccountEmails account, List<EmailRow> emails, boolean needsWholeHeader) {
        parts =
                Set.of(
                        needsWholeHeader ? MetaPart.HEADER : MetaPart.LISTED_FIELDS,
                        MetaPart.STRUCTURE,
                        MetaPart.PREVIEW);
        this.account = account;
        this.emails =
                emails.stream().collect(Collectors.groupingBy(it -> it.mailboxes().getFirst()));
    }

    PartialMeta meta(EmailRow email) {
        if (metas.isEmpty()) {
            emails.forEach((mailbox, some) ->
                    account.describe(
                            mailbox, some.stream().map(EmailRow::id).toList(), parts, metas::put));
        }
        return Optional.ofNullable(metas.get(email.id()))
                .orElseThrow(() ->
                        new MailException(
                                MailError.NO_SUCH_MESSAGE,
                                "A message was removed while it was read"));
    }

    public BodyPart structure(EmailRow email) {
        return meta(email).structure().orElseThrow();
    }

    static TransferEncoding encoding(BodyPart part) {
        return TransferEncoding.of(part.fields().encoding()).orElse(TransferEncoding.IDENTITY);
    }

    /** Reads a span as the caller takes it. */
    public InputStream open(EmailRow email, Span span) {
        return Piecewise.of(span, WINDOW, it -> octets(email, it));
    }

    byte[] octets(EmailRow email, Span span) {
        if (span.length() == 0) {
            return new byte[0];
        }
        if (span.end() > BEGINNING) {
            return beyondBeginning(email).read(span);
        }
        if (beginnings.isEmpty()) {
            emails.forEach(this::readBeginnings);
        }
        return Arrays.copyOfRange(
                Objects.requireNonNull(beginnings.get(email.id())),
                (int) span.offset(),
                (int) span.end());
    }

    /** Only the blocks of one email are kept. */
    private NearbyReads beyondBeginning(EmailRow email) {
        if (!nearby.containsKey(email.id())) {
            nearby.clear();
        }
        return nearby.computeIfAbsent(
                email.id(), _ -> new NearbyReads(email.size(), span -> read(email, span)));
    }

    private byte[] read(EmailRow email, Span span) {
        return read(email.mailboxes().getFirst(), List.of(new ContentRange(email.id(), span)))
                .getFirst();
    }

    /**
     * As {@link #open}, for a download. Each piece waits in memory until the client has taken it,
     * so a large one needs a lease.
     */
    InputStream stream(EmailRow email, Span span, Lease lease) {
        return new Piecewise(new Download(email, span, lease));
    }

    /** Returns the pieces of a span. */
    private final class Download implements IntFunction<byte[]> {
        private final EmailRow email;
        private final Lease lease;
        private final long end;
        private long at;
        private int window = SMALL_WINDOW / 2;

        Download(EmailRow email, Span span, Lease lease) {
            this.email = email;
            this.lease = lease;
            at = span.offset();
            end = span.end();
        }

        @Override
        public byte[] apply(int index) {
            lease.close(); // the last piece was taken, and the client may have become slow
            window = (int) Math.min(Math.min(2 * window, WINDOW), end - at);
            if (window > SMALL_WINDOW && !lease.hold(window)) {
                window = SMALL_WINDOW;
            }
            byte[] piece = window == 0 ? new byte[0] : read(email, new Span(at, window));
            at += piece.length;
            return piece;
        }
    }

    private void readBeginnings(MailboxId mailbox, List<EmailRow> rows) {
        List<ContentRange> ranges = rows.stream().map(EmailContents::beginningOf).toList();
        Iterator<byte[]> octets = read(mailbox, ranges).iterator();
        for (EmailRow row : rows) {
            beginnings.put(row.id(), octets.next());
        }
    }

    private static ContentRange beginningOf(EmailRow email) {
        return new ContentRange(email.id(), new Span(0, Math.min(BEGINNING, email.size())));
    }

    private List<byte[]> read(MailboxId mailbox, List<ContentRange> ranges) {
        List<ByteBuffer> all =
                ranges.stream().map(it -> ByteBuffer.allocate((int) it.span().length())).toList();
        account.read(mailbox, ranges, (index, piece, _) -> all.get(index).put(piece));
        return all.stream().map(ByteBuffer::array).toList();
    }
}
