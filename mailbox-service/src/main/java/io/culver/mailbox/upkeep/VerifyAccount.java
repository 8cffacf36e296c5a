package io.culver.mailbox.upkeep;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Verification;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.MessageRow;
import io.culver.model.Sha256;
import io.culver.model.Span;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Checks the stored data of an account and reports inconsistencies. Repairs nothing. */
public final class VerifyAccount {
    private final AccountOwners owners;
    private final Store store;
    private final DamagedContents damages;

    public VerifyAccount(AccountOwners owners, Store store, DamagedContents damages) {
        this.owners = owners;
        this.store = store;
        this.damages = damages;
    }

    /** Receives progress and findings. */
    public interface Listener {
        /** The totals read so far. */
        void progress(long entries, long messages);

        /** One inconsistency, in one line. */
        void difference(String what);

        /** The state that the log gives, unless that is damaged. */
        default void state(AccountState state) {}
    }

    /**
     * Verifies the account. Can fail with {@code NO_SUCH_ACCOUNT}. If its log, checkpoints or
     * archives are damaged, the account accepts no changes until a later verification finds them
     * intact. Damage to a message's content affects only that content.
     *
     * @param withContent whether to read the octets of every message
     */
    public void verify(AccountId account, boolean withContent, Listener out) {
        Verification state = owners.verify(account);
        state.differences().forEach(out::difference);
        out.progress(state.entries(), 0);
        state.state().ifPresent(out::state);
        state.state().ifPresent(new Contents(account, withContent, state.entries(), out)::verify);
    }

    /** Verifies the contents of one account, each once however many copies it has. */
    private final class Contents {
        private final AccountId account;
        private final boolean withContent;
        private final long entries;
        private final Listener out;
        private final BlobReader reader;
        private final Roaring64Bitmap seen = new Roaring64Bitmap();
        private final List<MessageRow> batch = new ArrayList<>();

        Contents(AccountId account, boolean withContent, long entries, Listener out) {
            this.account = account;
            this.withContent = withContent;
            this.entries = entries;
            this.out = out;
            reader = new BlobReader(store.blobs(), account);
        }

        void verify(AccountState state) {
            for (MailboxState mailbox : state.mailboxes()) {
                for (Segment segment : mailbox.messages().segments()) {
                    for (int row = 0; row < segment.count(); row++) {
                        add(segment.row(row));
                    }
                }
            }
            verifyBatch();
        }

        private void add(MessageRow row) {
            if (!seen.contains(row.email().value())) {
                seen.addLong(row.email().value());
                batch.add(row);
            }
            if (batch.size() == MailboxLimits.METAS_PER_READ) {
                verifyBatch();
            }
        }

        private void verifyBatch() {
            List<EmailId> emails = batch.stream().map(MessageRow::email).toList();
            for (int first = 0; first < emails.size(); ) {
                MetaPage page = store.messages().get(account, emails.subList(first, emails.size()));
                for (MessageRow row : batch.subList(first, first + page.covered())) {
                    verify(row, page);
                }
                first += page.covered();
            }
            batch.clear();
            out.progress(entries, seen.getLongCardinality());
        }

        private void verify(MessageRow row, MetaPage page) {
            StoredMeta stored = page.found().get(row.email());
            if (stored == null) {
                differ(row, page.damaged().contains(row.email()) ? "damaged" : "missing");
                return;
            }
            try {
                MessageMeta meta = stored.decode();
                if (!meta.size().equals(row.size())) {
                    differ(row, "size differs from the log");
                }
                if (withContent && !sha256(row.email(), meta).equals(meta.sha256())) {
                    differ(row, "octets do not match their SHA-256");
                }
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_MESSAGE);
                differ(row, String.valueOf(failure.getMessage()));
            }
        }

        private String sha256(EmailId email, MessageMeta meta) {
            MessageDigest digest = Sha256.create();
            reader.read(
                    email,
                    Blob.of(meta),
                    new Span(0, meta.size().octets()),
                    (piece, _) -> digest.update(piece.asReadOnlyBuffer()));
            return HexFormat.of().formatHex(digest.digest());
        }

        private void differ(MessageRow row, String what) {
            damages.report(account, row.email());
            out.difference("message " + row.email().value() + ": " + what);
        }
    }
}
