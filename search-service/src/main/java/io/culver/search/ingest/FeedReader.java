package io.culver.search.ingest;

import io.culver.mime.TextUse;
import io.culver.mime.text.LongHtml;
import io.culver.mime.text.MailText;
import io.culver.mime.text.SparseMessage;
import io.culver.mime.text.TextExtractor;
import io.culver.mime.text.TextSpans;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.search.limits.SearchLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
                    new StoredMail(email, Optional.empty(), List.of(), attachments.damaged(email)));
        } else {
            emails.forEach(email -> known.putAll(describe(List.of(email), damaged)));
        }
        return known;
    }

    private boolean readBatch(List<Request> batch, Predicate<List<StoredMail>> batches) {
        List<StoredMail> ready = new ArrayList<>();
        long chars = 0;
        for (StoredMail mail : read(batch)) {
            Optional<StoredMail> whole = withAttachments(mail);
            whole.ifPresent(ready::add);
            chars += whole.map(StoredMail::chars).orElse(0);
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
            return mail.meta.map(meta ->
                    mail.with(longHtml(mail.email, meta), attachments.read(mail.email, meta)));
        } catch (MailException e) {
            return isDeleted(e)
                    ? Optional.empty()
                    : Optional.of(mail.with(List.of(), attachments.damaged(mail.email)));
        }
    }

    private List<String> longHtml(EmailId email, MessageMeta meta) {
        return LongHtml.texts(
                meta.structure(), it -> feed.read(account, email, it), TextUse.SEARCH);
    }

    /**
     * Those of the messages whose text may exceed a budget. One that cannot be described is among
     * them.
     */
    Set<EmailId> mayExceedBudget(List<EmailId> emails) {
        List<StoredMail> damaged = new ArrayList<>();
        Map<EmailId, MessageMeta> known = new HashMap<>(describe(emails, damaged));
        known.values().removeIf(it -> !TextSpans.mayExceedBudget(it.structure()));
        return Stream.concat(known.keySet().stream(), damaged.stream().map(StoredMail::email))
                .collect(Collectors.toSet());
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
            return isDeleted
                    ? List.of()
                    : List.of(only.withHeader(attachments.damaged(only.email)));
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
        List<ContentRange> ranges =
                batch.stream().flatMap(request -> request.ranges().stream()).toList();
        Iterator<Octets> read = feed.read(account, ranges).iterator();
        return batch.stream().map(request -> request.with(read)).toList();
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
            return new StoredMail(
                    email,
                    Optional.of(meta),
                    spans.stream().map(span -> SparseMessage.Piece.of(span, read.next())).toList(),
                    AttachmentReader.Texts.NONE);
        }

        /** Has only the header that the meta keeps. */
        StoredMail withHeader(AttachmentReader.Texts damaged) {
            return new StoredMail(
                    email, Optional.of(meta), SparseMessage.keptHeader(meta), damaged);
        }
    }

    /**
     * A message whose text was read but not decoded.
     *
     * @param meta absent if it is damaged
     */
    record StoredMail(
            EmailId email,
            Optional<MessageMeta> meta,
            List<SparseMessage.Piece> pieces,
            List<String> longHtml,
            AttachmentReader.Texts attached) {
        StoredMail(
                EmailId email,
                Optional<MessageMeta> meta,
                List<SparseMessage.Piece> pieces,
                AttachmentReader.Texts attached) {
            this(email, meta, pieces, List.of(), attached);
        }

        StoredMail with(List<String> longHtml, AttachmentReader.Texts attached) {
            return new StoredMail(email, meta, pieces, longHtml, attached);
        }

        /** Of the texts that are decoded already. */
        int chars() {
            return attached.chars() + longHtml.stream().mapToInt(String::length).sum();
        }

        MailText text() {
            int skipped = attached.skipped().toNumber();
            return meta.map(it ->
                            TextExtractor.extract(
                                    email,
                                    it,
                                    new SparseMessage(pieces),
                                    longHtml,
                                    attached.texts(),
                                    skipped))
                    .orElseGet(() -> new MailText(email, List.of(), List.of(), List.of(), skipped));
        }
    }
}
