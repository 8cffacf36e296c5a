package io.culver.proto;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.BlobId;
import io.culver.model.OpId;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Ids of 128 bits as 16 octets, big-endian. */
public final class IdCodec {
    private static final int OCTETS = 16;

    private IdCodec() {}

    public static ByteString encode(AccountId id) {
        return encode(id.value());
    }

    public static ByteString encode(OpId id) {
        return encode(id.value());
    }

    public static ByteString encode(BlobId id) {
        return encode(id.value());
    }

    public static AccountId accountId(ByteString octets) {
        return new AccountId(uuid(octets, "malformed account id"));
    }

    /**
     * 16 octets: the owner's account. 32 octets: the owner's, then the guest's. So methods that
     * read a plain account id, in this version or an earlier one, refuse guests.
     */
    public static ByteString encode(AccountUse use) {
        return switch (use.actor()) {
            case Actor.Owner _ -> encode(use.account());
            case Actor.Guest(var user, _, _, _) -> encode(use.account()).concat(encode(user));
        };
    }

    public static AccountUse accountUse(ByteString octets) {
        if (octets.size() != 2 * OCTETS) {
            return AccountUse.own(accountId(octets));
        }
        return AccountUse.by(
                accountId(octets.substring(OCTETS)), accountId(octets.substring(0, OCTETS)));
    }

    public static OpId opId(ByteString octets) {
        return new OpId(uuid(octets, "malformed operation id"));
    }

    public static BlobId blobId(ByteString octets) {
        return new BlobId(uuid(octets, "malformed blob id"));
    }

    public static UUID uuid(ByteString octets) {
        return uuid(octets, "malformed id");
    }

    /** Any other id of this form, such as a version or a hash. */
    public static ByteString encode(UUID id) {
        ByteBuffer octets = ByteBuffer.allocate(OCTETS);
        octets.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()).flip();
        return ByteString.copyFrom(octets);
    }

    private static UUID uuid(ByteString octets, String refusal) {
        if (octets.size() != OCTETS) {
            throw Malformed.refusal(refusal);
        }
        ByteBuffer bits = octets.asReadOnlyByteBuffer();
        return new UUID(bits.getLong(), bits.getLong());
    }
}
