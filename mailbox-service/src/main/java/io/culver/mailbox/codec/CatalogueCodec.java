package io.culver.mailbox.codec;

import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Keywords;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.OwnSeen;
import io.culver.model.Flag;
import io.culver.model.Octets;
import io.culver.proto.AclCodec;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Encodes catalogues: the mailboxes of an account, without their messages. */
public final class CatalogueCodec {
    private CatalogueCodec() {}

    /** Encodes a catalogue to be stored under this id. */
    public static Octets encode(List<StoredMailbox> mailboxes, ObjectId id) {
        var catalogue = CheckpointProto.Catalogue.newBuilder();
        mailboxes.forEach(it -> catalogue.addMailboxes(encode(it)));
        boolean isExtended =
                mailboxes.stream()
                        .map(StoredMailbox::mailbox)
                        .anyMatch(it -> !it.annotations().isEmpty() || !it.acl().isEmpty());
        return isExtended
                ? ChecksummedFrame.sealExtended(catalogue.build(), id.bits())
                : ChecksummedFrame.seal(catalogue.build(), id.bits());
    }

    static CheckpointProto.Catalogue.Mailbox encode(StoredMailbox stored) {
        MailboxState mailbox = stored.mailbox();
        var message =
                CheckpointProto.Catalogue.Mailbox.newBuilder()
                        .setId(mailbox.id().value())
                        .setName(mailbox.name().value())
                        .setUidValidity(NumberCodec.encode(mailbox.uidValidity()))
                        .setUidNext(NumberCodec.encode(mailbox.uidNext()))
                        .setHighestModSeq(mailbox.highestModSeq().value())
                        .setUse(MailboxCodec.encode(mailbox.use()))
                        .addAllAnnotations(AnnotationCodec.encode(mailbox.annotations().values()))
                        .addAllAcl(AclCodec.encode(mailbox.acl()));
        mailbox.ownSeen().ifPresent(it -> message.setOwnSeen(encode(it)));
        mailbox.keywords().toList().forEach(it -> message.addKeywords(it.name()));
        stored.places().forEach(it -> message.addBundles(it.bundle()).addPositions(it.position()));
        return message.build();
    }

    private static CheckpointProto.OwnSeen encode(OwnSeen seen) {
        var message =
                CheckpointProto.OwnSeen.newBuilder().setUsual(UidSetCodec.encode(seen.usual()));
        seen.differences()
                .forEach((user, uids) ->
                        message.addUsersBuilder()
                                .setUserId(IdCodec.encode(user))
                                .setDifferences(UidSetCodec.encode(uids)));
        return message.build();
    }

    private static OwnSeen decode(CheckpointProto.OwnSeen message) {
        return OwnSeen.of(
                UidSetCodec.decode(message.getUsual()),
                message.getUsersList().stream()
                        .collect(
                                Collectors.toMap(
                                        it -> IdCodec.accountId(it.getUserId()),
                                        it -> UidSetCodec.decode(it.getDifferences()))));
    }

    /** Decodes a catalogue. Can fail with {@code CORRUPTION}. */
    public static List<StoredMailbox> decode(Octets octets, ObjectId id) {
        return ChecksummedFrame.open(
                octets,
                CheckpointProto.Catalogue.parser(),
                it -> it.getMailboxesList().stream().map(CatalogueCodec::decode).toList(),
                id.bits());
    }

    static StoredMailbox decode(CheckpointProto.Catalogue.Mailbox message) {
        MailboxState mailbox =
                new MailboxState(
                        NumberCodec.mailboxId(message.getId()),
                        NameCodec.mailboxName(message.getName()),
                        NumberCodec.uidValidity(message.getUidValidity()),
                        NumberCodec.uid(message.getUidNext()),
                        NumberCodec.modSeq(message.getHighestModSeq()),
                        Keywords.of(message.getKeywordsList().stream().map(Flag::of).toList()),
                        MailboxCodec.decode(message.getUse()),
                        Annotations.of(AnnotationCodec.decode(message.getAnnotationsList())),
                        AclCodec.decode(message.getAclList()),
                        message.hasOwnSeen()
                                ? Optional.of(decode(message.getOwnSeen()))
                                : Optional.empty(),
                        Messages.NONE);
        List<StoredMailbox.Place> places = new ArrayList<>();
        for (int i = 0; i < message.getBundlesCount(); i++) {
            places.add(new StoredMailbox.Place(message.getBundles(i), message.getPositions(i)));
        }
        return new StoredMailbox(mailbox, places);
    }
}
