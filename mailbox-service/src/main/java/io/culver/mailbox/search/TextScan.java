package io.culver.mailbox.search;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.domain.TextMatches;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.mime.ListedFields;
import io.culver.mime.TextUse;
import io.culver.mime.text.AttachedDocuments;
import io.culver.mime.text.MailText;
import io.culver.mime.text.PieceStream;
import io.culver.mime.text.SparseMessage;
import io.culver.mime.text.TextExtractor;
import io.culver.mime.text.TextFinder;
import io.culver.mime.text.TextSink;
import io.culver.mime.text.TextSpans;
import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.SearchCriteria;
import io.culver.model.Span;
import io.culver.model.time.Clocks;
import io.culver.runtime.Waits;
import io.culver.runtime.schedule.Step;
import java.io.InputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Searches messages for texts without an index, by reading them. The result equals that of the
 * index; if it cannot, the scan is refused. Of a damaged message, both have only what can still be
 * read. RFC 9051 §6.4.4
 */
public final class TextScan {
    private static final Budget SCAN =
            new Budget(
                    TextSearchLimits.SCAN_OCTETS,
                    TextSearchLimits.SCAN_TIME,
                    MailboxLimit.SCAN_TIME);

    private final Store store;
    private final DamagedContents damages;
    private final int messagesMax;
    private final Clock clock;
    private final BooleanSupplier isCallerGone;
    private final Semaphore turns = new Semaphore(TextSearchLimits.SCANS_AT_ONCE, true);

    /** Hedges have a turn of their own, so that they delay no search that depends on its scan. */
    private final Semaphore hedgeTurn = new Semaphore(1);

    /**
     * Scans messages in this store.
     *
     * @param messagesMax the most messages that one search may scan
     * @param isCallerGone whether the caller of this thread has cancelled its call
     */
    public TextScan(
            Store store,
            DamagedContents damages,
            int messagesMax,
            Clock clock,
            BooleanSupplier isCallerGone) {
        this.store = store;
        this.damages = damages;
        this.messagesMax = messagesMax;
        this.clock = Clocks.monotonic(clock);
        this.isCallerGone = isCallerGone;
    }

    /** Why messages are scanned. Unless the search depends on it, no bucket is read. */
    enum Purpose {
        /** Nothing else can answer. */
        ONLY_SOURCE,
        /** The index lags, and the search could also wait for it. */
        NEW_MAIL,
        /** The search node is late, but may still answer. Such a scan waits for no turn. */
        HEDGE
    }

    /** Receives the texts of messages. */
    interface Visitor {
        /**
         * Called with each message; once more if it proves damaged while it is read.
         *
         * @param text passes the body to a sink, and returns the headers
         * @param hasDocuments whether the message has attached documents, whose text is not in
         *     {@code text}: only the search service reads them
         */
        void visit(EmailId email, Function<TextSink, MailText> text, boolean hasDocuments);
    }

    /**
     * What one reading may cost.
     *
     * @param time including the wait for its turn
     * @param exceeded the refusal if it takes longer
     */
    record Budget(DataSize octets, Duration time, MailboxLimit exceeded) {}

    /**
     * Whether these criteria can be answered by scanning this many messages. Fuzzy criteria and
     * those by casemap cannot.
     */
    boolean canScan(List<SearchCriteria> texts, long messages) {
        return messages <= messagesMax
                && texts.stream().allMatch(SearchCriteria.OfText.class::isInstance);
    }

    /**
     * For each text the contents that contain it. Fails with {@code UNAVAILABLE} if the scan is too
     * expensive or would have to read attached documents, which only the search service can.
     */
    public List<TextMatches> scan(
            AccountId account, List<SearchCriteria> texts, List<EmailId> emails) {
        return scan(account, texts, emails, Purpose.ONLY_SOURCE);
    }

    List<TextMatches> scan(
            AccountId account, List<SearchCriteria> texts, List<EmailId> emails, Purpose purpose) {
        if (!canScan(texts, emails.size())) {
            throw MailboxLimit.SCANNED_MESSAGES.refusal();
        }
        List<SearchCriteria.OfText> wanted =
                texts.stream().map(SearchCriteria.OfText.class::cast).toList();
        List<Roaring64NavigableMap> found =
                wanted.stream().map(_ -> new Roaring64NavigableMap()).toList();
        Visitor matching =
                (email, text, hasDocuments) -> {
                    var finder = TextFinder.of(wanted);
                    TextFinder.Matches mail = finder.with(text.apply(finder));
                    for (int i = 0; i < wanted.size(); i++) {
                        if (mail.contains(wanted.get(i))) {
                            found.get(i).addLong(email.value());
                        } else if (hasDocuments && !isAboutHeader(wanted.get(i))) {
                            throw new MailException(
                                    MailError.UNAVAILABLE,
                                    "Only the search service reads documents");
                        }
                    }
                };
        new Reading(purpose, account, wanted, SCAN, matching).readAll(emails);
        return found.stream().map(TextMatches::unscored).toList();
    }

    /** The time by which a search that begins now must have compared its messages. */
    Instant deadline() {
        return clock.instant().plus(TextSearchLimits.COMPARED_TIME);
    }

    /** The time until a deadline; negative if it has passed. */
    Duration until(Instant deadline) {
        return Duration.between(clock.instant(), deadline);
    }

    /** Whether a criterion needs nothing but the header of a message. */
    static boolean isAboutHeader(SearchCriteria.OfText wanted) {
        return wanted instanceof SearchCriteria.Header;
    }

    private static boolean isAboutListedField(SearchCriteria.OfText wanted) {
        return wanted instanceof SearchCriteria.Header it && ListedFields.includes(it.field());
    }

    /** Reads what these criteria need of the messages. */
    void read(
            AccountId account,
            List<EmailId> emails,
            List<SearchCriteria.OfText> wanted,
            Budget budget,
            Visitor visitor) {
        new Reading(Purpose.ONLY_SOURCE, account, wanted, budget, visitor).readAll(emails);
    }

    /** One search and its remaining budget. */
    private final class Reading {
        private final Purpose purpose;
        private final AccountId account;

        /** Whether the headers of the messages are enough. */
        private final boolean isHeader;

        /** Whether even their {@link ListedFields} are. */
        private final boolean isListed;

        private final Budget budget;
        private final Instant end;
        private final Visitor visitor;
        private final BlobStore octets;
        private final BlobReader reader;
        private long octetsRead;
        private Optional<Semaphore> turn = Optional.empty();

        Reading(
                Purpose purpose,
                AccountId account,
                List<SearchCriteria.OfText> wanted,
                Budget budget,
                Visitor visitor) {
            this.purpose = purpose;
            this.account = account;
            this.isHeader = wanted.stream().allMatch(TextScan::isAboutHeader);
            this.isListed = wanted.stream().allMatch(TextScan::isAboutListedField);
            this.budget = budget;
            this.end = clock.instant().plus(budget.time());
            this.visitor = visitor;
            octets =
                    purpose == Purpose.ONLY_SOURCE ? store.blobs() : store.blobs().withoutBuckets();
            reader = new BlobReader(octets, account);
        }

        void readAll(List<EmailId> emails) {
            try {
                if (emails.size() > TextSearchLimits.SMALL_SCAN_MESSAGES) {
                    takeTurn();
                }
                readBatches(emails);
            } finally {
                turn.ifPresent(Semaphore::release);
            }
        }

        private void takeTurn() {
            Semaphore source = purpose == Purpose.HEDGE ? hedgeTurn : turns;
            Duration patience = purpose == Purpose.HEDGE ? Duration.ZERO : until(end);
            if (!Step.elsewhere(() -> Waits.withinOrFail(patience, source::tryAcquire))) {
                throw MailboxLimit.SCANS_AT_ONCE.refusal();
            }
            turn = Optional.of(source);
        }

        private void readBatches(List<EmailId> emails) {
            for (int first = 0; first < emails.size(); ) {
                List<EmailId> batch =
                        emails.subList(
                                first,
                                Math.min(first + MailboxLimits.METAS_PER_READ, emails.size()));
                MetaPage page = store.messages().get(account, batch);
                page.damaged().forEach(email -> damages.report(account, email));
                SequencedMap<EmailId, StoredMeta> found = new LinkedHashMap<>(page.found());
                SequencedMap<EmailId, Blob> blobs = new LinkedHashMap<>();
                found.forEach((email, meta) -> {
                    if (!isHeader || (meta.isSlim() && !isListed)) {
                        blobs.put(email, meta.blob());
                    }
                });
                reader.expect(blobs);
                found.forEach(this::visit);
                first += page.covered();
            }
        }

        private void visit(EmailId email, StoredMeta stored) {
            requireTime();
            MessageMeta meta = isListed ? stored.decodeListed() : stored.decode();
            try {
                visit(email, meta, () -> open(email, meta));
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.CORRUPTION);
                damages.report(account, email);
                visit(email, meta, () -> new SparseMessage(SparseMessage.keptHeader(meta)));
            }
        }

        private void visit(EmailId email, MessageMeta meta, Supplier<InputStream> message) {
            visitor.visit(
                    email,
                    body -> TextExtractor.extract(email, meta, message.get(), TextUse.SEARCH, body),
                    !AttachedDocuments.of(meta.structure()).isEmpty());
        }

        private void requireTime() {
            Computing.giveWay();
            boolean isCancelled =
                    Thread.currentThread().isInterrupted() || isCallerGone.getAsBoolean();
            if (isCancelled || clock.instant().isAfter(end)) {
                throw budget.exceeded().refusal();
            }
        }

        private InputStream open(EmailId email, MessageMeta meta) {
            if (isHeader && meta.header().isPresent()) {
                return new SparseMessage(SparseMessage.keptHeader(meta));
            }
            List<Span> spans =
                    isHeader
                            ? List.of(TextSpans.header(meta.structure()))
                            : TextSpans.of(meta.structure());
            return PieceStream.ofMessage(spans, span -> read(email, meta, span));
        }

        private Octets read(EmailId email, MessageMeta meta, Span span) {
            octetsRead += span.length();
            if (octetsRead > budget.octets().octets()) {
                throw MailboxLimit.SCAN_OCTETS.refusal();
            }
            if (turn.isEmpty() && octetsRead > TextSearchLimits.SMALL_SCAN_OCTETS.octets()) {
                takeTurn();
            }
            if (span.offset() > 0) {
                requireTime();
            }
            try {
                return reader.readAll(email, Blob.of(meta), span);
            } catch (MailException failure) {
                // That reader fetches several messages at once, of which another may be damaged.
                failure.rethrowUnless(MailError.CORRUPTION);
                return new BlobReader(octets, account).readAll(email, Blob.of(meta), span);
            }
        }
    }
}
