package io.culver.node.feature.standby.codec;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.owner.AccountSnapshot;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Sha256;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.feature.transfer.grpc.AccountPartCodec;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.record.AccountRecord;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.SiteAccount;
import io.culver.proto.mailbox.v1.SiteEntryId;
import io.culver.proto.mailbox.v1.SitePosition;
import io.culver.proto.mailbox.v1.SiteRecord;
import io.culver.proto.mailbox.v1.SiteSnapshot;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts what a primary says of one account. */
public final class SiteAccountCodec {
    private SiteAccountCodec() {}

    /** The same at both sites if the standby lacks nothing. Each has its own time of deletion. */
    public static Octets digest(Primary.Standing standing, EntryHash head, AccountRecord record) {
        var all =
                SiteAccount.newBuilder()
                        .setStanding(TextForms.format(standing))
                        .setHead(encode(new EntryId(ModSeq.ZERO, head)))
                        .setRecord(encode(record).clearDeleted());
        return Octets.wrap(Sha256.create().digest(all.build().toByteArray()));
    }

    public static SiteEntryId encode(EntryId id) {
        return SiteEntryId.newBuilder()
                .setSeq(id.seq().value())
                .setHash(IdCodec.encode(id.hash().value()))
                .build();
    }

    public static SiteAccount encode(Primary.Account account) {
        var message =
                SiteAccount.newBuilder()
                        .setStanding(TextForms.format(account.standing()))
                        .setRelation(TextForms.format(account.relation()))
                        .addAllEntries(account.entries().stream().map(OctetsCodec::encode).toList())
                        .setRescued(account.isRescued())
                        .setUnderHold(account.isUnderHold());
        account.head().ifPresent(it -> message.setHead(encode(it)));
        account.record().ifPresent(it -> message.setRecord(encode(it)));
        account.unsent()
                .shared()
                .ifPresent(it -> message.setSharedPositions(OctetsCodec.encode(it)));
        account.unsent()
                .own()
                .forEach((receiver, it) ->
                        message.addPositionsBuilder()
                                .setReceiver(receiver.number())
                                .setSlices(receiver.sliceCount())
                                .setKnown(it.reached().known().value())
                                .setPart(it.reached().part())
                                .setLastBase(it.lastBase().value()));
        return message.build();
    }

    private static SiteRecord.Builder encode(AccountRecord record) {

        var message = SiteRecord.newBuilder().setAccount(AccountPartCodec.encode(record));
        record.uidls()
                .forEach(it ->
                        message.addUidlsBuilder()
                                .setPage(it.number())
                                .setOctets(OctetsCodec.encode(it.value())));
        record.deleted().ifPresent(it -> message.setDeleted(it.toEpochMilli()));
        return message;
    }

    public static SiteSnapshot encode(AccountSnapshot snapshot) {
        var message =
                SiteSnapshot.newBuilder()
                        .setSeq(snapshot.checkpoint().seq().value())
                        .setRoot(IdCodec.encode(snapshot.checkpoint().root().value()))
                        .setEntry(OctetsCodec.encode(snapshot.entry()));
        snapshot.objects()
                .forEach((id, octets) ->
                        message.addObjectsBuilder()
                                .setObjectId(IdCodec.encode(id.value()))
                                .setOctets(OctetsCodec.encode(octets)));
        return message.build();
    }

    public static EntryId decode(SiteEntryId message) {
        return new EntryId(
                NumberCodec.modSeq(message.getSeq()),
                new EntryHash(IdCodec.uuid(message.getHash())));
    }

    public static Primary.Account decode(SiteAccount message) {
        Map<LogPositions.Receiver, Unsent.Position> own = new HashMap<>();
        for (SitePosition it : message.getPositionsList()) {
            own.put(
                    new LogPositions.Receiver(it.getReceiver(), it.getSlices()),
                    new Unsent.Position(
                            new LogPosition(NumberCodec.modSeq(it.getKnown()), it.getPart()),
                            NumberCodec.modSeq(it.getLastBase())));
        }
        return new Primary.Account(
                SitePassCodec.constant(Primary.Standing.class, message.getStanding()),
                message.hasHead() ? Optional.of(decode(message.getHead())) : Optional.empty(),
                SitePassCodec.constant(ShippedLog.Relation.class, message.getRelation()),
                message.getEntriesList().stream().map(OctetsCodec::decode).toList(),
                message.hasRecord() ? Optional.of(decode(message.getRecord())) : Optional.empty(),
                new Unsent(
                        message.hasSharedPositions()
                                ? Optional.of(OctetsCodec.decode(message.getSharedPositions()))
                                : Optional.empty(),
                        own),
                message.getRescued(),
                message.getUnderHold());
    }

    private static AccountRecord decode(SiteRecord message) {
        List<UidlPages.Page> pages =
                message.getUidlsList().stream()
                        .map(it ->
                                new UidlPages.Page(
                                        it.getPage(), OctetsCodec.decode(it.getOctets())))
                        .toList();
        Optional<Instant> deleted =
                message.hasDeleted()
                        ? Optional.of(Instant.ofEpochMilli(message.getDeleted()))
                        : Optional.empty();
        return AccountPartCodec.record(message.getAccount()).withUidls(pages).deletedAt(deleted);
    }

    public static AccountSnapshot decode(SiteSnapshot message) {
        return new AccountSnapshot(
                new Checkpoint(
                        NumberCodec.modSeq(message.getSeq()),
                        new ObjectId(IdCodec.uuid(message.getRoot()))),
                OctetsCodec.decode(message.getEntry()),
                message.getObjectsList().stream()
                        .collect(
                                Collectors.toMap(
                                        it -> new ObjectId(IdCodec.uuid(it.getObjectId())),
                                        it -> OctetsCodec.decode(it.getOctets()))));
    }
}
