package io.culver.imap.extension.catenate;

import io.culver.imap.base.fetch.StoredSection;
import io.culver.imap.protocol.CommandFailedException;
import io.culver.imap.protocol.Reply;
import io.culver.imap.store.Account;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.wire.ImapSyntaxException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the messages and parts that URLs name, in the user's own mail. The last mailbox stays open,
 * because the URLs in one command usually name the same mailbox.
 */
final class UrlResolver {

    private final Account account;
    private final NameForm names;
    private Optional<Opened> last = Optional.empty();

    private record Opened(MailboxName name, OpenMailbox mailbox) {}

    UrlResolver(Account account, NameForm names) {
        this.names = names;
        this.account = account;
    }

    /** Fails with BADURL if the URL names no existing message or part. RFC 4469 §4.1 */
    StoredSection find(String url) {
        try {
            return MessageUrl.parse(url, names).flatMap(this::find).orElseThrow(() -> refusal(url));
        } catch (ImapSyntaxException noSection) {
            throw refusal(url);
        } catch (MailException failure) {
            boolean isGone =
                    failure.error() == MailError.NO_SUCH_MAILBOX
                            || failure.error() == MailError.NO_SUCH_MESSAGE;
            throw isGone ? refusal(url) : failure;
        }
    }

    private static CommandFailedException refusal(String url) {
        return new CommandFailedException(
                Reply.no(new BadUrlCode(url), "No such message or part").status());
    }

    private Optional<StoredSection> find(MessageUrl url) {
        OpenMailbox mailbox = open(url.mailbox());
        boolean isStale =
                url.uidValidity()
                        .filter(it -> !it.equals(mailbox.snapshot().status().uidValidity()))
                        .isPresent();
        return isStale ? Optional.empty() : StoredSection.find(url.section(), mailbox, url.uid());
    }

    private OpenMailbox open(MailboxName name) {
        Opened opened =
                last.filter(it -> it.name().equals(name))
                        .orElseGet(() -> new Opened(name, account.open(name, false)));
        last = Optional.of(opened);
        return opened.mailbox();
    }

    void read(StoredSection section, Consumer<byte[]> piece) {
        section.read(last.orElseThrow().mailbox(), piece);
    }
}
