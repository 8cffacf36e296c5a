package io.culver.node.feature.transfer.follow;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.SharingLimits;
import io.culver.model.AccessControlList;
import io.culver.model.AnnotationName;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An account at another server, without its messages.
 *
 * @param quota resources that are not named keep their settings
 * @param annotations of the account itself; those without a value are removed
 * @param hasScripts whether the annotations have all Sieve scripts
 */
public record SourceAccount(
        List<Folder> folders,
        List<MailboxName> subscriptions,
        Map<QuotaResource, QuotaSetting> quota,
        Map<AnnotationName, Optional<Octets>> annotations,
        boolean hasScripts) {
    /** Leaves room for all later changes. RFC 7162 §7 */
    private static final long MOD_SEQ_MAX = 1L << 62;

    /** Fails with {@code INVALID} or {@code LIMIT} if no account can be like that. */
    public SourceAccount {
        folders = List.copyOf(folders);
        subscriptions = List.copyOf(subscriptions);
        quota = Map.copyOf(quota);
        annotations = Map.copyOf(annotations);
        List<SpecialUse> uses = folders.stream().flatMap(it -> it.use().stream()).toList();
        require(Set.copyOf(uses).size() == uses.size(), "Two folders have the same special use");
        require(
                folders.stream().map(Folder::name).distinct().count() == folders.size(),
                "Two folders have the same name");
        require(
                folders.stream().allMatch(it -> it.highest().value() <= MOD_SEQ_MAX),
                "A mod-sequence is too high");
        if (subscriptions.size() > MailboxLimits.SUBSCRIPTIONS) {
            throw MailboxLimit.SUBSCRIPTIONS.refusal();
        }
        if (folders.stream().anyMatch(it -> it.acl().entries().size() > SharingLimits.ACL_ENTRIES)
                || folders.stream().mapToLong(it -> it.acl().entries().size()).sum()
                        > SharingLimits.ALL_ACL_ENTRIES) {
            throw MailboxLimit.ACL_ENTRIES.refusal();
        }
    }

    private static void require(boolean fact, String otherwise) {
        if (!fact) {
            throw new MailException(MailError.INVALID, otherwise);
        }
    }

    /**
     * A folder, with the status that it had before it was listed.
     *
     * @param next absent if the server does not report it
     * @param highest zero if the server has no mod-sequences
     */
    public record Folder(
            MailboxName name,
            UidValidity validity,
            Optional<Uid> next,
            ModSeq highest,
            long messages,
            Optional<SpecialUse> use,
            AccessControlList acl) {
        /** Whether the status proves that the mailbox has all messages and flags of this folder. */
        boolean isEqualTo(MailboxState mailbox) {
            return validity.equals(mailbox.uidValidity())
                    && next.equals(Optional.of(mailbox.uidNext()))
                    && messages == mailbox.messages().count()
                    && (highest.equals(mailbox.highestModSeq())
                            || (messages == 0 && highest.equals(ModSeq.ZERO)))
                    && mailbox.annotations().isEmpty();
        }
    }

    /**
     * A message without its content.
     *
     * @param size as the server reports it; some only estimate it
     * @param modSeq zero if the server has none
     */
    public record Listed(
            Uid uid,
            long size,
            Optional<InternalDate> date,
            Flags flags,
            ModSeq modSeq,
            Optional<Instant> saved) {}
}
