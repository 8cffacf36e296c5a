package io.culver.mailbox.domain;

import io.culver.mailbox.limits.ExpiryLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AclIdentifier;
import io.culver.model.AnnotationName;
import io.culver.model.FlagChange;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.RightsChange;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import io.culver.model.sieve.SeenIds;
import io.culver.model.sieve.UserScripts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A request that changes an account. Each names the errors with which it may be refused. */
public sealed interface Request {
    /**
     * Creates a mailbox and its missing parents. Can fail with {@code ALREADY_EXISTS}; {@code
     * USE_REFUSED} if another mailbox has the special use; {@code LIMIT}; {@code OVER_QUOTA}. RFC
     * 9051 §6.3.4, RFC 6154 §3
     *
     * @param takesVacantUse whether a well-known name gets its use if no mailbox has that
     */
    record CreateMailbox(MailboxName name, Optional<SpecialUse> use, boolean takesVacantUse)
            implements Request {
        public CreateMailbox(MailboxName name, Optional<SpecialUse> use) {
            this(name, use, false);
        }
    }

    /**
     * Deletes a mailbox. Can fail with {@code NO_SUCH_MAILBOX}; {@code HAS_CHILDREN}; {@code
     * CANNOT} for INBOX. RFC 9051 §6.3.5
     */
    record DeleteMailbox(MailboxName name) implements Request {}

    /**
     * Renames a mailbox and all below it. Renaming INBOX moves its messages to a new mailbox; INBOX
     * stays. Can fail with {@code NO_SUCH_MAILBOX}; {@code ALREADY_EXISTS}; {@code CANNOT} if the
     * new name is below the old one; {@code LIMIT}; {@code OVER_QUOTA} for mailboxes that it
     * creates. RFC 9051 §6.3.6
     */
    record RenameMailbox(MailboxName from, MailboxName to) implements Request {}

    /** Subscribes to a name, whether or not the mailbox exists. Can fail with {@code LIMIT}. */
    record Subscribe(MailboxName name) implements Request {}

    /** Removes a subscription; succeeds if there is none. */
    record Unsubscribe(MailboxName name) implements Request {}

    /**
     * Appends messages to a mailbox in this order, all or none. Can fail with {@code
     * NO_SUCH_TARGET}; {@code LIMIT}; {@code OVER_QUOTA}; {@code INVALID} if an email id was not
     * reserved. RFC 9051 §6.3.12
     *
     * @param contentsDigest digest of the messages' octets, to recognize a retry; 0 if the request
     *     is never retried
     */
    record AppendMessages(
            MailboxName mailbox, List<NewMessage> messages, long contentsDigest, Kind kind)
            implements Request {
        /** How the quota applies. */
        public enum Kind {
            ORDINARY,
            /** The account may grow to twice its quota. */
            BEYOND_QUOTA,
            /** No quota applies, as the same plan has {@link RemoveForwarded}. */
            FORWARDED
        }

        public AppendMessages {
            messages = List.copyOf(messages);
        }

        public AppendMessages(MailboxName mailbox, List<NewMessage> messages, long contentsDigest) {
            this(mailbox, messages, contentsDigest, Kind.ORDINARY);
        }

        public AppendMessages(MailboxName mailbox, List<NewMessage> messages) {
            this(mailbox, messages, 0);
        }
    }

    /**
     * Appends a message and expunges another one, atomically. Can fail with {@code NO_SUCH_TARGET};
     * {@code NO_SUCH_MAILBOX}; {@code NO_SUCH_MESSAGE}; else as {@link AppendMessages}. RFC 8508
     * §3.4
     */
    record ReplaceMessage(
            MailboxId mailbox,
            Uid uid,
            MailboxName target,
            NewMessage replacement,
            long contentsDigest)
            implements Request {}

    /**
     * Changes flags. Messages whose flags stay the same keep their mod-sequence. Can fail with
     * {@code NO_SUCH_MAILBOX}; {@code LIMIT} for keywords. RFC 9051 §6.4.6
     *
     * @param unchangedSince excludes messages that changed after this mod-sequence. RFC 7162 §3.1.3
     */
    record StoreFlags(
            MailboxId mailbox, UidSet uids, FlagChange change, Optional<ModSeq> unchangedSince)
            implements Request {
        public StoreFlags(MailboxId mailbox, UidSet uids, FlagChange change) {
            this(mailbox, uids, change, Optional.empty());
        }
    }

    /**
     * Changes what a user had seen in restored mail, whatever rights they have. Can fail with
     * {@code NO_SUCH_MAILBOX}; {@code LIMIT}.
     */
    record RestoreSeen(MailboxId mailbox, UidSet uids, boolean isSeen) implements Request {}

    /**
     * Appends messages from the past, except those that were restored meanwhile: whose content a
     * message has that changed after {@code planned}. Answers {@link Answer.Done} if none is left.
     * Fails as {@link AppendMessages}.
     */
    record RestoreMessages(
            MailboxName mailbox, List<NewMessage> messages, ModSeq planned, Scope scope)
            implements Request {
        /** Where a restored message counts. */
        public enum Scope {
            MAILBOX,
            /** In the mailbox, also under another email id. See {@link NewMessage.Likeness} */
            LIKE_IN_MAILBOX,
            ACCOUNT
        }

        public RestoreMessages {
            messages = List.copyOf(messages);
        }

        public RestoreMessages with(List<NewMessage> others) {
            return new RestoreMessages(mailbox, others, planned, scope);
        }
    }

    /**
     * Expunges those of the messages that are {@link SpareCopies}. Can fail with {@code
     * NO_SUCH_MAILBOX}.
     */
    record RemoveCopies(MailboxId mailbox, UidSet uids) implements Request {}

    /** Expunges the messages that this plan has just appended. See {@link Change#isOfForward} */
    record RemoveForwarded(MailboxId mailbox, UidSet uids) implements Request {}

    /** Expunges those of the messages that have \Deleted. Can fail with {@code NO_SUCH_MAILBOX}. */
    record Expunge(MailboxId mailbox, UidSet uids) implements Request {}

    /**
     * Expunges messages whatever flags they have. Can fail with {@code NO_SUCH_MAILBOX}; {@code
     * CANNOT} if the mailbox has another UIDVALIDITY, as the UIDs may then be of other messages.
     */
    record RemoveMessages(MailboxId mailbox, UidValidity validity, UidSet uids)
            implements Request {}

    /**
     * Expunges up to {@link ExpiryLimits#MESSAGES_AT_ONCE} messages that were saved before a time,
     * whatever flags they have. Does nothing unless the mailbox is still of this {@linkplain
     * DiscardedMail#declaredKindOf kind}.
     */
    record ExpireMessages(MailboxId mailbox, SpecialUse kind, Instant savedBefore)
            implements Request {}

    /**
     * Copies the existing ones of these messages, all or none. Can fail with {@code
     * NO_SUCH_MAILBOX}; {@code NO_SUCH_TARGET}; {@code LIMIT}; {@code OVER_QUOTA}. RFC 9051 §6.4.7
     */
    record CopyMessages(MailboxId mailbox, UidSet uids, MailboxName target) implements Request {}

    /**
     * As {@link CopyMessages}, and expunges them from the source atomically. Never exceeds the
     * quota, as usage stays the same. RFC 9051 §6.4.8
     */
    record MoveMessages(MailboxId mailbox, UidSet uids, MailboxName target) implements Request {}

    /**
     * Gives all mailboxes a new UIDVALIDITY, so that clients discard what they know of them. Can
     * fail with {@code LIMIT}. RFC 9051 §2.3.1.1
     */
    record RenewUidValidity() implements Request {}

    /** Reserves email ids, so that contents can be stored before the entry that refers to them. */
    record ReserveEmailIds(int count) implements Request {
        public ReserveEmailIds {
            if (count < 1 || count > MailboxLimits.RESERVED_EMAIL_IDS) {
                throw new IllegalArgumentException(
                        "invalid number of email ids to reserve: " + count);
            }
        }
    }

    /**
     * Sets annotations of a mailbox, or of the account itself, and removes those with an absent
     * value, all or none. Setting a special use removes it from the mailbox that has it. Can fail
     * with {@code NO_SUCH_MAILBOX}; {@code PERMISSION_DENIED} for one that users cannot set; {@code
     * TOO_BIG} for a value that is too long; {@code LIMIT}; {@code USE_REFUSED} for a special use
     * of INBOX, for several uses, and for an unknown one. RFC 5464 §4.3, RFC 6154 §4
     *
     * @param ifScripts the Sieve scripts that the account must still have; else {@code UNAVAILABLE}
     */
    record SetMetadata(
            Optional<MailboxName> mailbox,
            Map<AnnotationName, Optional<Octets>> values,
            Optional<UserScripts> ifScripts)
            implements Request {
        public SetMetadata {
            values = Map.copyOf(values);
        }

        public SetMetadata(
                Optional<MailboxName> mailbox, Map<AnnotationName, Optional<Octets>> values) {
            this(mailbox, values, Optional.empty());
        }
    }

    /**
     * Changes the rights that an identifier has on a mailbox. Can fail with {@code
     * NO_SUCH_MAILBOX}; {@code LIMIT}. RFC 4314 §3.1
     */
    record SetAcl(
            MailboxName mailbox, AclIdentifier identifier, boolean isNegative, RightsChange change)
            implements Request {}

    /**
     * Remembers ids for the account's mail filter. Can fail with {@code LIMIT}. See {@link SeenIds}
     *
     * @param expiries for the key of each id, when it is forgotten
     * @param onlyIfNew whether to fail with {@code ALREADY_EXISTS} if one of them is remembered
     */
    record RememberIds(Map<String, Instant> expiries, Instant now, boolean onlyIfNew)
            implements Request {
        public RememberIds {
            expiries = Map.copyOf(expiries);
        }
    }

    /** Changes quota settings; resources that are not named keep theirs. RFC 9208 §3.2 */
    record SetQuota(Map<QuotaResource, QuotaSetting> settings) implements Request {
        public SetQuota {
            settings = Map.copyOf(settings);
        }
    }

    /**
     * Other requests, which a plan chooses when the state is known, in one commit.
     *
     * @param name tells a retry from another request
     * @param plan is called again if another commit comes first; only its last call counts
     */
    record Planned(String name, Consumer<OpenCommit> plan) implements Request {}
}
