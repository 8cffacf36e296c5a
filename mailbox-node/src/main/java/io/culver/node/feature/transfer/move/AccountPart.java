package io.culver.node.feature.transfer.move;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.frame.record.AccountRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A part of an account that is moved. Octets are as they are stored, with their checksums. */
public sealed interface AccountPart {
    /**
     * The first part.
     *
     * @param mark the number of the release whose formats the account may have
     */
    record Beginning(
            AccountId account, Set<LoginName> names, boolean isUnderHold, int mark, Terms terms)
            implements AccountPart {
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
     * @param isByOperator false if an administrator brings it
     * @param repeatsRevocations see {@link DeletedCopy}, which also uses the last two
     */
    record Terms(
            boolean mayBeOutdated,
            boolean keepsRights,
            ModSeq replaces,
            boolean isByOperator,
            boolean repeatsRevocations,
            boolean takesCredentials,
            boolean revivesErased) {
        static final Terms NONE = new Terms(false, false, ModSeq.ZERO, false, false, false, false);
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
     * One of the account's rows of the registry.
     *
     * @param content what it has, in words
     */
    record Row(Registry.Row row, String content) implements AccountPart {}

    /** Something that the account had, and that cannot go with it, in words. */
    record Dropped(String content) implements AccountPart {
        /**
         * For each message whose meta cannot be read, or that a mailbox has and the store lacks.
         */
        public static final Dropped DAMAGED_MESSAGE = new Dropped("a damaged message");

        static Dropped membershipIn(GroupName group) {
            return new Dropped("the membership in the group " + group.value());
        }
    }

    /**
     * The last part.
     *
     * @param head last entry of the log
     * @param hash of that entry; absent if there is none
     * @param record its pages of UIDLs are not encoded, as they have come before
     * @param holds its legal holds, as {@link CarriedHolds} encodes them
     */
    record End(
            AccountRecord record,
            ModSeq head,
            Optional<EntryHash> hash,
            Optional<Checkpoint> checkpoint,
            Optional<Octets> holds)
            implements AccountPart {
        public DirectoryEntry entry() {
            return record.entry();
        }
    }
}
