package io.culver.node.transfer.move;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A part of an account that is moved. Octets are as they are stored, with their checksums. */
public sealed interface AccountPart {
    /** The first part. */
    record Beginning(AccountId account, Set<LoginName> names, Terms terms) implements AccountPart {
        public Beginning {
            names = Set.copyOf(names);
        }
    }

    /**
     * How the caller wants the account to arrive.
     *
     * @param mayBeOutdated whether the account may have gone on from this state
     * @param keepsRights see {@link ForeignRights}
     * @param replaces the last change of the deleted account that is removed for it; or zero
     */
    record Terms(boolean mayBeOutdated, boolean keepsRights, ModSeq replaces) {
        static final Terms NONE = new Terms(false, false, ModSeq.ZERO);
    }

    /**
     * The content of a message, or a piece of it.
     *
     * @param first number of the first of these chunks
     * @param chunks empty if the octets are lost
     */
    record Content(EmailId email, StoredMeta meta, int first, List<Octets> chunks)
            implements AccountPart {
        public Content {
            chunks = List.copyOf(chunks);
        }
    }

    /** A part of a checkpoint, or of the past. */
    record CheckpointObject(ObjectId id, Octets octets) implements AccountPart {}

    /** Adjacent entries of the log. */
    record Entries(ModSeq first, List<Octets> entries) implements AccountPart {
        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /** A page of what keeps the unique ids of POP3 from changing. */
    record UidlPage(UidlPages.Page page) implements AccountPart {}

    /**
     * The last part.
     *
     * @param head last entry of the log
     * @param hash of that entry; absent if there is none
     * @param logins the encoded login history
     * @param retention absent if the account never had a setting of its own
     */
    record End(
            DirectoryEntry entry,
            ModSeq head,
            Optional<EntryHash> hash,
            Optional<Checkpoint> checkpoint,
            List<StoredCredential> credentials,
            Optional<Octets> logins,
            Optional<Instant> lastLogin,
            Optional<RetentionSetting> retention,
            ExpirySetting expiry)
            implements AccountPart {
        public End {
            credentials = List.copyOf(credentials);
        }
    }
}
