package io.culver.mailbox.codec;

import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.RequestDigest;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.Octets;
import io.culver.model.Origin;
import io.culver.proto.IdCodec;
import io.culver.proto.OriginCodec;
import io.culver.proto.storage.v1.EntryProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;

/** Encodes log entries. */
public final class EntryCodec {
    private EntryCodec() {}

    /**
     * An entry as it is stored, linked to earlier ones.
     *
     * @param predecessor hash of the entry before
     * @param originDistance how many entries earlier its origin is stored; then {@code entry} has
     *     none. Otherwise 0
     */
    public record Linked(Entry entry, EntryHash predecessor, int originDistance) {}

    public static Octets encode(Linked linked) {
        Entry entry = linked.entry();
        var message = EntryProto.Entry.newBuilder();
        ChangeCodec.encode(entry.change(), message);
        message.setOpId(IdCodec.encode(entry.op()));
        message.setRequestDigest(entry.request().value());
        message.setMilliseconds(entry.time().toEpochMilli());
        message.setPredecessor(IdCodec.encode(linked.predecessor().value()));
        if (entry.actor() instanceof Actor.Guest(var user, _, _, _)) {
            message.setUserId(IdCodec.encode(user));
        }
        if (linked.originDistance() > 0) {
            message.setOriginDistance(linked.originDistance());
        } else if (!(entry.origin() instanceof Origin.Unknown)) {
            message.setOrigin(OriginCodec.encode(entry.origin()));
        }
        return ChecksummedFrame.seal(message.build());
    }

    /** Decodes an entry. Can fail with {@code CORRUPTION}. */
    public static Linked decode(Octets octets) {
        return ChecksummedFrame.open(octets, EntryProto.Entry.parser(), EntryCodec::linked);
    }

    private static Linked linked(EntryProto.Entry message) {
        return new Linked(
                new Entry(
                        IdCodec.opId(message.getOpId()),
                        new RequestDigest(message.getRequestDigest()),
                        Instant.ofEpochMilli(message.getMilliseconds()),
                        message.getUserId().isEmpty()
                                ? new Actor.Owner()
                                : new Actor.Guest(IdCodec.accountId(message.getUserId())),
                        OriginCodec.decode(message.getOrigin()),
                        ChangeCodec.decode(message)),
                new EntryHash(IdCodec.uuid(message.getPredecessor())),
                message.getOriginDistance());
    }
}
