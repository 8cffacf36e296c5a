package io.culver.imap.protocol;

import io.culver.imap.store.EarlyContents;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.ResponseWriter;
import io.culver.mime.DecodedPart;
import io.culver.mime.TransferEncoding;
import io.culver.model.BodyPart;
import io.culver.model.DataSize;
import io.culver.model.Envelope;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MessageRow;
import io.culver.model.MetaPart;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.model.Uid;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An item that FETCH can return. {@code fetch-att} RFC 9051 §6.4.5 */
public interface FetchItem extends Named {

    /** Parses what follows the name. */
    Attribute parse(ArgumentReader in);

    /** An item as one client has requested it. {@code msg-att-static}, {@code msg-att-dynamic} */
    interface Attribute {

        /** The stored metadata that {@link #write} needs. */
        Set<MetaPart> needs();

        /** Whether requesting this item sets \Seen. */
        boolean setsSeen();

        /**
         * The key of the written item in a cache, if it depends on the content only, which never
         * changes. Empty if it must not be cached.
         */
        default String cacheKey() {
            return "";
        }

        /** The form of this item in IMAP4rev2. */
        default Attribute inRev2() {
            return this;
        }

        /** Whether the message has this item; if not, its FETCH response is left out. */
        default boolean appliesTo(Message message) {
            return true;
        }

        /**
         * Whether the item contains a mod-sequence. Requesting it enables mod-sequences in
         * responses. RFC 7162 §3.1
         */
        default boolean showsModSeq() {
            return false;
        }

        /** Whether {@link #write} reads octets of most messages. */
        default boolean readsOctets() {
            return false;
        }

        /** Whether it is all of a message of this size, or all that follows its header. */
        default boolean isWholeMessage(long octets) {
            return false;
        }

        /** The octets of the message that {@link #write} reads, if they are known in advance. */
        default Optional<Span> reads(Message message) {
            return Optional.empty();
        }

        /** What it needs of a message, if a mailbox node can locate that by itself. */
        default Optional<EarlyContents.Excerpt> excerpt() {
            return Optional.empty();
        }

        /** Writes name and value. */
        void write(Message message, ResponseWriter out);
    }

    /** An attribute whose value is in the {@link MessageRow}: no further call is needed. */
    interface RowAttribute extends Attribute {
        @Override
        default Set<MetaPart> needs() {
            return Set.of();
        }

        @Override
        default boolean setsSeen() {
            return false;
        }
    }

    /** An attribute that was computed when the message was stored: no octets are read. */
    interface MetaAttribute extends Attribute {
        @Override
        default boolean setsSeen() {
            return false;
        }
    }

    /** A message for {@link Attribute#write}. */
    interface Message {

        MessageRow row();

        default Uid uid() {
            return row().uid();
        }

        default Flags flags() {
            return row().flags();
        }

        default ModSeq modSeq() {
            return row().modSeq();
        }

        default DataSize size() {
            return row().size();
        }

        default InternalDate internalDate() {
            return row().internalDate();
        }

        boolean isRecent();

        /**
         * Available to attributes that need {@link MetaPart#ENVELOPE}; if {@link #envelopeText} is
         * empty, also to those that need {@link MetaPart#ENVELOPE_TEXT}.
         */
        Envelope envelope();

        /** The envelope as all clients are sent it; empty if it is not stored in this form. */
        Optional<Octets> envelopeText();

        /**
         * Available to attributes that need {@link MetaPart#STRUCTURE}; if {@link #storedHeader} is
         * empty, also to those that need {@link MetaPart#HEADER}; if {@link #structureText} is
         * empty, also to those that need {@link MetaPart#STRUCTURE_TEXT}.
         */
        BodyPart structure();

        /** The structure as BODYSTRUCTURE. Otherwise as {@link #envelopeText}. */
        Optional<Octets> structureText();

        /**
         * The header with the blank line that ends it; empty if it was too long to store
         * separately. Available to attributes that need {@link MetaPart#HEADER}.
         */
        Optional<Octets> storedHeader();

        /** Available to attributes that need {@link MetaPart#PREVIEW}. */
        String preview();

        /** Reads a range of the message's octets, in pieces. */
        void read(Span span, Consumer<byte[]> piece);

        /**
         * A body without its transfer encoding, with what earlier items and commands have learnt of
         * it.
         */
        default DecodedPart decoded(TransferEncoding encoding, Span body) {
            return new DecodedPart(encoding, body);
        }

        /**
         * Counts octets that an item has read but does not send. Fails with {@code LIMIT} if that
         * is out of proportion.
         */
        default void countUnsent(long octets) {}
    }
}
