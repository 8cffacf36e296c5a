package io.culver.search.ingest;

import io.culver.mime.MessageText;
import io.culver.mime.TransferEncoding;
import io.culver.mime.text.AttachedDocuments;
import io.culver.mime.text.PieceStream;
import io.culver.mime.text.TextSink;
import io.culver.model.AccountId;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.search.extract.Document;
import io.culver.search.extract.DocumentReader;
import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.limits.SearchLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the text of the documents attached to an account's messages. */
final class AttachmentReader {
    private final AccountFeed feed;
    private final AccountId account;
    private final DocumentReader documents;
    private final AttachmentMetrics metrics;
    private volatile boolean hasParsed;

    AttachmentReader(
            AccountFeed feed,
            AccountId account,
            DocumentReader documents,
            AttachmentMetrics metrics) {
        this.feed = feed;
        this.account = account;
        this.documents = documents;
        this.metrics = metrics;
    }

    /**
     * Returns the text of a message's documents, as far as it fits the heap.
     *
     * @throws io.culver.model.MailException NO_SUCH_MESSAGE if the message was deleted
     */
    Texts read(EmailId email, MessageMeta meta) {
        var reading = new Reading(email, meta, SkippedDocuments.NONE);
        List<BodyPart.Leaf> all = AttachedDocuments.of(meta.structure());
        for (int i = 0; i < all.size(); i++) {
            if (i < SearchLimits.ATTACHMENTS_PER_MESSAGE) {
                reading.read(all.get(i));
            } else {
                reading.note(Optional.of(SkipReason.MESSAGE));
            }
        }
        return new Texts(reading.texts, reading.skipped(), reading.unread);
    }

    /** Passes on the text of all documents, and returns those that are missing or cut short. */
    SkippedDocuments stream(EmailId email, MessageMeta meta, Texts held, TextSink sink) {
        held.texts.forEach(sink::add);
        var reading = new Reading(email, meta, held.skipped);
        reading.chars = held.chars();
        held.unread.forEach(it -> reading.stream(it, sink));
        return reading.skipped();
    }

    /** Whether a worker has been given a document. */
    boolean hasParsed() {
        return hasParsed;
    }

    /** The documents of a message that is damaged in the store. */
    Texts damaged(EmailId email) {
        metrics.count(account, email, Optional.of(SkipReason.DAMAGED));
        return new Texts(List.of(), new SkippedDocuments(1, Set.of(SkipReason.DAMAGED)));
    }

    /**
     * The texts of a message's documents.
     *
     * @param skipped the documents that are missing or cut short
     * @param unread the documents for which heap or time did not suffice, which are left to {@link
     *     #stream}
     */
    record Texts(List<String> texts, SkippedDocuments skipped, List<Unread> unread) {
        static final Texts NONE = new Texts(List.of(), SkippedDocuments.NONE);

        Texts {
            texts = List.copyOf(texts);
            unread = List.copyOf(unread);
        }

        Texts(List<String> texts, SkippedDocuments skipped) {
            this(texts, skipped, List.of());
        }

        int chars() {
            return texts.stream().mapToInt(String::length).sum();
        }
    }

    /**
     * A document whose text was not held.
     *
     * @param isLong whether it is known to have more than one response
     */
    record Unread(BodyPart.Leaf leaf, boolean isLong) {}

    /** Reads the documents of one message, within the limits of the whole message. */
    private final class Reading {
        private final EmailId email;
        private final String sha256;
        private final List<String> texts = new ArrayList<>();
        private final List<Unread> unread = new ArrayList<>();
        private final Set<SkipReason> reasons = EnumSet.noneOf(SkipReason.class);

        private Duration used = Duration.ZERO;
        private long chars;
        private int skipped;

        Reading(EmailId email, MessageMeta meta, SkippedDocuments before) {
            this.email = email;
            this.sha256 = meta.sha256();
            this.skipped = before.count();

            reasons.addAll(before.reasons());
        }

        SkippedDocuments skipped() {
            return new SkippedDocuments(skipped, reasons);
        }

        void read(BodyPart.Leaf leaf) {
            if (chars >= SearchLimits.ATTACHMENT_CHARS_HELD
                    || used.compareTo(SearchLimits.ATTACHMENT_TIME_PER_MESSAGE) >= 0) {
                unread.add(new Unread(leaf, false));
                return;
            }
            DocumentText read = brief(leaf, texts::add);
            if (isLong(read)) {
                unread.add(new Unread(leaf, true));
            } else {
                note(read.skipped());
            }
        }

        void stream(Unread document, TextSink sink) {
            if (!document.isLong) {
                DocumentText read = brief(document.leaf, sink::add);
                if (!isLong(read)) {
                    note(read.skipped());
                    return;
                }
            }
            var parts = new LongText(sink);
            DocumentText last = text(document.leaf, Optional.of(parts));
            parts.running.end();
            sink.add(last.text());
            note(last.skipped());
        }

        /** Passes on the parts of one long document. */
        private final class LongText implements DocumentText.Parts {
            private final TextSink sink;
            private final long charsBefore = chars;
            private TextSink.Text running;

            LongText(TextSink sink) {
                this.sink = sink;
                this.running = sink.open();
            }

            @Override
            public boolean take(String part, boolean isRunning) {
                if (isRunning) {
                    running.append(part);
                } else {
                    sink.add(part);
                }
                chars += part.length();
                return chars < SearchLimits.ATTACHMENT_CHARS_PER_MESSAGE;
            }

            @Override
            public void restart() {
                running.end();
                running = sink.open();
                chars = charsBefore;
            }
        }

        /** One that reaches a limit without even the names of many files is a bomb. */
        private static boolean isLong(DocumentText read) {
            return read.skipped().equals(Optional.of(SkipReason.EXPANSION))
                    && read.text().length() >= SearchLimits.EMBEDDED_DOCUMENTS;
        }

        /** The beginning of a long document is kept, too, as reading all of it may fail. */
        private DocumentText brief(BodyPart.Leaf leaf, Consumer<String> out) {
            DocumentText read = text(leaf, Optional.empty());
            chars += read.text().length();
            if (!read.text().isEmpty()) {
                out.accept(read.text());
            }
            return read;
        }

        void note(Optional<SkipReason> reason) {
            if (reason.isPresent()) {
                skipped++;
                reasons.add(reason.get());
            }
            metrics.count(account, email, reason);
        }

        /**
         * @param parts absent unless the document is long
         */
        private DocumentText text(BodyPart.Leaf leaf, Optional<DocumentText.Parts> parts) {
            Optional<TransferEncoding> encoding = TransferEncoding.of(leaf.fields().encoding());
            if (encoding.isEmpty()) {
                return DocumentText.skipped(SkipReason.CORRUPT);
            }
            if (leaf.body().length() > SearchLimits.ATTACHMENT_OCTETS.octets()) {
                return DocumentText.skipped(SkipReason.SIZE);
            }
            if (chars >= SearchLimits.ATTACHMENT_CHARS_PER_MESSAGE
                    || used.compareTo(SearchLimits.LONG_ATTACHMENT_TIME) >= 0) {
                return DocumentText.skipped(SkipReason.MESSAGE);
            }
            DocumentText text = documents.read(document(leaf, encoding.get(), parts));
            if (!text.skipped().equals(Optional.of(SkipReason.OFF))) {
                hasParsed = true;
            }
            return text;
        }

        private Document document(
                BodyPart.Leaf leaf, TransferEncoding encoding, Optional<DocumentText.Parts> parts) {
            BodyFields fields = leaf.fields();
            boolean isLong = parts.isPresent();
            return new Document(
                    sha256 + ":" + leaf.body().offset() + (isLong ? ":long" : ""),
                    new DocumentHead(
                            MessageText.fileName(fields).orElse(""),
                            fields.type().octets() + "/" + fields.subtype().octets(),
                            isLong),
                    () ->
                            encoding.decode(
                                    PieceStream.of(
                                            leaf.body(), it -> feed.read(account, email, it))),
                    isLong ? SearchLimits.LONG_ATTACHMENT_TIME : SearchLimits.ATTACHMENT_TIME,
                    time -> used = used.plus(time),
                    parts.orElse(DocumentText.Parts.NONE));
        }
    }
}
