package io.culver.mailbox.order;

import io.culver.mailbox.limits.OrderingLimits;
import io.culver.mime.BaseSubject;
import io.culver.mime.EncodedWords;
import io.culver.mime.MessageIds;
import io.culver.mime.SentDate;
import io.culver.mime.UnicodeCasemap;
import io.culver.model.AccountId;
import io.culver.model.Address;
import io.culver.model.Envelope;
import io.culver.model.RawText;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Computes the sort and thread keys of messages from their headers. Equal texts share one array.
 * Not thread-safe.
 */
public final class MessageKeyExtractor {
    private final MessageIdHashes ids;
    private final Map<String, byte[]> texts = new HashMap<>();

    /**
     * Keys of extractors with the same secret are comparable.
     *
     * @param secret unknown to senders of mail
     */
    public MessageKeyExtractor(byte[] secret) {
        ids = new MessageIdHashes(secret);
    }

    /**
     * An extractor for the messages of an account. Its id is a good secret: it is random, stays the
     * same wherever the account is served, and is not shown to users.
     */
    public static MessageKeyExtractor of(AccountId account) {
        UUID id = account.value();
        return new MessageKeyExtractor(
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array());
    }

    /**
     * Computes the keys of a message.
     *
     * @param references value of the References field, which the envelope does not have
     */
    public MessageKeys make(Envelope envelope, Optional<RawText> references) {
        BaseSubject subject = BaseSubject.of(envelope.subject().orElse(RawText.EMPTY));
        return new MessageKeys(
                envelope.date()
                        .flatMap(SentDate::moment)
                        .map(Instant::getEpochSecond)
                        .orElse(MessageKeys.NO_DATE),
                key(subject.text()),
                subject.isReply(),
                key(mailbox(envelope.from())),
                key(mailbox(envelope.to())),
                key(mailbox(envelope.cc())),
                key(displayed(envelope.from())),
                key(displayed(envelope.to())),
                envelope.messageId()
                        .flatMap(MessageIds::first)
                        .map(ids::of)
                        .orElse(MessageIdHashes.NONE),
                numbers(referenced(envelope, references)));
    }

    private byte[] key(String text) {
        String bounded = text.substring(0, Math.min(text.length(), OrderingLimits.SORT_KEY_LENGTH));
        return bounded.isEmpty()
                ? MessageKeys.NO_TEXT
                : texts.computeIfAbsent(bounded, UnicodeCasemap::key);
    }

    /** The {@code addr-mailbox} of the first address, or the name of a group. RFC 9051 §7.5.2 */
    private static String mailbox(List<Address> addresses) {
        if (addresses.isEmpty()) {
            return "";
        }
        return switch (addresses.getFirst()) {
            case Address.Mailbox mailbox -> text(mailbox.local());
            case Address.Group group -> EncodedWords.decodeToSort(group.name());
        };
    }

    /** The DISPLAY sort value of the first address. RFC 5957 §3 */
    private static String displayed(List<Address> addresses) {
        if (addresses.isEmpty() || !(addresses.getFirst() instanceof Address.Mailbox first)) {
            return mailbox(addresses);
        }
        String name = text(first.name());
        if (!name.isEmpty()) {
            return name;
        }
        boolean isWhole = first.local().isPresent() && first.domain().isPresent();
        return isWhole ? text(first.local()) + '@' + text(first.domain()) : text(first.local());
    }

    private static String text(Optional<RawText> value) {
        return value.map(EncodedWords::decodeToSort).orElse("");
    }

    /** The ids in References, or else the first one in In-Reply-To. RFC 5256 §3 */
    private static List<String> referenced(Envelope envelope, Optional<RawText> references) {
        List<String> all = references.map(MessageIds::all).orElse(List.of());
        if (all.isEmpty()) {
            return envelope.inReplyTo().flatMap(MessageIds::first).stream().toList();
        }
        return all.subList(Math.max(0, all.size() - OrderingLimits.REFERENCES), all.size());
    }

    private long[] numbers(List<String> referenced) {
        if (referenced.isEmpty()) {
            return MessageKeys.NO_REFERENCES;
        }
        long[] numbers = new long[referenced.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = ids.of(referenced.get(i));
        }
        return numbers;
    }
}
