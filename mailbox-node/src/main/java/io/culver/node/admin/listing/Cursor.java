package io.culver.node.admin.listing;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.Optional;

/**
 * Where a list of accounts continues.
 *
 * @param domain whose index is read; absent while the whole directory is scanned
 * @param position in that; absent at its beginning
 */
record Cursor(Optional<DomainName> domain, Optional<LoginName> position) {
    /** Fails with {@code INVALID}. */
    static Cursor parse(String text) {
        int space = text.indexOf(' ');
        try {
            if (space >= 0) {
                return new Cursor(
                        nonEmpty(text.substring(0, space)).map(DomainName::new),
                        nonEmpty(text.substring(space + 1)).map(LoginName::new));
            }
        } catch (IllegalArgumentException _) {
            // It is refused below.
        }
        throw invalid();
    }

    static MailException invalid() {
        return new MailException(
                MailError.INVALID, "arguments.after: give the value of next in the page before");
    }

    private static Optional<String> nonEmpty(String text) {
        return Optional.of(text).filter(it -> !it.isEmpty());
    }

    Cursor at(LoginName other) {
        return new Cursor(domain, Optional.of(other));
    }

    /** Names have no spaces. */
    String text() {
        return domain.map(DomainName::value).orElse("")
                + " "
                + position.map(LoginName::value).orElse("");
    }
}
