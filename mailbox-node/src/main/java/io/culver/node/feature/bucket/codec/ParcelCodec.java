package io.culver.node.feature.bucket.codec;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.PackedMessage;
import io.culver.node.feature.bucket.domain.Parcel;
import io.culver.node.feature.bucket.domain.Schedule;
import io.culver.proto.IdCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.storage.v1.ParcelProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Encodes one kind of the rows about object storage.
 *
 * @param <T> the value of a row
 */
public final class ParcelCodec<T> {
    public static final ParcelCodec<Label> LABEL =
            of(ParcelProto.StoredLabel.parser(), ParcelCodec::label, ParcelCodec::ofLabel);

    public static final ParcelCodec<Schedule> SCHEDULE =
            of(ParcelProto.StoredSchedule.parser(), ParcelCodec::schedule, ParcelCodec::ofSchedule);

    public static final ParcelCodec<Installation> INSTALLATION =
            of(
                    ParcelProto.StoredInstallation.parser(),
                    ParcelCodec::installation,
                    ParcelCodec::ofInstallation);

    /** Since when each id is unnamed. */
    public static final ParcelCodec<Map<UUID, Instant>> UNNAMED =
            of(ParcelProto.StoredUnnamed.parser(), ParcelCodec::unnamed, ParcelCodec::ofUnnamed);

    public static final ParcelCodec<Octets> KEY =
            of(
                    ParcelProto.StoredAccountKey.parser(),
                    it -> OctetsCodec.decode(it.getKey()),
                    it ->
                            ParcelProto.StoredAccountKey.newBuilder()
                                    .setKey(OctetsCodec.encode(it))
                                    .build());

    private static final List<Parcel.Stage> STAGES = List.of(Parcel.Stage.values());
    private static final List<Installation.Direction> DIRECTIONS =
            List.of(Installation.Direction.values());

    private final BiFunction<Octets, long[], T> decoder;
    private final Function<T, MessageLite> encoder;

    private ParcelCodec(BiFunction<Octets, long[], T> decoder, Function<T, MessageLite> encoder) {
        this.decoder = decoder;
        this.encoder = encoder;
    }

    private static <M, T> ParcelCodec<T> of(
            Parser<M> parser, Function<M, T> decoder, Function<T, MessageLite> encoder) {
        return new ParcelCodec<>(
                (octets, place) -> ChecksummedFrame.open(octets, parser, decoder, place), encoder);
    }

    public Octets encode(T value, AccountId account, long number) {
        return ChecksummedFrame.seal(encoder.apply(value), place(account, number));
    }

    /** Can fail with {@code CORRUPTION}. */
    public T decode(Octets stored, AccountId account, long number) {
        return decoder.apply(stored, place(account, number));
    }

    private static long[] place(AccountId account, long number) {
        return new long[] {
            account.value().getMostSignificantBits(),
            account.value().getLeastSignificantBits(),
            number
        };
    }

    private static MessageLite ofLabel(Label label) {
        var stored =
                ParcelProto.StoredLabel.newBuilder()
                        .setDeletingUntil(label.deletingUntil().toEpochMilli());
        for (Parcel parcel : label.parcels()) {
            stored.addParcelsBuilder()
                    .setId(IdCodec.encode(parcel.id()))
                    .setStage(STAGES.indexOf(parcel.stage()))
                    .setSince(parcel.since().toEpochMilli())
                    .setCopies(parcel.copies())
                    .setOctets(parcel.octets())
                    .addAllMessages(
                            parcel.messages().stream().map(ParcelCodec::ofMessage).toList());
        }
        return stored.build();
    }

    private static ParcelProto.StoredPackedMessage ofMessage(PackedMessage it) {
        return ParcelProto.StoredPackedMessage.newBuilder()
                .setEmailId(it.email().value())
                .setSeed(OctetsCodec.encode(it.seed()))
                .setDigest(it.digest())
                .setMetaOffset(it.metaOffset())
                .setMetaOctets(it.metaLength())
                .setOffset(it.offset())
                .addAllLengths(it.lengths())
                .build();
    }

    private static Label label(ParcelProto.StoredLabel stored) {
        return new Label(
                stored.getParcelsList().stream().map(ParcelCodec::parcel).toList(),
                Instant.ofEpochMilli(stored.getDeletingUntil()));
    }

    private static Parcel parcel(ParcelProto.StoredParcel it) {
        return new Parcel(
                IdCodec.uuid(it.getId()),
                STAGES.get(it.getStage()),
                Instant.ofEpochMilli(it.getSince()),
                it.getCopies(),
                it.getOctets(),
                it.getMessagesList().stream().map(ParcelCodec::message).toList());
    }

    private static PackedMessage message(ParcelProto.StoredPackedMessage it) {
        return new PackedMessage(
                new EmailId(it.getEmailId()),
                OctetsCodec.decode(it.getSeed()),
                it.getDigest(),
                it.getMetaOffset(),
                it.getMetaOctets(),
                it.getOffset(),
                it.getLengthsList());
    }

    private static MessageLite ofSchedule(Schedule it) {
        return ParcelProto.StoredSchedule.newBuilder()
                .setDue(it.due().toEpochMilli())
                .setAudited(it.audited().toEpochMilli())
                .setScanned(it.scanned())
                .build();
    }

    private static Schedule schedule(ParcelProto.StoredSchedule it) {
        return new Schedule(
                Instant.ofEpochMilli(it.getDue()),
                Instant.ofEpochMilli(it.getAudited()),
                it.getScanned());
    }

    private static MessageLite ofInstallation(Installation it) {
        return ParcelProto.StoredInstallation.newBuilder()
                .setId(IdCodec.encode(it.id()))
                .setBuckets(it.buckets())
                .addAllTokens(it.tokens())
                .setRenewed(it.renewed().toEpochMilli())
                .setDirection(DIRECTIONS.indexOf(it.direction()))
                .setReturns(it.returns())
                .setHasDeletedRows(it.hasDeletedRows())
                .setHasSlimMetas(it.hasSlimMetas())
                .setIsCopy(it.isCopy())
                .setKeep(it.keep().toMillis())
                .build();
    }

    private static Installation installation(ParcelProto.StoredInstallation it) {
        return new Installation(
                IdCodec.uuid(it.getId()),
                it.getBuckets(),
                it.getTokensList(),
                Instant.ofEpochMilli(it.getRenewed()),
                DIRECTIONS.get(it.getDirection()),
                it.getReturns(),
                it.getHasDeletedRows(),
                it.getHasSlimMetas(),
                it.getIsCopy(),
                Duration.ofMillis(it.getKeep()));
    }

    private static MessageLite ofUnnamed(Map<UUID, Instant> unnamed) {
        var stored = ParcelProto.StoredUnnamed.newBuilder();
        unnamed.forEach(
                (id, since) -> stored.addIds(IdCodec.encode(id)).addSince(since.toEpochMilli()));
        return stored.build();
    }

    private static Map<UUID, Instant> unnamed(ParcelProto.StoredUnnamed stored) {
        Map<UUID, Instant> unnamed = new LinkedHashMap<>();
        for (int i = 0; i < stored.getIdsCount(); i++) {
            unnamed.put(IdCodec.uuid(stored.getIds(i)), Instant.ofEpochMilli(stored.getSince(i)));
        }
        return unnamed;
    }
}
