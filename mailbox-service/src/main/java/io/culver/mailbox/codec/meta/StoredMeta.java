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
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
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

    /** The parts to request for a meta that is to be stored elsewhere, which must not be slim. */
    public static final Set<MetaPart> WHOLE = Set.of(MetaPart.values());

    /** Empty if the meta is slim. */
    private final ByteString stored;

    private final Optional<SlimMeta> slim;

    private StoredMeta(ByteString stored) {
        this.stored = stored;
        slim = Optional.empty();
    }

    private StoredMeta(SlimMeta slim) {
        stored = ByteString.EMPTY;
        this.slim = Optional.of(slim);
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
        return ChecksummedFrame.seal(only(Set.of()), place(account, email));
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

    /** The slim form of what {@link #seal} returned; empty if that is damaged, or has no header. */
    public static Optional<byte[]> slimmed(AccountId account, EmailId email, byte[] sealed) {
        try {
            return Optional.of(open(account, email, sealed).decode())
                    .filter(it -> it.header().isPresent())
                    .map(it -> SlimMeta.of(account, email, it).kept())
                    .map(it -> ChecksummedFrame.seal(it, slimPlace(account, email)).shared());
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    /**
     * Opens what {@link #slimmed} returned for this content. Fails with {@code CORRUPTION} for
     * anything else.
     */
    public static StoredMeta openSlim(AccountId account, EmailId email, byte[] sealed) {
        return ChecksummedFrame.open(
                Octets.wrap(sealed),
                ModelProto.MessageMeta.parser(),
                it -> new StoredMeta(new SlimMeta(account, email, it)),
                slimPlace(account, email));
    }

    /** Longer than that of a whole meta, so that neither opens as the other. */
    private static long[] slimPlace(AccountId account, EmailId email) {
        long[] whole = place(account, email);
        return Arrays.copyOf(whole, whole.length + 1);
    }

    private static long[] place(AccountId account, EmailId email) {
        UUID id = account.value();
        return new long[] {
            id.getMostSignificantBits(), id.getLeastSignificantBits(), email.value()
        };
    }

    /** Whether it has only the {@link MetaPart#LISTED_FIELDS} of its header. */
    public boolean isSlim() {
        return slim.isPresent();
    }

    /** Decodes the meta; a slim one has no header. Can fail with {@code CORRUPTION}. */
    public MessageMeta decode() {
        return MetaCodec.decode(only(Set.of()));
    }

    /**
     * As {@link #decode}, but a slim meta has its listed fields as the header. Never store the
     * result.
     */
    public MessageMeta decodeListed() {
        return slim.map(it -> MetaCodec.decode(it.expanded().build())).orElseGet(this::decode);
    }

    /** Whether this is the whole meta of the same message as a slim one. */
    public boolean completes(StoredMeta other) {
        String sha256 =
                HexFormat.of().formatHex(other.slim.orElseThrow().kept().getSha256().toByteArray());
        return MetaCodec.sha256(stored).equals(sha256)
                && parts(Set.of(MetaPart.HEADER)).header().isPresent();
    }

    /** The whole meta of a slim one. */
    public StoredMeta withHeader(byte[] header) {
        return of(
                MetaCodec.decode(
                        slim.orElseThrow()
                                .expanded()
                                .setHeader(ByteString.copyFrom(header))
                                .build()));
    }

    /**
     * Decodes only what is needed to read the message's octets. Can fail with {@code CORRUPTION}.
     */
    public Blob blob() {
        if (slim.isPresent()) {
            return slim.get().blob();
        }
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
        if (slim.isPresent()) {
            return slim.get().only(parts);
        }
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
            case HEADER, LISTED_FIELDS ->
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
