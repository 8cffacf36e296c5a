package io.culver.mailbox.codec;

import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.RequestDigest;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.Octets;
import io.culver.proto.IdCodec;
import io.culver.proto.storage.v1.EntryProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;

/** Encodes log entries. */
public final class EntryCodec {
    private EntryCodec() {}

    /**
     * An entry, linked to the one before it.
     *
     * @param predecessor hash of the entry before
     */
    public record Linked(Entry entry, EntryHash predecessor) {}

    public static Octets encode(Entry entry, EntryHash predecessor) {
        var message = EntryProto.Entry.newBuilder();
        ChangeCodec.encode(entry.change(), message);
        message.setOpId(IdCodec.encode(entry.op()));
        message.setRequestDigest(entry.request().value());
        message.setMilliseconds(entry.time().toEpochMilli());
        message.setPredecessor(IdCodec.encode(predecessor.value()));
        if (entry.actor() instanceof Actor.Guest(var user, _)) {
            message.setUserId(IdCodec.encode(user));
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
                        ChangeCodec.decode(message)),
                new EntryHash(IdCodec.uuid(message.getPredecessor())));
    }
}
