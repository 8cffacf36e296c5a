package io.culver.imap.extension.catenate;

import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.model.DataSize;

/** CATENATE: APPEND assembles a message from new text and parts of stored messages. RFC 4469 */
public final class CatenateExtension implements Extension {

    private final DataSize largest;
    private final LimitHits hits;

    /**
     * @param largest the maximum size of a message
     */
    public CatenateExtension(DataSize largest, LimitHits hits) {
        this.largest = largest;
        this.hits = hits;
    }

    /**
     * {@code capability =/ "CATENATE"}, {@code append-data =/ "CATENATE" …} RFC 4469 §5; {@code
     * capability =/ "URL-PARTIAL"} RFC 5550 §5.7.1
     */
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("CATENATE")
                .capability("URL-PARTIAL")
                .appendForm(new AppendCatenate(grammar, largest, hits));
    }
}
