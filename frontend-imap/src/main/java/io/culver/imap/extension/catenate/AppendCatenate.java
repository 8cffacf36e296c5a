package io.culver.imap.extension.catenate;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.AppendForm;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.WordMap;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * A message assembled from parts: {@code append-data =/ "CATENATE" SP "(" cat-part *(SP cat-part)
 * ")"} RFC 4469 §5
 */
final class AppendCatenate implements AppendForm {

    private final Grammar grammar;
    private final DataSize largest;
    private final LimitHits hits;

    /**
     * @param grammar defines the forms that a text part may have
     * @param largest the maximum size of a message
     */
    AppendCatenate(Grammar grammar, DataSize largest, LimitHits hits) {
        this.grammar = grammar;
        this.largest = largest;
        this.hits = hits;
    }

    @Override
    public String name() {
        return "CATENATE";
    }

    @Override
    public void begin(ArgumentReader in) {
        in.space().open();
    }

    /**
     * Collects all parts first: the store must know the size of the message before it receives an
     * octet.
     */
    @Override
    public void store(ArgumentReader in, State.LoggedIn user, Target target) {
        try (Lease lease = TransferClient.current().lease()) {
            var parts =
                    new CatenatedParts(
                            new UrlResolver(user.account(), in.names()), largest, lease, hits);
            do {
                part(in, user, parts);
            } while (in.accept(' '));
            in.close();
            parts.writeTo(target.begin(parts.size()));
        }
    }

    /** {@code cat-part = text-literal / url / utf8-literal} RFC 4469 §5, RFC 6855 §4 */
    private void part(ArgumentReader in, State.LoggedIn user, CatenatedParts parts) {
        WordMap<AppendForm> forms = grammar.appendForms().byName();
        AppendForm literal = forms.find(LITERAL).orElseThrow();
        if (in.acceptKeyword("URL")) {
            in.space();
            parts.addStored(in.isStreamNext() ? url(in, user, literal) : in.astring());
        } else if (in.acceptKeyword("TEXT")) {
            in.space();
            literal.store(in, user, parts::addText);
        } else {
            AppendForm other =
                    in.keyword(forms)
                            .filter(form -> !form.equals(this))
                            .orElseThrow(() -> in.error("TEXT or URL"));
            other.begin(in);
            other.store(in, user, parts::addText);
        }
    }

    /** Reads a URL sent as a literal. Such a URL arrives in pieces, as a message does. */
    private static String url(ArgumentReader in, State.LoggedIn user, AppendForm literal) {
        var url = new ByteArrayOutputStream();
        literal.store(
                in,
                user,
                size -> {
                    if (size.octets() > FrontendLimits.LINE) {
                        throw new MailException(MailError.TOO_BIG, "URL is too long");
                    }
                    return url::writeBytes;
                });
        return url.toString(StandardCharsets.UTF_8);
    }
}
