package io.culver.imap.base;

import io.culver.imap.protocol.Enableable;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;

/**
 * What IMAP4rev2 adds to IMAP4rev1. It includes several extensions that IMAP4rev1 clients look for
 * by name; those that only change a base command are announced here. RFC 9051 §E
 */
public final class Imap4Rev2 implements Extension {
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("IMAP4rev2", Enableable.IMAP4REV2::isOffered)
                .enable(Enableable.IMAP4REV2)
                .capability("SASL-IR") // RFC 4959
                .capability("UIDPLUS") // RFC 4315
                .capability("CHILDREN") // RFC 3348
                .capability("LIST-EXTENDED") // RFC 5258
                .capability("LIST-STATUS") // RFC 5819
                .capability("SPECIAL-USE"); // RFC 6154
        grammar.listReturnOption(new StatusReturnOption(grammar.statusItems()));
        StatusCounter.REV2.forEach(grammar::statusItem);
    }
}
