package io.culver.node.feature.transfer.grpc;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.UidlFormat;
import io.culver.model.Uidls;
import io.culver.node.feature.transfer.follow.FollowRun;
import io.culver.node.feature.transfer.follow.SourceAccount;
import io.culver.proto.AclCodec;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.UidlsCodec;
import io.culver.proto.mailbox.v1.FollowRequest;
import io.culver.proto.mailbox.v1.FollowResponse;
import io.culver.proto.model.v1.ModelProto;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Converts the steps of a run that makes an account equal to its source. */
final class FollowingCodec {
    private FollowingCodec() {}

    /**
     * @param identifiers finds whom a name concerns; absent for the owner
     */
    static SourceAccount decode(
            FollowRequest.Beginning beginning,
            Function<LoginName, Optional<AclIdentifier>> identifiers) {
        Map<LoginName, Optional<AclIdentifier>> found = new HashMap<>();
        return new SourceAccount(
                beginning.getFoldersList().stream()
                        .map(it -> decode(it, name -> found.computeIfAbsent(name, identifiers)))
                        .toList(),
                beginning.getSubscriptionsList().stream().map(NameCodec::mailboxName).toList(),
                QuotaCodec.decode(beginning.getQuotaList()),
                AnnotationCodec.decodeChanges(beginning.getAnnotationsList()),
                beginning.getHasScripts());
    }

    private static SourceAccount.Folder decode(
            FollowRequest.Folder folder, Function<LoginName, Optional<AclIdentifier>> identifiers) {
        AccessControlList acl = AccessControlList.NONE;
        for (FollowRequest.Rights it : folder.getRightsList()) {
            boolean isNegative = it.getIdentifier().startsWith(AclEntry.NEGATIVE);
            Optional<AclIdentifier> who =
                    identifiers.apply(
                            NameCodec.loginName(it.getIdentifier().substring(isNegative ? 1 : 0)));
            if (who.isPresent()) {
                acl =
                        acl.with(
                                new AclEntry(
                                        who.get(), isNegative, AclCodec.rights(it.getRights())));
            }
        }
        return new SourceAccount.Folder(
                NameCodec.mailboxName(folder.getName()),
                NumberCodec.uidValidity(folder.getUidValidity()),
                Optional.of(folder.getUidNext()).filter(it -> it != 0).map(NumberCodec::uid),
                NumberCodec.modSeq(folder.getHighestModSeq()),
                NumberCodec.size(folder.getMessages()).octets(),
                MailboxCodec.decode(folder.getUse()),
                acl);
    }

    static SourceAccount.Listed decode(FollowRequest.Listed it) {
        return new SourceAccount.Listed(
                NumberCodec.uid(it.getUid()),
                it.getSize(),
                it.hasInternalDate()
                        ? Optional.of(InternalDateCodec.decode(it.getInternalDate()))
                        : Optional.empty(),
                FlagCodec.decode(it.getFlags()),
                NumberCodec.modSeq(it.getModSeq()),
                it.hasSaveDate()
                        ? Optional.of(InternalDateCodec.decode(it.getSaveDate()).instant())
                        : Optional.empty());
    }

    /** Front ends rely on what is stored, so it is checked here. */
    static Uidls decode(ModelProto.Uidls message) {
        Uidls uidls = UidlsCodec.decode(message);
        try {
            var _ = UidlFormat.parse(uidls.format());
        } catch (IllegalArgumentException wrong) {
            throw new MailException(
                    MailError.INVALID, "The format of UIDLs: " + wrong.getMessage());
        }
        if (!uidls.kept().values().stream().allMatch(Uidls::isValid)) {
            throw new MailException(MailError.INVALID, "A UIDL is malformed");
        }
        return uidls;
    }

    static FollowResponse.Result encode(FollowRun.Result result) {
        return FollowResponse.Result.newBuilder()
                .setAdded(result.added())
                .setOctets(result.octets())
                .setKnown(result.known())
                .setChanged(result.changed())
                .setRemoved(result.removed())
                .addAllProblems(result.problems())
                .addAllOpened(result.opened().map(FollowingCodec::encode).orElse(List.of()))
                .build();
    }

    static List<FollowResponse.Opened> encode(AccountState opened) {
        return opened.mailboxes().stream()
                .sorted(Comparator.comparing(MailboxState::name))
                .map(it ->
                        FollowResponse.Opened.newBuilder()
                                .setName(it.name().value())
                                .setStatus(MailboxCodec.encode(it.status(it.uidNext())))
                                .build())
                .toList();
    }
}
