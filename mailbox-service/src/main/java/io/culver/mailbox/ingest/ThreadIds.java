package io.culver.mailbox.ingest;

import io.culver.mime.HeaderBlock;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.RawText;
import io.culver.model.Sha256;
import io.culver.model.ThreadId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hashes of the ids in a message's header. RFC 8474 §5.2, RFC 5322 §3.6.4
 *
 * @param parent the last id of References, else the first of In-Reply-To
 * @param root the first id of References, else of In-Reply-To; absent unless the message is a reply
 */
public record ThreadIds(Optional<Long> own, Optional<Long> parent, Optional<Long> root) {
    private static final String REFERENCES = "References";

    static ThreadIds in(MessageMeta meta) {
        Optional<String> references =
                meta.header()
                        .map(header -> HeaderBlock.of(header.toBytes(), REFERENCES))
                        .flatMap(header -> header.value(REFERENCES))
                        .map(RawText::octets);
        Optional<Long> replied =
                meta.envelope().inReplyTo().map(RawText::octets).flatMap(ThreadIds::firstId);
        return new ThreadIds(
                meta.envelope().messageId().map(RawText::octets).flatMap(ThreadIds::firstId),
                references
                        .flatMap(it -> firstId(it.substring(Math.max(0, it.lastIndexOf('<')))))
                        .or(() -> replied),
                references.flatMap(ThreadIds::firstId).or(() -> replied));
    }

    /**
     * The thread by the header alone, as versions before 0.4 compute it.
     *
     * @param email identifies the thread if the message has no message id
     */
    ThreadId thread(EmailId email) {
        return root.or(() -> own).map(ThreadId::new).orElseGet(() -> ThreadId.alone(email));
    }

    /** The first of these that has a link decides the thread. */
    Stream<Long> all() {
        return Stream.of(own, parent, root).flatMap(Optional::stream);
    }

    /** The first {@code msg-id}, without angle brackets and white space from folding. */
    private static Optional<Long> firstId(String field) {
        int start = field.indexOf('<');
        int end = field.indexOf('>', start);
        if (start < 0 || end < 0) {
            return Optional.empty();
        }
        String id = field.substring(start + 1, end).replace(" ", "").replace("\t", "");
        return id.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ByteBuffer.wrap(Sha256.create().digest(new RawText(id).toBytes()))
                                .getLong());
    }
}
