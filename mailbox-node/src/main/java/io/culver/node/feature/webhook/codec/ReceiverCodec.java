package io.culver.node.feature.webhook.codec;

import com.google.protobuf.ByteString;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.proto.storage.v1.ReceiversProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Encodes receivers and their errors. Decoding can fail with {@code CORRUPTION}. */
public final class ReceiverCodec {
    private ReceiverCodec() {}

    public static Octets encode(EventReceiver receiver) {
        return ChecksummedFrame.seal(
                ReceiversProto.EventReceiver.newBuilder()
                        .setName(receiver.name().value())
                        .setDomain(receiver.name().domain().map(DomainName::value).orElse(""))
                        .setNumber(receiver.number())
                        .addAllKinds(
                                receiver.kinds().stream().sorted().map(EventKind::name).toList())
                        .setAddress(receiver.address().map(URI::toString).orElse(""))
                        .setKey(ByteString.copyFrom(receiver.key().reveal()))
                        .setAdded(receiver.added().toEpochMilli())
                        .setSharesPositions(receiver.sharesPositions())
                        .setFormerKey(
                                receiver.formerKey()
                                        .map(it -> ByteString.copyFrom(it.key().reveal()))
                                        .orElse(ByteString.EMPTY))
                        .setFormerKeyEnds(
                                receiver.formerKey().map(it -> it.end().toEpochMilli()).orElse(0L))
                        .setIsRemoved(receiver.isRemoved())
                        .setOwner(receiver.owner().map(EventReceiver.Owner::key).orElse(""))
                        .setOwnerName(receiver.owner().map(it -> it.name().value()).orElse(""))
                        .build());
    }

    /** Leaves out kinds that only later versions know. */
    public static EventReceiver receiver(Octets octets) {
        return ChecksummedFrame.open(
                octets,
                ReceiversProto.EventReceiver.parser(),
                it ->
                        new EventReceiver(
                                new EventReceiver.Name(
                                        it.getName(), present(it.getDomain()).map(DomainName::new)),
                                it.getNumber(),
                                Stream.of(EventKind.values())
                                        .filter(kind -> it.getKindsList().contains(kind.name()))
                                        .collect(Collectors.toSet()),
                                present(it.getAddress()).map(URI::create),
                                Secret.of(it.getKey().toByteArray()),
                                Instant.ofEpochMilli(it.getAdded()),
                                it.getIsRemoved(),
                                present(it.getOwner())
                                        .map(key ->
                                                new EventReceiver.Owner(
                                                        key, new LoginName(it.getOwnerName()))),
                                it.getSharesPositions(),
                                Optional.of(it.getFormerKey())
                                        .filter(key -> !key.isEmpty())
                                        .map(key ->
                                                new EventReceiver.FormerKey(
                                                        Secret.of(key.toByteArray()),
                                                        Instant.ofEpochMilli(
                                                                it.getFormerKeyEnds())))));
    }

    private static Optional<String> present(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    public static Octets encode(EventReceiver.Failure failure) {
        return ChecksummedFrame.seal(
                ReceiversProto.ReceiverError.newBuilder()
                        .setTime(failure.time().toEpochMilli())
                        .setReason(failure.reason())
                        .build());
    }

    public static EventReceiver.Failure failure(Octets octets) {
        return ChecksummedFrame.open(
                octets,
                ReceiversProto.ReceiverError.parser(),
                it ->
                        new EventReceiver.Failure(
                                Instant.ofEpochMilli(it.getTime()), it.getReason()));
    }
}
