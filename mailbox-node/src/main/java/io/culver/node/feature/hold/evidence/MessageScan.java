package io.culver.node.feature.hold.evidence;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.Custodian;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Reads the messages of one account, and adds each to the dossier as a hit or as a gap. Only
 * lasting damage is a gap: a store or bucket that is away fails the run.
 *
 * @param step called for each message
 */
record MessageScan(
        Store store,
        Order order,
        Custodian custodian,
        Attribution names,
        Dossier dossier,
        Runnable step) {
    void scan(List<Trace> traces) {
        List<Trace> inPeriod = new ArrayList<>();
        for (Trace it : traces) {
            if (it.received().map(order.query()::includes).orElse(true)) {
                inPeriod.add(it);
            } else {
                dossier.tally().countMessage();
            }
        }
        for (int from = 0; from < inPeriod.size(); ) {
            int to = Math.min(from + MailboxLimits.METAS_PER_READ, inPeriod.size());
            from += scanPage(inPeriod.subList(from, to));
        }
    }

    /** Returns how many it has scanned. */
    private int scanPage(List<Trace> traces) {
        List<EmailId> emails = traces.stream().map(Trace::email).toList();
        MetaPage page = store.messages().get(custodian.id(), emails);
        BlobReader reader = newReader();
        reader.expect(blobs(emails, page));
        for (Trace trace : traces.subList(0, page.covered())) {
            step.run();
            StoredMeta meta = page.found().get(trace.email());
            if (meta != null) {
                read(trace, meta, reader).ifPresent(it -> add(trace, it));
            } else if (page.damaged().contains(trace.email())) {
                addLoss(trace, Gap.Reason.DAMAGED);
            } else if (trace.received().isPresent()) {
                addLoss(trace, Gap.Reason.MISSING);
            } else {
                continue; // an id that was only reserved
            }
            dossier.tally().countMessage();
        }
        return page.covered();
    }

    private BlobReader newReader() {
        return new BlobReader(store.blobs().uncached(), custodian.id());
    }

    private static SequencedMap<EmailId, Blob> blobs(List<EmailId> emails, MetaPage page) {
        SequencedMap<EmailId, Blob> blobs = new LinkedHashMap<>();
        for (EmailId email : emails) {
            try {
                Optional.ofNullable(page.found().get(email))
                        .ifPresent(it -> blobs.put(email, it.blob()));
            } catch (MailException _) {
                // it fails again in its turn, and is then named
            }
        }
        return blobs;
    }

    private Optional<Dossier.Examined> read(Trace trace, StoredMeta meta, BlobReader reader) {
        try {
            return Optional.of(examine(trace.email(), meta, reader));
        } catch (MailException failure) {
            var _ = lossOrThrow(failure);
        }
        try { // alone: the first reader fetches several messages, of which another may be damaged
            return Optional.of(examine(trace.email(), meta, newReader()));
        } catch (MailException failure) {
            addLoss(trace, lossOrThrow(failure));
            return Optional.empty();
        }
    }

    private static Gap.Reason lossOrThrow(MailException failure) {
        if (failure.error() == MailError.CORRUPTION) {
            return Gap.Reason.DAMAGED;
        }
        if (failure.error() == MailError.NO_SUCH_MESSAGE) {
            return Gap.Reason.MISSING;
        }
        throw failure;
    }

    private Dossier.Examined examine(EmailId email, StoredMeta meta, BlobReader reader) {
        var message = new StoredMessage(email, meta.decodeListed(), reader);
        Match match = Match.of(order.query(), message);
        return new Dossier.Examined(
                message.meta(),
                match,
                order.isExport() && isFound(match)
                        ? Optional.of(message.checked())
                        : Optional.empty());
    }

    private boolean isFound(Match match) {
        return match == Match.YES || (match != Match.NO && order.query().withDocuments());
    }

    private void add(Trace trace, Dossier.Examined it) {
        if (isFound(it.match())) {
            dossier.addMessage(custodian, trace, it, trace.deletion().map(names::of));
        } else if (it.match() != Match.NO) {
            dossier.addGap(
                    custodian,
                    Optional.of(trace),
                    it.match() == Match.DOCUMENTS ? Gap.Reason.DOCUMENTS : Gap.Reason.TOO_LONG);
        }
    }

    /** A sweep that was interrupted has deleted contents which the log still names. */
    private void addLoss(Trace trace, Gap.Reason reason) {
        boolean isSwept =
                reason == Gap.Reason.MISSING
                        && trace.deletion()
                                .filter(it -> !it.time().isAfter(custodian.keptFrom()))
                                .isPresent();
        dossier.addGap(custodian, Optional.of(trace), isSwept ? Gap.Reason.SWEPT : reason);
    }
}
