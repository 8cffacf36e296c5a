package io.culver.imap.base.fetch;

import io.culver.imap.protocol.FetchItem;
import io.culver.imap.protocol.FlagsChanged;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.ResponseOptions;
import io.culver.imap.protocol.State;
import io.culver.imap.store.EarlyContents;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.Computing;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageNumber;
import io.culver.model.MessageRow;
import io.culver.model.MessageRows;
import io.culver.model.MetaPart;
import io.culver.model.ModSeq;
import io.culver.model.PartialMeta;
import io.culver.model.Rights;
import io.culver.model.Span;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes the FETCH responses of one command, page by page as the mailbox returns its rows. Metadata
 * of a message is requested only if an attribute needs it and is not cached, octets only for
 * attributes that contain them. One call can read several messages. RFC 9051 §7.5.2
 */
final class FetchResponses {

    private final List<FetchItem.Attribute> attributes;

    /** The attributes that may read octets of the message. */
    private final List<FetchItem.Attribute> contentAttributes;

    /** Whether the rows have all attributes. */
    private final boolean needsOnlyRows;

    private final Set<MetaPart> needs = EnumSet.noneOf(MetaPart.class);
    private final OpenMailbox mailbox;
    private final KeptContents kept;
    private final ReadBatch reads;
    private final MailboxView view;
    private final Responder out;
    private final CachedAttributes cached;
    private final Rights rights;
    private final boolean mayDownload;
    private final boolean showsFlags;
    private final boolean showsModSeqs;
    private final ResponseOptions responseOptions;

    /** Messages that this command marked as seen, so that their flags are sent. */
    private UidSet newlySeen = UidSet.EMPTY;

    private long found;
    private boolean hasUnknownEncoding;
    private Optional<MailException> failure = Optional.empty();

    FetchResponses(
            List<FetchItem.Attribute> requested,
            State.Selected selected,
            FetchCache cache,
            Responder out) {
        this.attributes =
                selected.session().isRev2()
                        ? requested.stream().map(FetchItem.Attribute::inRev2).toList()
                        : requested;
        this.contentAttributes = attributes.stream().filter(FetchResponses::mayRead).toList();
        this.needsOnlyRows = attributes.stream().allMatch(FetchItem.RowAttribute.class::isInstance);
        attributes.forEach(attribute -> needs.addAll(attribute.needs()));
        this.mailbox = selected.mailbox();
        this.kept = new KeptContents(excerpt(contentAttributes));
        this.reads = new ReadBatch(mailbox, cache, kept);
        this.view = selected.view();
        this.out = out;
        this.cached =
                new CachedAttributes(
                        attributes, selected.mailbox().account().id(), out.isUtf8(), cache);
        this.rights = selected.rights();
        this.mayDownload = attributes.stream().anyMatch(it -> it.isWholeMessage(1));
        this.showsFlags = attributes.contains(FetchItems.FLAGS);
        this.showsModSeqs = attributes.stream().anyMatch(FetchItem.Attribute::showsModSeq);
        this.responseOptions = selected.session().responseOptions();
    }

    /** Sends the flags of these messages, which this command marked as seen. */
    void announceSeen(UidSet uids) {
        newlySeen = uids;
    }

    private static Optional<EarlyContents.Excerpt> excerpt(List<FetchItem.Attribute> reading) {
        return reading.size() == 1 ? reading.getFirst().excerpt() : Optional.empty();
    }

    private static boolean mayRead(FetchItem.Attribute attribute) {
        return !(attribute instanceof FetchItem.RowAttribute
                || attribute instanceof FetchItem.MetaAttribute);
    }

    /** The number of messages that were sent, or skipped because of an unknown encoding. */
    long found() {
        return found;
    }

    /** Whether a message was skipped because a requested part has an unknown encoding. */
    boolean hasUnknownEncoding() {
        return hasUnknownEncoding;
    }

    /** The first error that caused a message to be skipped; empty if there was none. */
    Optional<MailException> failure() {
        return failure;
    }

    /** Requests the rows of messages. Small messages whose octets are needed come with them. */
    void read(ModSeq since, UidSet uids, Consumer<MessageRows> rows) {
        if (contentAttributes.stream().anyMatch(FetchItem.Attribute::readsOctets)) {
            mailbox.rowsToRead(since, uids, kept, rows);
        } else {
            mailbox.rowsChangedSince(since, uids, rows);
        }
    }

    void write(MessageRows rows) {
        if (needsOnlyRows) {
            writeRows(rows);
        } else {
            writeMessages(new ArrayList<>(rows));
        }
    }

    /** Clients often list the flags of whole mailboxes, so this creates few objects for each. */
    private void writeRows(MessageRows rows) {

        var announced = new boolean[rows.flagSets().size()];
        var response = new RowResponse(attributes, rows, view, responseOptions);
        for (int row = 0; row < rows.size(); row++) {
            MessageNumber number = view.numberOrNull(rows.uids()[row]);
            if (number != null) {
                if (showsFlags && !announced[rows.flags()[row]]) {
                    view.keywords().add(rows.flags(row), rights, out);
                    announced[rows.flags()[row]] = true;
                }
                response.moveTo(row, number);
                out.send(response);
                found++;
            }
        }
    }

    private void writeMessages(List<MessageRow> rows) {
        Optional<PartialMeta> structure =
                rows.size() == 1 && needs.equals(Set.of(MetaPart.STRUCTURE))
                        ? kept.structureOf(rows.getFirst().email())
                        : Optional.empty();
        if (structure.isPresent()) {
            write(rows.getFirst(), structure);
            writeBatch();
            return;
        }
        List<EmailId> uncached = new ArrayList<>();
        for (MessageRow row : rows) {
            if (!cached.areCached(row.email())) {
                uncached.add(row.email());
            }
        }
        Iterator<MessageRow> next = rows.iterator();
        if (!uncached.isEmpty()) {
            cached.expect(uncached);
            skipDamaged(() ->
                    mailbox.describe(
                            uncached, needs, (email, meta) -> writeUpTo(email, meta, next)));
        }
        next.forEachRemaining(row -> write(row, Optional.empty()));
        writeBatch();
    }

    /** Writes the rows up to the one whose metadata has arrived. */
    private void writeUpTo(EmailId email, PartialMeta meta, Iterator<MessageRow> next) {
        MessageRow row = next.next();
        while (!row.email().equals(email)) {
            write(row, Optional.empty());
            row = next.next();
        }
        write(row, Optional.of(meta));
    }

    /** Writes a message, or adds it to the batch if its octets must be read. */
    private void write(MessageRow row, Optional<PartialMeta> meta) {
        if (meta.isEmpty() && !cached.isCacheable()) { // probably expunged or damaged
            writeBatch();
            describeAndWrite(row);
            return;
        }
        var message = new FetchedMessage(row, meta, reads, view);
        if (contentAttributes.isEmpty()) {
            write(message);
            return;
        }
        if (kept.has(row.email())) {
            writeBatch();
            write(message);
            return;
        }
        List<Span> spans = spans(message);
        if (!reads.add(message, spans)) {
            writeBatch();
            if (!reads.add(message, spans)) {
                write(message);
            }
        }
    }

    private void describeAndWrite(MessageRow row) {
        BiConsumer<EmailId, PartialMeta> found =
                (_, meta) -> write(new FetchedMessage(row, Optional.of(meta), reads, view));
        skipDamaged(() -> mailbox.describe(List.of(row.email()), needs, found));
    }

    /** The octets that the attributes read, without duplicates. */
    private List<Span> spans(FetchedMessage message) {
        if (contentAttributes.size() == 1) {
            return contentAttributes.getFirst().reads(message).map(List::of).orElse(List.of());
        }
        return contentAttributes.stream()
                .flatMap(it -> it.reads(message).stream())
                .distinct()
                .toList();
    }

    private boolean hasAllAttributes(FetchedMessage message) {
        for (FetchItem.Attribute attribute : attributes) {
            if (!attribute.appliesTo(message)) {
                return false;
            }
        }
        return true;
    }

    private void writeBatch() {
        while (!reads.isEmpty()) {
            skipDamaged(() -> reads.read(this::write));
        }
    }

    /** Continues after a damaged or missing message, unless part of its response has been sent. */
    private void skipDamaged(Runnable step) {
        try {
            step.run();
        } catch (MailException e) {
            boolean isOfOneMessage =
                    e.error() == MailError.CORRUPTION || e.error() == MailError.NO_SUCH_MESSAGE;
            if (!isOfOneMessage || out.isInsideResponse()) {
                throw e;
            }
            failure = failure.or(() -> Optional.of(e));
        }
    }

    private void write(FetchedMessage message) {
        MessageRow row = message.row();
        Optional<MessageNumber> number = view.number(row.uid());
        if (number.isEmpty()) {
            return;
        }
        if (!hasAllAttributes(message)) {
            hasUnknownEncoding = true;
            found++;
            return;
        }
        if (message.meta().isPresent()) {
            cached.cache(message);
        } else if (!cached.load(row.email())) { // evicted since areCached was called
            describeAndWrite(row);
            return;
        }
        if (showsFlags || newlySeen.contains(row.uid())) {
            view.keywords().add(row.flags(), rights, out);
        }
        skipDamaged(() -> {
            out.send(response -> write(number.get(), message, response));
            found++;
            if (mayDownload && isDownload(row.size().octets())) {
                mailbox.noteDownload(row.uid());
            }
        });
    }

    private boolean isDownload(long octets) {
        return attributes.stream().anyMatch(it -> it.isWholeMessage(octets));
    }

    private void write(MessageNumber number, FetchedMessage message, ResponseWriter response) {
        responseOptions.beginFetch(number, message.row().uid(), response);
        boolean isFirst = true;
        for (int i = 0; i < attributes.size(); i++) {
            if (responseOptions.isUidOnly() && attributes.get(i).equals(FetchItems.IMPLICIT_UID)) {
                continue; // UIDFETCH begins with the UID
            }
            if (!isFirst) {
                response.space();
            }
            isFirst = false;
            Computing.giveWay();
            cached.write(i, message, response);
        }
        if (newlySeen.contains(message.row().uid())) {
            writeSeen(message, response);
        }
        response.atom(")");
    }

    /** Announces the change of flags that the command itself made. RFC 7162 §3.2.4 */
    private void writeSeen(FetchItem.Message message, ResponseWriter out) {
        if (!showsFlags) {
            FetchItems.FLAGS.write(message, out.space());
        }
        boolean showsUid =
                responseOptions.isUidOnly()
                        || attributes.contains(FetchItems.UID)
                        || attributes.contains(FetchItems.IMPLICIT_UID);
        if (responseOptions.showsModSeqs() && !showsUid) {
            FetchItems.UID.write(message, out.space());
        }
        if (responseOptions.showsModSeqs() && !showsModSeqs) {
            FlagsChanged.writeModSeq(message.row().modSeq(), out.space());
        }
    }
}
