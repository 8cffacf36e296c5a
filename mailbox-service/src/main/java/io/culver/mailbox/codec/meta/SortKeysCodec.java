package io.culver.mailbox.codec.meta;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.culver.mailbox.order.MessageKeyExtractor;
import io.culver.mailbox.order.MessageKeys;
import io.culver.mailbox.order.NeededKeys;
import io.culver.mime.HeaderBlock;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.proto.storage.v1.SortKeysProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;

/**
 * Encodes the {@link MessageKeys} of a message, which stores keep beside its meta. They are copies
 * of what the message says: whatever cannot be decoded is extracted again.
 */
public final class SortKeysCodec {
    /**
     * To be increased whenever {@link MessageKeyExtractor} returns other keys for a message: stored
     * keys of other versions are then ignored.
     */
    private static final int VERSION = 2;

    /**
     * Octets of the keys that are stored. Usual ones have about 150; a thousand are read at once.
     */
    private static final int LARGEST = 2 * 1024;

    private static final String REFERENCES = "References";

    /** What is stored for a message whose keys must be extracted when they are needed. */
    private static final Octets NOTHING = Octets.EMPTY;

    private SortKeysCodec() {}

    /** Encodes the keys of a message, unless its header is too long to be in the meta. */
    public static Octets encode(AccountId account, EmailId email, MessageMeta meta) {
        return meta.header()
                .map(header -> HeaderBlock.of(header.toBytes(), REFERENCES).value(REFERENCES))
                .map(references ->
                        MessageKeyExtractor.of(account).make(meta.envelope(), references))
                .map(keys -> encode(account, email, keys))
                .orElse(NOTHING);
    }

    /** Encodes keys, unless they are larger than 2 KiB. */
    public static Octets encode(AccountId account, EmailId email, MessageKeys keys) {
        var stored =
                SortKeysProto.SortKeys.newBuilder()
                        .setSubject(UnsafeByteOperations.unsafeWrap(keys.subject()))
                        .setIsReply(keys.isReply())
                        .setFrom(UnsafeByteOperations.unsafeWrap(keys.from()))
                        .setTo(UnsafeByteOperations.unsafeWrap(keys.to()))
                        .setCc(UnsafeByteOperations.unsafeWrap(keys.cc()))
                        .setDisplayFrom(UnsafeByteOperations.unsafeWrap(keys.displayFrom()))
                        .setDisplayTo(UnsafeByteOperations.unsafeWrap(keys.displayTo()))
                        .setId(keys.id());
        if (keys.sent() != MessageKeys.NO_DATE) {
            stored.setSent(keys.sent());
        }
        for (long reference : keys.references()) {
            stored.addReferences(reference);
        }
        Octets sealed = ChecksummedFrame.seal(stored.build(), place(account, email));
        return sealed.size() > LARGEST ? NOTHING : sealed;
    }

    /** The version is a part of the place, so that keys of other versions look damaged. */
    private static long[] place(AccountId account, EmailId email) {
        UUID id = account.value();
        return new long[] {
            id.getMostSignificantBits(), id.getLeastSignificantBits(), email.value(), VERSION
        };
    }

    /**
     * Decodes the keys of an account's messages. Most equal texts share one array. Not thread-safe.
     */
    public static final class Decoder {
        private final AccountId account;
        private final SharedTexts texts;

        /**
         * @param messages approximately how many it will decode
         */
        public Decoder(AccountId account, int messages) {
            this.account = account;
            texts = new SharedTexts(messages);
        }

        /** Returns the needed keys; empty if they must be extracted from the message. */
        public Optional<MessageKeys> decode(EmailId email, Octets stored, NeededKeys needed) {
            if (stored.size() == 0) {
                return Optional.empty();
            }
            try {
                ByteBuffer keys =
                        ChecksummedFrame.open(
                                ByteBuffer.wrap(stored.shared()), place(account, email));
                return Optional.of(needed == NeededKeys.ALL ? decode(keys) : decodeDate(keys));
            } catch (MailException | IOException _) {
                return Optional.empty();
            }
        }

        /** The date is the first field. */
        private static MessageKeys decodeDate(ByteBuffer keys) throws IOException {
            CodedInputStream in = reader(keys);
            boolean hasDate =
                    WireFormat.getTagFieldNumber(in.readTag())
                            == SortKeysProto.SortKeys.SENT_FIELD_NUMBER;
            return hasDate ? MessageKeys.ofDate(in.readSInt64()) : MessageKeys.NONE;
        }

        private static CodedInputStream reader(ByteBuffer keys) {
            return CodedInputStream.newInstance(keys.array(), keys.arrayOffset(), keys.remaining());
        }

        /** Reads the fields itself: messages of protobuf would be most of the first SORT's time. */
        private MessageKeys decode(ByteBuffer keys) throws IOException {
            CodedInputStream in = reader(keys);
            long sent = MessageKeys.NO_DATE;
            boolean isReply = false;
            long id = 0;
            long[] references = {};
            byte[][] texts = new byte[SortKeysProto.SortKeys.DISPLAY_TO_FIELD_NUMBER + 1][];
            Arrays.fill(texts, MessageKeys.NO_TEXT);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                int field = WireFormat.getTagFieldNumber(tag);
                switch (field) {
                    case SortKeysProto.SortKeys.SENT_FIELD_NUMBER -> sent = in.readSInt64();
                    case SortKeysProto.SortKeys.IS_REPLY_FIELD_NUMBER -> isReply = in.readBool();
                    case SortKeysProto.SortKeys.ID_FIELD_NUMBER -> id = in.readFixed64();
                    case SortKeysProto.SortKeys.REFERENCES_FIELD_NUMBER -> references = longs(in);
                    default -> texts[field] = text(keys, in);
                }
            }
            return new MessageKeys(
                    sent,
                    texts[SortKeysProto.SortKeys.SUBJECT_FIELD_NUMBER],
                    isReply,
                    texts[SortKeysProto.SortKeys.FROM_FIELD_NUMBER],
                    texts[SortKeysProto.SortKeys.TO_FIELD_NUMBER],
                    texts[SortKeysProto.SortKeys.CC_FIELD_NUMBER],
                    texts[SortKeysProto.SortKeys.DISPLAY_FROM_FIELD_NUMBER],
                    texts[SortKeysProto.SortKeys.DISPLAY_TO_FIELD_NUMBER],
                    id,
                    references);
        }

        private byte[] text(ByteBuffer keys, CodedInputStream in) throws IOException {
            int length = in.readRawVarint32();
            int offset = keys.arrayOffset() + in.getTotalBytesRead();
            in.skipRawBytes(length);
            return texts.get(keys.array(), offset, length);
        }

        private static long[] longs(CodedInputStream in) throws IOException {
            long[] values = new long[in.readRawVarint32() / Long.BYTES];
            for (int i = 0; i < values.length; i++) {
                values[i] = in.readFixed64();
            }
            return values;
        }
    }
}
