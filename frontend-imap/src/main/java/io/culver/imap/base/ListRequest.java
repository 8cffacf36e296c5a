package io.culver.imap.base;

import io.culver.imap.protocol.ListReturnOption;
import java.util.List;

/**
 * The arguments of LIST. RFC 9051 §6.3.9
 *
 * @param isExtended whether the client used the syntax of LIST-EXTENDED
 * @param extensionOptions return options of extensions
 */
record ListRequest(
        boolean isExtended,
        Selection selection,
        List<ListPattern> patterns,
        boolean returnSubscribed,
        List<ListReturnOption.Wanted> extensionOptions) {

    ListRequest {
        patterns = List.copyOf(patterns);
        extensionOptions = List.copyOf(extensionOptions);
    }

    /**
     * {@code list-select-opts}
     *
     * @param isRecursive whether the client sent RECURSIVEMATCH
     */
    record Selection(boolean isSubscribed, boolean isSpecialUse, boolean isRecursive) {

        boolean isMetBy(MailboxTree.Node mailbox) {
            return (!isSubscribed || mailbox.isSubscribed())
                    && (!isSpecialUse || mailbox.use().isPresent())
                    && (mailbox.exists() || isSubscribed);
        }

        /** Whether missing parents of mailboxes are listed, too. RFC 9051 §6.3.9 */
        boolean includesMissingParents() {
            return !isSubscribed && !isSpecialUse;
        }
    }

    boolean matches(String name, char separator) {
        return patterns.stream().anyMatch(pattern -> pattern.matches(name, separator));
    }
}
