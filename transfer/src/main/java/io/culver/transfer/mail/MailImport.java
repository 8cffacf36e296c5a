package io.culver.transfer.mail;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.grpc.ServiceConnection;
import io.culver.transfer.mailfile.ContentDigest;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.MailVisitor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/**
 * Imports mail into an account. An import can be repeated: it skips a message if the mailbox
 * already had one with the same content. Each message that the mailbox had accounts for only one
 * skipped message, so if the source has a message twice, the mailbox gets it twice, too.
 */
public final class MailImport {
    /**
     * Incomplete batches, one for each mailbox, are sent when they are larger than this together.
     */
    private static final long WAITING_OCTETS_MAX = 16L * 1024 * 1024;

    /** Searches read fewer new messages than this without an index. */
    private static final int INDEXED_FROM = 100;

    private final AccountMail mail;
    private final ImportedFolders folders;
    private final LongConsumer progress;
    private final BiConsumer<String, String> damage;
    private final BiConsumer<String, String> skipped;

    private final Map<MailboxName, ExistingMail> existing = new HashMap<>();

    private final SequencedMap<MailboxName, UploadBatch> waiting = new LinkedHashMap<>();
    private long waitingOctets;
    private long unindexed;

    private final Set<String> refused = new HashSet<>();
    private final UploadQueue uploads;
    private long imported;
    private long alreadyThere;
    private long damaged;
    private long octets;
    private long octetsBefore; // size of the sources that have been read completely

    /** An import that does not report skipped files. */
    public MailImport(
            ServiceConnection client,
            AccountId account,
            MailboxName root,
            RandomGenerator random,
            LongConsumer progress,
            BiConsumer<String, String> damage) {
        this(client, account, root, random, progress, damage, (_, _) -> {});
    }

    /**
     * @param root the mailbox for messages that are in no folder of the source
     * @param progress gets the number of octets that have been read
     * @param damage gets the place of each message that could not be imported, and why
     * @param skipped gets the place of each file or message that is not mail or was deleted, and
     *     why
     */
    public MailImport(
            ServiceConnection client,
            AccountId account,
            MailboxName root,
            RandomGenerator random,
            LongConsumer progress,
            BiConsumer<String, String> damage,
            BiConsumer<String, String> skipped) {
        this.mail = new AccountMail(client.channel(), account, random);
        this.folders = new ImportedFolders(mail, root);
        this.uploads = new UploadQueue(mail, this::count);
        this.progress = progress;
        this.damage = damage;
        this.skipped = skipped;
    }

    /** Returns the places of the messages that the source passed on, but the account refused. */
    @CanIgnoreReturnValue
    public Set<String> read(MailSource source) throws IOException {
        refused.clear();
        Visitor visitor = new Visitor();
        try {
            source.read(visitor);
        } finally {
            indexAfterLastBatch();
            flush();
        }
        octetsBefore += source.size().octets();
        return Set.copyOf(refused);
    }

    /**
     * Declares which messages of a folder were imported earlier. Their copies in the mailbox then
     * do not cause new messages with the same content to be skipped.
     *
     * @param folder a folder whose mailbox exists
     * @param digests the SHA-256 of their contents in hexadecimal, one for each message
     */
    public void expect(FoundFolder folder, Iterable<String> digests) {
        MailboxName mailbox = folders.mailbox(folder.name());
        if (folders.create(mailbox)) {
            digests.forEach(existing(mailbox)::exclude);
        }
    }

    /** The account's mailboxes with a special use. RFC 6154 */
    public Map<SpecialUse, MailboxName> uses() {
        return folders.uses();
    }

    public ImportReport report() {
        return new ImportReport(imported, alreadyThere, damaged, octets, folders.renamed());
    }

    private void add(FoundMessage message) {
        Set<MailboxName> missing = new LinkedHashSet<>();
        missing.add(folders.mailbox(message.folder()));
        message.otherFolders().forEach(folder -> missing.add(folders.mailbox(folder)));
        missing.removeIf(mailbox -> isRefused(message, mailbox));
        if (missing.isEmpty()) {
            return;
        }
        var size = new DataSize(message.octets().size());
        // Visits all, as each must be read before it gets a message.
        long candidates = missing.stream().filter(mailbox -> existing(mailbox).has(size)).count();
        if (candidates > 0) { // else the digest is not needed
            String digest = ContentDigest.of(message.octets());
            missing.removeIf(mailbox -> existing(mailbox).claim(size, digest));
        }
        if (missing.isEmpty()) {
            alreadyThere++;
            return;
        }
        List<MailboxName> mailboxes = new ArrayList<>(missing);
        MailboxName first = mailboxes.removeFirst();
        UploadBatch upload = waiting.computeIfAbsent(first, UploadBatch::new);
        if (!upload.hasRoomFor(message)) {
            send(first);
            upload = waiting.computeIfAbsent(first, UploadBatch::new);
        }
        upload.add(message, mailboxes);
        unindexed++;
        waitingOctets += message.octets().size();
        if (size.octets() > WAITING_OCTETS_MAX) {
            flush(); // the next message may need this one's memory
        } else if (waitingOctets > WAITING_OCTETS_MAX) {
            List.copyOf(waiting.keySet()).forEach(this::send);
        }
    }

    private boolean isRefused(FoundMessage message, MailboxName mailbox) {
        if (folders.create(mailbox)) {
            return false;
        }
        String reason = folders.refusal(mailbox).orElseThrow();
        refused.add(message.where());
        leaveOut(message.where(), "mailbox " + mailbox + " cannot be created: " + reason);
        return true;
    }

    /** Must be called before this import adds a message to the mailbox. */
    private ExistingMail existing(MailboxName mailbox) {
        return existing.computeIfAbsent(mailbox, _ -> new ExistingMail(mail, mail.open(mailbox)));
    }

    /** Indexing would slow the import down, and takes less time in large runs. */
    private void indexAfterLastBatch() {
        if (unindexed >= INDEXED_FROM && !waiting.isEmpty()) {
            waiting.sequencedValues().getLast().indexAfterwards();
            unindexed = 0;
        }
    }

    private void flush() {
        List.copyOf(waiting.keySet()).forEach(this::send);
        uploads.awaitAll();
    }

    private void send(MailboxName mailbox) {
        UploadBatch upload = waiting.remove(mailbox);
        if (upload == null) {
            return;
        }
        waitingOctets -= upload.octets();
        uploads.add(upload);
    }

    private void count(UploadBatch.Result result) {
        imported += result.messages();
        octets += result.octets();
        for (UploadBatch.Refused each : result.refused()) {
            leaveOut(each.where(), each.reason());
            if (!each.isStored()) {
                refused.add(each.where());
            }
        }
    }

    private void leaveOut(String where, String reason) {
        damaged++;
        damage.accept(where, reason);
    }

    private final class Visitor implements MailVisitor {
        @Override
        public void folder(FoundFolder folder) {
            folders.refusal(folders.create(folder))
                    .ifPresent(reason ->
                            leaveOut("folder " + folder.name(), "cannot be created: " + reason));
        }

        @Override
        public void message(FoundMessage message) {
            add(message);
        }

        @Override
        public void damaged(String where, String reason) {
            leaveOut(where, reason);
        }

        @Override
        public void skipped(String where, String reason) {
            skipped.accept(where, reason);
        }

        @Override
        public void progress(long read) {
            progress.accept(octetsBefore + read);
        }
    }
}
