package io.culver.search.extract;

import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An attached document.
 *
 * @param key identifies the document, also in copies of its message
 * @param octets opens the decoded content; reading it may throw {@link
 *     io.culver.model.MailException}
 * @param time the processor time that a worker may use
 * @param used receives the processor time that a worker has used
 * @param parts receives the text of a long document
 */
public record Document(
        String key,
        DocumentHead head,
        Supplier<InputStream> octets,
        Duration time,
        Consumer<Duration> used,
        DocumentText.Parts parts) {}
