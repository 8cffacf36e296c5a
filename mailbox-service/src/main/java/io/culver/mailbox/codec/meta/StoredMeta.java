package io.culver.mailbox.codec.meta;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.culver.mime.syntax.PlainText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.model.PartialMeta;
import io.culver.proto.IdCodec;
import io.culver.proto.MetaCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.model.v1.ModelProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;

/**
 * A {@link MessageMeta} in its stored encoding. Parts of it can be sent to front ends without
 * decoding and encoding them again.
 */
public final class StoredMeta {
    /** The parts of an {@link #overview}. */
    public static final Set<MetaPart> OVERVIEW =
            Set.of(MetaPart.ENVELOPE_TEXT, MetaPart.STRUCTURE_TEXT);

    private final ByteString stored;

    private StoredMeta(ByteString stored) {
        this.stored = stored;
    }

    public static StoredMeta of(MessageMeta meta) {
        return new StoredMeta(MetaCodec.encode(meta).toByteString());
    }

    /** Takes what {@link #only} returned for no parts. Keeps the octets. */
    public static StoredMeta of(ByteString encoded) {
        return new StoredMeta(encoded);
    }

    /** Encodes a meta to be stored for this content, in a frame that detects damage and mix-ups. */
    public static byte[] seal(AccountId account, EmailId email, MessageMeta meta) {
        return ChecksummedFrame.seal(MetaCodec.encode(meta), place(account, email)).shared();
    }

    /** This meta as {@link #seal} returns it. */
    public Octets sealed(AccountId account, EmailId email) {
        return ChecksummedFrame.seal(stored, place(account, email));
    }

    /** What {@link #seal} returned, with only the parts for a list of messages: about an eighth. */
    public static byte[] overview(AccountId account, EmailId email, byte[] sealed) {
        ByteString parts = open(account, email, sealed).only(OVERVIEW);
        return ChecksummedFrame.seal(parts, place(account, email)).shared();
    }

    /**
     * Opens what {@link #seal} returned for this content. Keeps the array, which must not be
     * modified. Fails with {@code CORRUPTION} for anything else.
     */
    public static StoredMeta open(AccountId account, EmailId email, byte[] sealed) {
        return new StoredMeta(
                UnsafeByteOperations.unsafeWrap(
                        ChecksummedFrame.open(ByteBuffer.wrap(sealed), place(account, email))));
    }

    private static long[] place(AccountId account, EmailId email) {
        UUID id = account.value();
        return new long[] {
            id.getMostSignificantBits(), id.getLeastSignificantBits(), email.value()
        };
    }

    /** Decodes the whole meta. Can fail with {@code CORRUPTION}. */
    public MessageMeta decode() {
        return MetaCodec.decode(stored);
    }

    /**
     * Decodes only what is needed to read the message's octets. Can fail with {@code CORRUPTION}.
     */
    public Blob blob() {
        try {
            ByteString known = cut(field -> field <= ModelProto.MessageMeta.OCTETS_FIELD_NUMBER);
            var meta = ModelProto.MessageMeta.parseFrom(known);
            return new Blob(IdCodec.blobId(meta.getBlobId()), NumberCodec.size(meta.getOctets()));
        } catch (IOException | MailException _) {
            throw damaged();
        }
    }

    /** Decodes these parts, or all if none is named. Can fail with {@code CORRUPTION}. */
    public PartialMeta parts(Set<MetaPart> parts) {
        return MetaCodec.decodeParts(only(parts));
    }

    /**
     * The encoded meta with only these parts, or with all if none is named. Instead of a header or
     * text that is not stored, it has the structure or the part itself. Cuts the parts out of the
     * encoding, which costs far less than decoding and encoding.
     */
    public ByteString only(Set<MetaPart> parts) {
        if (parts.isEmpty()) {
            return stored;
        }
        try {
            BitSet existing = usableFields(parts.contains(MetaPart.STRUCTURE_TEXT));
            BitSet wanted = new BitSet();
            for (MetaPart part : parts) {
                wanted.set(field(part, existing));
            }
            return cut(wanted::get);
        } catch (IOException _) {
            throw damaged();
        }
    }

    /** The numbers of the fields, without that of a structure's text that must not be sent. */
    private BitSet usableFields(boolean checksStructure) throws IOException {
        BitSet fields = new BitSet();
        CodedInputStream in = stored.newCodedInput();
        while (!in.isAtEnd()) {
            int tag = in.readTag();
            int field = WireFormat.getTagFieldNumber(tag);
            if (checksStructure && field == ModelProto.MessageMeta.STRUCTURE_TEXT_FIELD_NUMBER) {
                fields.set(field, !PlainText.hasGlobalMessage(in.readString()));
            } else {
                fields.set(field);
                in.skipField(tag);
            }
        }
        return fields;
    }

    /** The field that has this part, or what replaces it. */
    private static int field(MetaPart part, BitSet existing) {
        return switch (part) {
            case ENVELOPE -> ModelProto.MessageMeta.ENVELOPE_FIELD_NUMBER;
            case STRUCTURE -> ModelProto.MessageMeta.STRUCTURE_FIELD_NUMBER;
            case PREVIEW -> ModelProto.MessageMeta.PREVIEW_FIELD_NUMBER;
            case HEADER ->
                    existing.get(ModelProto.MessageMeta.HEADER_FIELD_NUMBER)
                            ? ModelProto.MessageMeta.HEADER_FIELD_NUMBER
                            : ModelProto.MessageMeta.STRUCTURE_FIELD_NUMBER;
            case ENVELOPE_TEXT ->
                    existing.get(ModelProto.MessageMeta.ENVELOPE_TEXT_FIELD_NUMBER)
                            ? ModelProto.MessageMeta.ENVELOPE_TEXT_FIELD_NUMBER
                            : ModelProto.MessageMeta.ENVELOPE_FIELD_NUMBER;
            case STRUCTURE_TEXT ->
                    existing.get(ModelProto.MessageMeta.STRUCTURE_TEXT_FIELD_NUMBER)
                            ? ModelProto.MessageMeta.STRUCTURE_TEXT_FIELD_NUMBER
                            : ModelProto.MessageMeta.STRUCTURE_FIELD_NUMBER;
        };
    }

    /** Copies the wanted fields; adjacent ones share the original's memory. */
    private ByteString cut(IntPredicate isWanted) throws IOException {
        CodedInputStream in = stored.newCodedInput();
        ByteString cut = ByteString.EMPTY;
        int first = 0;
        while (!in.isAtEnd()) {
            int begin = in.getTotalBytesRead();
            int tag = in.readTag();
            in.skipField(tag);
            if (!isWanted.test(WireFormat.getTagFieldNumber(tag))) {
                cut = first == begin ? cut : cut.concat(stored.substring(first, begin));
                first = in.getTotalBytesRead();
            }
        }
        return cut.concat(stored.substring(first));
    }

    private static MailException damaged() {
        return new MailException(MailError.CORRUPTION, "The stored meta of a message is damaged");
    }
}
