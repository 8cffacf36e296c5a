package io.culver.transfer.grpc;

import io.culver.model.AnnotationName;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Rights;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an account has at another server, apart from its messages.
 *
 * @param quota resources that are not named keep their settings
 * @param annotations of the account itself, without its scripts
 */
public record FollowedAccount(
        List<Folder> folders,
        List<MailboxName> subscriptions,
        Map<QuotaResource, QuotaSetting> quota,
        Map<AnnotationName, Optional<Octets>> annotations) {
    /** Says nothing about any folder. */
    public static final FollowedAccount UNKNOWN =
            new FollowedAccount(List.of(), List.of(), Map.of(), Map.of());

    /**
     * A folder with its status.
     *
     * @param next 0 if the server does not report UIDNEXT
     * @param highest 0 if the server has no mod-sequences
     * @param rights by identifier, which has a minus before it for negative ones
     */
    public record Folder(
            MailboxName name,
            UidValidity validity,
            long next,
            long highest,
            long messages,
            Optional<SpecialUse> use,
            Map<String, Rights> rights) {}

    /** A message without its content. */
    public record Listed(
            Uid uid,
            long size,
            Optional<InternalDate> date,
            Flags flags,
            long modSeq,
            Optional<InternalDate> saved) {}
}
