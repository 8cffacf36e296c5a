package io.culver.node.feature.webhook.codec;

import io.culver.mailbox.store.LogPosition;
import io.culver.model.DomainName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.AccountPositions.Cover;
import io.culver.node.feature.webhook.domain.AccountPositions.FeedKey;
import io.culver.node.feature.webhook.domain.AccountPositions.Reached;
import io.culver.node.feature.webhook.domain.AccountPositions.Waiting;
import io.culver.proto.storage.v1.ReceiversProto.EventPositions;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Encodes the positions in an account. Decoding can fail with {@code CORRUPTION}. */
public final class PositionsCodec {
    private PositionsCodec() {}

    public static Octets encode(AccountPositions positions) {
        var all = EventPositions.newBuilder();
        positions.receivers().forEach((key, it) -> all.addPositions(encode(key, it)));
        positions
                .cover()
                .ifPresent(it ->
                        all.setCover(
                                EventPositions.Cover.newBuilder()
                                        .setHolder(it.holder())
                                        .setUntil(it.until().value())
                                        .setTaken(it.taken().toEpochMilli())));
        return ChecksummedFrame.seal(all.build());
    }

    private static EventPositions.Position encode(FeedKey key, Waiting it) {
        return EventPositions.Position.newBuilder()
                .setNumber(key.number())
                .setDomain(key.domain().map(DomainName::value).orElse(""))
                .setKnown(it.position().known().value())
                .setPart(it.position().part())
                .setIsAtEnd(it.reached().isAtEnd())
                .setLastBase(it.lastBase().value())
                .setSince(it.since().toEpochMilli())
                .build();
    }

    public static AccountPositions decode(Octets octets) {
        return ChecksummedFrame.open(octets, EventPositions.parser(), PositionsCodec::positions);
    }

    private static AccountPositions positions(EventPositions all) {
        Map<FeedKey, Waiting> receivers = new HashMap<>();
        for (EventPositions.Position it : all.getPositionsList()) {
            var domain =
                    Optional.of(it.getDomain())
                            .filter(name -> !name.isEmpty())
                            .map(DomainName::new);
            var reached =
                    new Reached(
                            new LogPosition(new ModSeq(it.getKnown()), it.getPart()),
                            it.getIsAtEnd());
            receivers.put(
                    new FeedKey(it.getNumber(), domain),
                    new Waiting(
                            reached,
                            new ModSeq(it.getLastBase()),
                            Instant.ofEpochMilli(it.getSince())));
        }
        return new AccountPositions(
                receivers,
                Optional.of(all.getCover())
                        .filter(_ -> all.hasCover())
                        .map(it ->
                                new Cover(
                                        it.getHolder(),
                                        new ModSeq(it.getUntil()),
                                        Instant.ofEpochMilli(it.getTaken()))));
    }
}
