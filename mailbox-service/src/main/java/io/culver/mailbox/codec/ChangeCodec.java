package io.culver.mailbox.codec;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.mailbox.domain.NewMessage;
import io.culver.model.Cause;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ThreadId;
import io.culver.model.UidSet;
import io.culver.proto.AclCodec;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.LifeCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.model.v1.ModelProto;
import io.culver.proto.storage.v1.EntryProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Encodes the change of a log entry. */
final class ChangeCodec {
    private ChangeCodec() {}

    static void encode(Change change, EntryProto.Entry.Builder entry) {
        switch (change) {
            case Change.MailboxesCreated it ->
                    entry.getMailboxesCreatedBuilder().addAllCreated(encode(it.created()));
            case Change.MailboxDeleted it ->
                    entry.getMailboxDeletedBuilder()
                            .setMailboxId(it.mailbox().value())
                            .setName(it.name().map(MailboxName::value).orElse(""));
            case Change.MailboxesRenamed it ->
                    entry.getMailboxesRenamedBuilder()
                            .setFrom(it.from().value())
                            .setTo(it.to().value())
                            .addAllCreated(encode(it.created()));
            case Change.InboxEmptied it ->
                    entry.getInboxEmptiedBuilder()
                            .setInboxId(it.inbox().value())
                            .setUids(UidSetCodec.encode(it.uids()))
                            .addAllCreated(encode(it.created()));
            case Change.Subscribed it -> entry.getSubscribedBuilder().setName(it.name().value());
            case Change.Unsubscribed it ->
                    entry.getUnsubscribedBuilder().setName(it.name().value());
            case Change.MessagesAppended it -> entry.setMessagesAppended(encode(it));
            case Change.MessageReplaced it ->
                    entry.getMessageReplacedBuilder()
                            .setMailboxId(it.mailbox().value())
                            .setUid(NumberCodec.encode(it.uid()))
                            .setBy(encode(it.replacement()));
            case Change.FlagsChanged it ->
                    entry.getFlagsChangedBuilder()
                            .setMailboxId(it.mailbox().value())
                            .setUids(UidSetCodec.encode(it.changed()))
                            .setChange(FlagCodec.encode(it.change()))
                            .setRefused(UidSetCodec.encode(it.refused()));
            case Change.MessagesExpunged it -> entry.setMessagesExpunged(encode(it));
            case Change.MessagesCopied it -> entry.setMessagesCopied(encode(it));
            case Change.MessagesMoved it -> entry.setMessagesMoved(encode(it.asCopied()));
            case Change.UidValidityRenewed it -> entry.setUidValidityRenewed(encode(it));
            case Change.LifeBegun it ->
                    entry.getLifeBegunBuilder()
                            .setLife(LifeCodec.encode(it.life()))
                            .setNextMailboxId(it.nextMailbox().value())
                            .setRenewed(encode(it.renewed()))
                            .setSkippedUids(it.skippedUids());
            case Change.QuotaChanged it ->
                    entry.getQuotaChangedBuilder().addAllSettings(QuotaCodec.encode(it.settings()));
            case Change.MetadataChanged it -> entry.setMetadataChanged(encode(it));
            case Change.AclChanged it ->
                    entry.getAclChangedBuilder()
                            .setMailboxId(it.mailbox().value())
                            .setEntry(AclCodec.encode(it.entry()));
            case Change.EmailIdsReserved it ->
                    entry.getEmailIdsReservedBuilder()
                            .setFirst(it.first().value())
                            .setCount(it.count());
        }
    }

    private static EntryProto.UidValidityRenewed encode(Change.UidValidityRenewed change) {
        return EntryProto.UidValidityRenewed.newBuilder()
                .setUidValidity(NumberCodec.encode(change.uidValidity()))
                .addAllMailboxIds(
                        change.mailboxes().stream().map(MailboxId::value).sorted().toList())
                .build();
    }

    private static EntryProto.MetadataChanged encode(Change.MetadataChanged change) {
        var message =
                EntryProto.MetadataChanged.newBuilder()
                        .setMailboxId(change.mailbox().map(MailboxId::value).orElse(0L))
                        .addAllAnnotations(
                                AnnotationCodec.encodeChanges(new TreeMap<>(change.values())));
        change.use()
                .ifPresent(it ->
                        message.setUse(MailboxCodec.encode(it.use()))
                                .setFormerMailboxId(it.former().map(MailboxId::value).orElse(0L)));
        return message.build();
    }

    private static List<EntryProto.NewMailbox> encode(List<NewMailbox> created) {
        return created.stream()
                .map(it ->
                        EntryProto.NewMailbox.newBuilder()
                                .setId(it.id().value())
                                .setName(it.name().value())
                                .setUidValidity(NumberCodec.encode(it.uidValidity()))
                                .setUse(MailboxCodec.encode(it.use()))
                                .setOwnSeen(it.hasOwnSeen())
                                .build())
                .toList();
    }

    private static EntryProto.MessagesExpunged encode(Change.MessagesExpunged change) {
        return EntryProto.MessagesExpunged.newBuilder()
                .setExpired(change.isExpiry())
                .setForwarded(change.isOfForward())
                .setMailboxId(change.mailbox().value())
                .setUids(UidSetCodec.encode(change.uids()))
                .build();
    }

    private static EntryProto.MessagesAppended encode(Change.MessagesAppended change) {
        var message =
                EntryProto.MessagesAppended.newBuilder()
                        .setForwarded(change.isOfForward())
                        .setMailboxId(change.mailbox().value())
                        .setUidValidity(NumberCodec.encode(change.uidValidity()))
                        .setFirstUid(NumberCodec.encode(change.first()));
        for (NewMessage it : change.messages()) {
            var one =
                    message.addMessagesBuilder()
                            .setEmailId(it.email().value())
                            .setOctets(it.size().octets())
                            .setFlags(FlagCodec.encode(it.flags()))
                            .setInternalDate(InternalDateCodec.encode(it.internalDate()))
                            .setThreadId(it.thread().value());
            it.sentDate().ifPresent(date -> one.setSentDay(Math.toIntExact(date.toEpochDay())));
        }
        return message.build();
    }

    private static EntryProto.MessagesTransferred encode(Change.MessagesCopied change) {
        return EntryProto.MessagesTransferred.newBuilder()
                .setSourceId(change.source().value())
                .setSourceUids(UidSetCodec.encode(change.sourceUids()))
                .setTargetId(change.target().value())
                .setUidValidity(NumberCodec.encode(change.uidValidity()))
                .setFirstUid(NumberCodec.encode(change.first()))
                .setMissingRights(change.missing().toString())
                .build();
    }

    static Change decode(EntryProto.Entry entry) {
        return switch (entry.getChangeCase()) {
            case MAILBOXES_CREATED ->
                    new Change.MailboxesCreated(
                            notEmpty(decode(entry.getMailboxesCreated().getCreatedList())));
            case MAILBOX_DELETED -> decode(entry.getMailboxDeleted());
            case MAILBOXES_RENAMED -> decode(entry.getMailboxesRenamed());
            case INBOX_EMPTIED -> decode(entry.getInboxEmptied());
            case SUBSCRIBED ->
                    new Change.Subscribed(NameCodec.mailboxName(entry.getSubscribed().getName()));
            case UNSUBSCRIBED ->
                    new Change.Unsubscribed(
                            NameCodec.mailboxName(entry.getUnsubscribed().getName()));
            case MESSAGES_APPENDED -> decode(entry.getMessagesAppended());
            case MESSAGE_REPLACED -> decode(entry.getMessageReplaced());
            case FLAGS_CHANGED -> decode(entry.getFlagsChanged());
            case MESSAGES_EXPUNGED -> decode(entry.getMessagesExpunged());
            case MESSAGES_COPIED -> copied(entry.getMessagesCopied());
            case MESSAGES_MOVED -> {
                Change.MessagesCopied it = copied(entry.getMessagesMoved());
                yield new Change.MessagesMoved(
                        it.source(),
                        it.sourceUids(),
                        it.target(),
                        it.uidValidity(),
                        it.first(),
                        it.missing());
            }
            case EMAIL_IDS_RESERVED ->
                    new Change.EmailIdsReserved(
                            NumberCodec.emailId(entry.getEmailIdsReserved().getFirst()),
                            entry.getEmailIdsReserved().getCount());
            case UID_VALIDITY_RENEWED -> decode(entry.getUidValidityRenewed());
            case LIFE_BEGUN -> decode(entry.getLifeBegun());
            case QUOTA_CHANGED ->
                    new Change.QuotaChanged(
                            QuotaCodec.decode(entry.getQuotaChanged().getSettingsList()));
            case METADATA_CHANGED -> decode(entry.getMetadataChanged());
            case ACL_CHANGED ->
                    new Change.AclChanged(
                            NumberCodec.mailboxId(entry.getAclChanged().getMailboxId()),
                            AclCodec.decode(entry.getAclChanged().getEntry()));
            case CHANGE_NOT_SET -> throw Cause.NEWER_FORMAT.refusal();
        };
    }

    private static Change.UidValidityRenewed decode(EntryProto.UidValidityRenewed message) {
        return new Change.UidValidityRenewed(
                NumberCodec.uidValidity(message.getUidValidity()),
                message.getMailboxIdsList().stream()
                        .map(NumberCodec::mailboxId)
                        .collect(Collectors.toSet()));
    }

    private static Change decode(EntryProto.LifeBegun message) {
        return new Change.LifeBegun(
                LifeCodec.decode(message.getLife()),
                NumberCodec.mailboxId(message.getNextMailboxId()),
                decode(message.getRenewed()),
                message.getSkippedUids());
    }

    private static Change decode(EntryProto.MetadataChanged message) {
        return new Change.MetadataChanged(
                mailboxIfAny(message.getMailboxId()),
                AnnotationCodec.decodeChanges(message.getAnnotationsList()),
                message.hasUse()
                        ? Optional.of(
                                new Change.NewUse(
                                        MailboxCodec.decode(message.getUse()),
                                        mailboxIfAny(message.getFormerMailboxId())))
                        : Optional.empty());
    }

    private static Optional<MailboxId> mailboxIfAny(long id) {
        return id == 0 ? Optional.empty() : Optional.of(NumberCodec.mailboxId(id));
    }

    private static List<NewMailbox> decode(List<EntryProto.NewMailbox> created) {
        return created.stream()
                .map(it ->
                        new NewMailbox(
                                NumberCodec.mailboxId(it.getId()),
                                NameCodec.mailboxName(it.getName()),
                                NumberCodec.uidValidity(it.getUidValidity()),
                                MailboxCodec.decode(it.getUse()),
                                it.getOwnSeen()))
                .toList();
    }

    private static Change decode(EntryProto.MailboxDeleted message) {
        return new Change.MailboxDeleted(
                NumberCodec.mailboxId(message.getMailboxId()),
                message.getName().isEmpty()
                        ? Optional.empty()
                        : Optional.of(NameCodec.mailboxName(message.getName())));
    }

    private static Change decode(EntryProto.MailboxesRenamed message) {
        return new Change.MailboxesRenamed(
                NameCodec.mailboxName(message.getFrom()),
                NameCodec.mailboxName(message.getTo()),
                decode(message.getCreatedList()));
    }

    private static Change decode(EntryProto.InboxEmptied message) {
        return new Change.InboxEmptied(
                NumberCodec.mailboxId(message.getInboxId()),
                UidSetCodec.decode(message.getUids()),
                notEmpty(decode(message.getCreatedList())));
    }

    private static Change decode(EntryProto.MessageReplaced message) {
        return new Change.MessageReplaced(
                NumberCodec.mailboxId(message.getMailboxId()),
                NumberCodec.uid(message.getUid()),
                decode(message.getBy()));
    }

    private static Change.MessagesAppended decode(EntryProto.MessagesAppended message) {
        return new Change.MessagesAppended(
                NumberCodec.mailboxId(message.getMailboxId()),
                NumberCodec.uidValidity(message.getUidValidity()),
                NumberCodec.uid(message.getFirstUid()),
                notEmpty(message.getMessagesList().stream().map(ChangeCodec::decode).toList()),
                message.getForwarded());
    }

    private static NewMessage decode(EntryProto.MessagesAppended.NewMessage message) {
        return new NewMessage(
                NumberCodec.emailId(message.getEmailId()),
                NumberCodec.size(message.getOctets()),
                FlagCodec.decode(message.getFlags()),
                InternalDateCodec.decode(message.getInternalDate()),
                message.hasSentDay()
                        ? Optional.of(LocalDate.ofEpochDay(message.getSentDay()))
                        : Optional.empty(),
                new ThreadId(message.getThreadId()));
    }

    private static Change decode(EntryProto.FlagsChanged message) {
        return new Change.FlagsChanged(
                NumberCodec.mailboxId(message.getMailboxId()),
                notEmpty(message.getUids()),
                FlagCodec.decode(message.getChange()),
                UidSetCodec.decode(message.getRefused()));
    }

    private static Change decode(EntryProto.MessagesExpunged message) {
        return new Change.MessagesExpunged(
                NumberCodec.mailboxId(message.getMailboxId()),
                notEmpty(message.getUids()),
                message.getExpired(),
                message.getForwarded());
    }

    private static Change.MessagesCopied copied(EntryProto.MessagesTransferred message) {
        return new Change.MessagesCopied(
                NumberCodec.mailboxId(message.getSourceId()),
                notEmpty(message.getSourceUids()),
                NumberCodec.mailboxId(message.getTargetId()),
                NumberCodec.uidValidity(message.getUidValidity()),
                NumberCodec.uid(message.getFirstUid()),
                AclCodec.rights(message.getMissingRights()));
    }

    /** Entries that change nothing are never written. */
    private static UidSet notEmpty(ModelProto.UidSet message) {
        UidSet uids = UidSetCodec.decode(message);
        if (uids.isEmpty()) {
            throw ChecksummedFrame.corruption("A log entry changes nothing");
        }
        return uids;
    }

    private static <T> List<T> notEmpty(List<T> list) {
        if (list.isEmpty()) {
            throw ChecksummedFrame.corruption("A log entry changes nothing");
        }
        return list;
    }
}
