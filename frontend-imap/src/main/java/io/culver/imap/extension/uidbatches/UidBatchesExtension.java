package io.culver.imap.extension.uidbatches;

import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;

/** UIDBATCHES: clients divide a mailbox into batches without message numbers. RFC 10022 */
public final class UidBatchesExtension implements Extension {
    /**
     * {@code capability =/ "UIDBATCHES"}, {@code command-select =/ message-batches} RFC 10022 §4
     */
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("UIDBATCHES").command(new UidBatches());
    }
}
