package io.culver.mailbox.codec;

import com.google.protobuf.ByteString;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.OpWindow;
import io.culver.model.EntryHash;
import io.culver.model.Lives;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.LifeCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes the roots of checkpoints. */
public final class RootCodec {
    private RootCodec() {}

    /** Encodes a root to be stored under this id. */
    public static Octets encode(CheckpointRoot root, ObjectId id) {
        if (!root.counters().lives().equals(Lives.FIRST)) {
            return ChecksummedFrame.sealWithLives(message(root), id.bits());
        }
        return root.annotations().isEmpty()
                ? ChecksummedFrame.seal(message(root), id.bits())
                : ChecksummedFrame.sealExtended(message(root), id.bits());
    }

    static CheckpointProto.Root message(CheckpointRoot root) {
        AccountState.Counters counters = root.counters();
        var message =
                CheckpointProto.Root.newBuilder()
                        .setSeq(counters.seq().value())
                        .setNextMailboxId(counters.nextMailbox())
                        .setNextEmailId(counters.nextEmail())
                        .setLastUidValidity((int) counters.lastUidValidity())
                        .setHistoryOctets(root.historyOctets())
                        .addAllLives(LifeCodec.encode(counters.lives()))
                        .addAllQuota(QuotaCodec.encode(root.quota()))
                        .addAllCatalogues(encode(root.catalogues()))
                        .addAllSuperseded(encode(root.superseded().all()))
                        .setNeedsCheckpoint(root.superseded().needsCheckpoint());
        for (Superseded.Group it : root.superseded().kept(Instant.EPOCH)) {
            message.addKeptBuilder()
                    .setCount(it.objects().size())
                    .setMilliseconds(it.keptUntil().toEpochMilli());
        }
        root.subscriptions().forEach(it -> message.addSubscriptions(it.value()));
        root.window().toList().forEach(it -> message.addRemembered(AnswerCodec.encode(it)));
        for (CheckpointRoot.Bundle bundle : root.bundles()) {
            message.addBundlesBuilder()
                    .setId(encode(bundle.id()))
                    .setOctets(bundle.octets())
                    .setSegments(bundle.segments())
                    .setRows(bundle.rows())
                    .setWrittenAt(bundle.writtenAt().value());
        }
        for (CheckpointRoot.Delta delta : root.deltas()) {
            message.addDeltasBuilder()
                    .addAllParts(encode(delta.parts()))
                    .setSince(delta.since().value())
                    .setRows(delta.rows())
                    .setWrittenAt(delta.writtenAt().value());
        }
        root.retained().bases().forEach(it -> message.addBases(encode(it)));
        root.retained().archives().forEach(it -> message.addArchives(encode(it)));
        message.setSweptSeq(root.retained().swept().value());
        message.setSweepingSeq(root.retained().position().end().value());
        message.setSweepingEmail(root.retained().position().email());
        message.setHiddenChanges(
                root.retained().hidden().value() - root.retained().swept().value());
        message.setSweptWithoutLoss(
                root.retained().hidden().value() - root.retained().lost().value());
        root.hash().ifPresent(it -> message.setHash(IdCodec.encode(it.value())));
        root.previous()
                .ifPresent(it ->
                        message.getPreviousBuilder()
                                .setSeq(it.seq().value())
                                .setRoot(encode(it.root())));
        if (!root.usage().isEmpty()) {
            message.setUsage(usage(root.usage()));
        }
        message.addAllAnnotations(AnnotationCodec.encode(root.annotations().values()));
        return message.build();
    }

    private static CheckpointProto.Root.Usage usage(Map<QuotaResource, Long> usage) {
        return CheckpointProto.Root.Usage.newBuilder()
                .setMessages(usage.getOrDefault(QuotaResource.MESSAGE, 0L))
                .setOctets(usage.getOrDefault(QuotaResource.STORAGE, 0L))
                .setMailboxes(usage.getOrDefault(QuotaResource.MAILBOX, 0L))
                .build();
    }

    private static Map<QuotaResource, Long> usage(CheckpointProto.Root.Usage message) {
        return Map.of(
                QuotaResource.MESSAGE, message.getMessages(),
                QuotaResource.STORAGE, message.getOctets(),
                QuotaResource.MAILBOX, message.getMailboxes());
    }

    private static CheckpointProto.Root.Base encode(RetainedPast.BaseCheckpoint base) {
        return CheckpointProto.Root.Base.newBuilder()
                .setSeq(base.seq().value())
                .setMilliseconds(base.time().toEpochMilli())
                .setRootId(encode(base.root()))
                .addAllObjects(encode(base.objects()))
                .build();
    }

    private static CheckpointProto.Root.Archive encode(RetainedPast.Archive archive) {
        return CheckpointProto.Root.Archive.newBuilder()
                .setId(encode(archive.id()))
                .setFirstSeq(archive.first().value())
                .setCount(archive.count())
                .setOctets(archive.octets())
                .build();
    }

    private static List<ByteString> encode(List<ObjectId> ids) {
        return ids.stream().map(RootCodec::encode).toList();
    }

    private static ByteString encode(ObjectId id) {
        return IdCodec.encode(id.value());
    }

    /** Decodes a root. Can fail with {@code CORRUPTION}. */
    public static CheckpointRoot decode(Octets octets, ObjectId id) {
        return ChecksummedFrame.open(
                octets, CheckpointProto.Root.parser(), RootCodec::root, id.bits());
    }

    static CheckpointRoot root(CheckpointProto.Root message) {
        List<MailboxName> subscriptions =
                message.getSubscriptionsList().stream().map(NameCodec::mailboxName).toList();
        return new CheckpointRoot(
                new AccountState.Counters(
                        NumberCodec.modSeq(message.getSeq()),
                        message.getNextMailboxId(),
                        message.getNextEmailId(),
                        Integer.toUnsignedLong(message.getLastUidValidity()),
                        LifeCodec.decode(message.getLivesList())),
                message.getHash().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new EntryHash(IdCodec.uuid(message.getHash()))),
                message.hasPrevious()
                        ? Optional.of(
                                new Checkpoint(
                                        NumberCodec.modSeq(message.getPrevious().getSeq()),
                                        objectId(message.getPrevious().getRoot())))
                        : Optional.empty(),
                subscriptions,
                QuotaCodec.decode(message.getQuotaList()),
                message.hasUsage() ? usage(message.getUsage()) : Map.of(),
                Annotations.of(AnnotationCodec.decode(message.getAnnotationsList())),
                OpWindow.of(message.getRememberedList().stream().map(AnswerCodec::decode).toList()),
                decode(message.getCataloguesList()),
                message.getBundlesList().stream()
                        .map(it ->
                                new CheckpointRoot.Bundle(
                                        objectId(it.getId()),
                                        it.getOctets(),
                                        it.getSegments(),
                                        it.getRows(),
                                        NumberCodec.modSeq(it.getWrittenAt())))
                        .toList(),
                message.getDeltasList().stream().map(RootCodec::delta).toList(),
                superseded(message),
                message.getHistoryOctets(),
                retained(message));
    }

    private static RetainedPast retained(CheckpointProto.Root message) {
        long hidden = message.getSweptSeq() + message.getHiddenChanges();
        return new RetainedPast(
                message.getBasesList().stream().map(RootCodec::base).toList(),
                message.getArchivesList().stream().map(RootCodec::archive).toList(),
                NumberCodec.modSeq(message.getSweptSeq()),
                NumberCodec.modSeq(hidden),
                NumberCodec.modSeq(hidden - message.getSweptWithoutLoss()),
                new RetainedPast.SweepPosition(
                        NumberCodec.modSeq(message.getSweepingSeq()), message.getSweepingEmail()));
    }

    private static Superseded superseded(CheckpointProto.Root message) {
        List<ObjectId> rest = decode(message.getSupersededList());
        List<Superseded.Group> groups = new ArrayList<>();
        for (CheckpointProto.Root.Kept it : message.getKeptList()) {
            int count = Math.clamp(it.getCount(), 0, rest.size());
            groups.add(
                    new Superseded.Group(
                            Instant.ofEpochMilli(it.getMilliseconds()), rest.subList(0, count)));
            rest = rest.subList(count, rest.size());
        }
        groups.add(new Superseded.Group(Instant.EPOCH, rest));
        return new Superseded(groups, message.getNeedsCheckpoint());
    }

    private static CheckpointRoot.Delta delta(CheckpointProto.Root.DeltaObjects message) {
        return new CheckpointRoot.Delta(
                decode(message.getPartsList()),
                NumberCodec.modSeq(message.getSince()),
                message.getRows(),
                NumberCodec.modSeq(message.getWrittenAt()));
    }

    private static RetainedPast.BaseCheckpoint base(CheckpointProto.Root.Base message) {
        return new RetainedPast.BaseCheckpoint(
                NumberCodec.modSeq(message.getSeq()),
                Instant.ofEpochMilli(message.getMilliseconds()),
                objectId(message.getRootId()),
                decode(message.getObjectsList()));
    }

    private static RetainedPast.Archive archive(CheckpointProto.Root.Archive message) {
        return new RetainedPast.Archive(
                objectId(message.getId()),
                NumberCodec.modSeq(message.getFirstSeq()),
                message.getCount(),
                message.getOctets());
    }

    private static List<ObjectId> decode(List<ByteString> ids) {
        return ids.stream().map(RootCodec::objectId).toList();
    }

    private static ObjectId objectId(ByteString octets) {
        return new ObjectId(IdCodec.uuid(octets));
    }
}
