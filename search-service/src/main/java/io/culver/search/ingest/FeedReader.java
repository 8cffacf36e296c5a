package io.culver.search.ingest;

import io.culver.mime.TextUse;
import io.culver.mime.text.HeldTexts;
import io.culver.mime.text.MailText;
import io.culver.mime.text.PieceStream;
import io.culver.mime.text.SparseMessage;
import io.culver.mime.text.TextExtractor;
import io.culver.mime.text.TextSink;
import io.culver.mime.text.TextSpans;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.limits.SearchLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads messages from an account's feed, in batches that fit the heap. A damaged message has only
 * the text that can still be read, so that the account's other messages are found.
 */
final class FeedReader {
    private final AccountFeed feed;
    private final AccountId account;
    private final AttachmentReader attachments;

    FeedReader(AccountFeed feed, AccountId account, AttachmentReader attachments) {
        this.feed = feed;
        this.account = account;
        this.attachments = attachments;
    }

    /**
     * Reads those of the messages that exist, in any order, and passes them on in batches.
     *
     * @param batches returns false to stop
     */
    void read(List<EmailId> emails, Predicate<List<StoredMail>> batches) {
        List<StoredMail> damaged = new ArrayList<>();
        Map<EmailId, MessageMeta> known = describe(emails, damaged);
        if (!damaged.isEmpty() && !batches.test(damaged)) {
            return;
        }
        List<Request> batch = new ArrayList<>();
        long octets = 0;
        for (var entry : known.entrySet()) {
            var request =
                    new Request(
                            entry.getKey(),
                            entry.getValue(),
                            TextSpans.of(entry.getValue().structure()));
            if (!batch.isEmpty()
                    && octets + request.octets() > SearchLimits.BATCH_OCTETS.octets()) {
                if (!readBatch(batch, batches)) {
                    return;
                }
                batch.clear();
                octets = 0;
            }
            batch.add(request);
            octets += request.octets();
        }
        if (!batch.isEmpty()) {
            var _ = readBatch(batch, batches);
        }
    }

    private Map<EmailId, MessageMeta> describe(List<EmailId> emails, List<StoredMail> damaged) {
        try {
            return feed.describe(account, emails);
        } catch (MailException e) {
            require(e, MailError.CORRUPTION);
        }
        Map<EmailId, MessageMeta> known = new LinkedHashMap<>();
        if (emails.size() == 1) {
            EmailId email = emails.getFirst();
            damaged.add(
                    new StoredMail(
                            email,
                            Optional.empty(),
                            Optional.of(() -> new MailText(email, List.of(), List.of(), List.of())),
                            attachments.damaged(email)));
        } else {
            emails.forEach(email -> known.putAll(describe(List.of(email), damaged)));
        }
        return known;
    }

    /** The metas of those of the messages that exist; absent ones are damaged. */
    Map<EmailId, Optional<MessageMeta>> describe(List<EmailId> emails) {
        List<StoredMail> damaged = new ArrayList<>();
        Map<EmailId, Optional<MessageMeta>> all = new HashMap<>();
        describe(emails, damaged).forEach((email, meta) -> all.put(email, Optional.of(meta)));
        damaged.forEach(it -> all.put(it.email, Optional.empty()));
        return all;
    }

    private boolean readBatch(List<Request> batch, Predicate<List<StoredMail>> batches) {
        List<StoredMail> ready = new ArrayList<>();
        long chars = 0;
        for (StoredMail mail : read(batch)) {
            Optional<StoredMail> whole = withAttachments(mail);
            whole.ifPresent(ready::add);
            chars += whole.map(it -> it.attached.chars()).orElse(0);
            if (chars > SearchLimits.BATCH_CHARS) {
                if (!batches.test(List.copyOf(ready))) {
                    return false;
                }
                ready.clear();
                chars = 0;
            }
        }
        return ready.isEmpty() || batches.test(List.copyOf(ready));
    }

    /** Absent if the message was deleted meanwhile. */
    private Optional<StoredMail> withAttachments(StoredMail mail) {
        if (mail.attached.skipped().count() > 0) {
            return Optional.of(mail); // it is damaged
        }
        try {
            return mail.meta.map(meta -> mail.with(attachments.read(mail.email, meta)));
        } catch (MailException e) {
            return isDeleted(e)
                    ? Optional.empty()
                    : Optional.of(mail.with(attachments.damaged(mail.email)));
        }
    }

    /**
     * Passes on the body of a {@linkplain StoredMail#isLong long} message, and returns its headers.
     * Absent if it was deleted meanwhile.
     */
    Optional<MailText> stream(StoredMail mail, TextSink body) {
        MessageMeta meta = mail.meta.orElseThrow();
        try {
            MailText headers = extract(mail.email, meta, body);
            int skipped = attachments.stream(mail.email, meta, mail.attached, body).toNumber();
            return Optional.of(headers.with(List.of(), skipped));
        } catch (MailException e) {
            return isDeleted(e)
                    ? Optional.empty()
                    : Optional.of(withHeader(mail.email, meta).text());
        }
    }

    private MailText extract(EmailId email, MessageMeta meta, TextSink body) {
        var message =
                PieceStream.ofMessage(
                        TextSpans.of(meta.structure()), it -> feed.read(account, email, it));
        return TextExtractor.extract(email, meta, message, TextUse.SEARCH, body);
    }

    /** Whether text is missing because the stored message is damaged. */
    static boolean isDamaged(MailText text) {
        return new SkippedDocuments(text.skipped()).reasons().contains(SkipReason.DAMAGED);
    }

    /** A damaged message, with only the header that its meta keeps. */
    private StoredMail withHeader(EmailId email, MessageMeta meta) {
        return new StoredMail(
                email,
                Optional.of(meta),
                decoding(email, meta, SparseMessage.keptHeader(meta)),
                attachments.damaged(email));
    }

    private static Optional<Supplier<MailText>> decoding(
            EmailId email, MessageMeta meta, List<SparseMessage.Piece> pieces) {
        return Optional.of(() ->
                TextExtractor.extract(email, meta, new SparseMessage(pieces), TextUse.SEARCH));
    }

    /** If a message is damaged or was deleted meanwhile, all are read one by one. */
    private List<StoredMail> read(List<Request> batch) {
        try {
            return readAll(batch);
        } catch (MailException e) {
            boolean isDeleted = isDeleted(e);
            if (batch.size() > 1) {
                return batch.stream().flatMap(it -> read(List.of(it)).stream()).toList();
            }
            Request only = batch.getFirst();
            return isDeleted ? List.of() : List.of(withHeader(only.email, only.meta));
        }
    }

    /** False if the message is damaged. Rethrows any other failure. */
    private static boolean isDeleted(MailException failure) {
        if (failure.error() == MailError.NO_SUCH_MESSAGE) {
            return true;
        }
        require(failure, MailError.CORRUPTION);
        return false;
    }

    private static void require(MailException failure, MailError error) {
        if (failure.error() != error) {
            throw failure;
        }
    }

    private List<StoredMail> readAll(List<Request> batch) {
        Request first = batch.getFirst();
        if (first.octets() > SearchLimits.BATCH_OCTETS.octets()) {
            return List.of(readLarge(first)); // it is the only one of its batch
        }
        List<ContentRange> ranges =
                batch.stream().flatMap(request -> request.ranges().stream()).toList();
        Iterator<Octets> read = feed.read(account, ranges).iterator();
        return batch.stream().map(request -> request.with(read)).toList();
    }

    /** Decodes it as it is read: it may have little text, such as HTML with pasted pictures. */
    private StoredMail readLarge(Request request) {
        var body = new HeldTexts(SearchLimits.HELD_CHARS);
        MailText text = extract(request.email, request.meta, body).with(body.texts(), 0);
        return request.with(body.isFull() ? Optional.empty() : Optional.of(() -> text));
    }

    /** A message to read. */
    private record Request(EmailId email, MessageMeta meta, List<Span> spans) {
        long octets() {
            return spans.stream().mapToLong(Span::length).sum();
        }

        List<ContentRange> ranges() {
            return spans.stream().map(span -> new ContentRange(email, span)).toList();
        }

        /** Takes the next octets for each span. */
        StoredMail with(Iterator<Octets> read) {
            List<SparseMessage.Piece> pieces =
                    spans.stream().map(span -> SparseMessage.Piece.of(span, read.next())).toList();
            return with(decoding(email, meta, pieces));
        }

        StoredMail with(Optional<Supplier<MailText>> own) {
            return new StoredMail(email, Optional.of(meta), own, AttachmentReader.Texts.NONE);
        }
    }

    /**
     * A message that was read.
     *
     * @param meta absent if it is damaged
     * @param own decodes its text without that of documents; absent if that does not fit the heap
     */
    record StoredMail(
            EmailId email,
            Optional<MessageMeta> meta,
            Optional<Supplier<MailText>> own,
            AttachmentReader.Texts attached) {
        StoredMail with(AttachmentReader.Texts attached) {
            return new StoredMail(email, meta, own, attached);
        }

        /** Whether its text has to be {@linkplain #stream streamed}. */
        boolean isLong() {
            return own.isEmpty() || !attached.unread().isEmpty();
        }

        /** The text of a message that is not long. */
        MailText text() {
            return own.orElseThrow().get().with(attached.texts(), attached.skipped().toNumber());
        }
    }
}
