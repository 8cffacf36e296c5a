package io.culver.imap.protocol;

import io.culver.imap.wire.ArgumentReader;
import io.culver.model.ListedMailbox;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A return option of LIST that adds a response for each mailbox. {@code return-option =/} RFC 5258
 * §6
 */
public interface ListReturnOption extends Named {

    /** Parses what follows the name. */
    Wanted parse(ArgumentReader in);

    /** An option as one client has given it. */
    @FunctionalInterface
    interface Wanted {
        /**
         * Begins a LIST; the result is called for each of the mailboxes, after its LIST response.
         *
         * @param mailboxes those that are listed and exist
         */
        BiConsumer<ListedMailbox, Responder> begin(
                State.LoggedIn state, List<ListedMailbox> mailboxes);
    }
}
