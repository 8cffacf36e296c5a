package io.culver.node.feature.past.history;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MetaPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/** Reads the envelopes of an account's contents. Those that are damaged or swept are left out. */
public final class Envelopes {
    private static final Set<MetaPart> PARTS = Set.of(MetaPart.ENVELOPE);

    private final MessageStore metas;
    private final AccountId account;

    public Envelopes(MessageStore metas, AccountId account) {
        this.metas = metas;
        this.account = account;
    }

    /** Passes on the envelopes in this order. */
    public void read(List<EmailId> emails, BiConsumer<EmailId, Envelope> out) {
        var _ =
                readWhile(
                        emails,
                        (email, envelope) -> {
                            out.accept(email, envelope);
                            return true;
                        });
    }

    /** Ends, and returns false, when the receiver does. */
    boolean readWhile(List<EmailId> emails, BiPredicate<EmailId, Envelope> receiver) {
        for (int from = 0; from < emails.size(); ) {
            List<EmailId> batch =
                    emails.subList(
                            from, Math.min(from + MailboxLimits.METAS_PER_READ, emails.size()));
            MetaPage page = metas.get(account, batch, PARTS);
            for (EmailId email : batch.subList(0, page.covered())) {
                Optional<Envelope> envelope =
                        Optional.ofNullable(page.found().get(email))
                                .flatMap(it -> it.parts(PARTS).envelope());
                if (envelope.isPresent() && !receiver.test(email, envelope.get())) {
                    return false;
                }
            }
            from += page.covered();
        }
        return true;
    }

    /** Those of the contents that have this Message-ID, with or without angle brackets. */
    List<EmailId> withMessageId(String messageId, List<EmailId> emails) {
        Optional<String> wanted = Optional.of(bare(messageId));
        List<EmailId> found = new ArrayList<>();
        read(
                emails,
                (email, envelope) -> {
                    if (envelope.messageId().map(it -> bare(it.toString())).equals(wanted)) {
                        found.add(email);
                    }
                });
        return found;
    }

    private static String bare(String messageId) {
        String text = messageId.strip();
        return text.startsWith("<") && text.endsWith(">")
                ? text.substring(1, text.length() - 1)
                : text;
    }
}
