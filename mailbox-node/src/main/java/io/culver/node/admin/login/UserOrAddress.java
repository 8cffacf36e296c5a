package io.culver.node.admin.login;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.Scoped;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.TextValue;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/** Whose wrong passwords are counted: a login name, or a client's address or network. */
public record UserOrAddress(String value) implements TextValue, Scoped {
    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}|[0-9a-fA-F.]*+:.*");

    public UserOrAddress {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("give a login name or an address");
        }
        var _ = counted(value);
    }

    /** The login name in a text; empty if that is an address, or empty. */
    static Optional<LoginName> userIn(String text) {
        boolean isAddress = text.indexOf('/') >= 0 || ADDRESS.matcher(text).matches();
        return isAddress || text.isEmpty() ? Optional.empty() : Optional.of(new LoginName(text));
    }

    /** The name under which the wrong passwords are counted. */
    String counted() {
        return counted(value);
    }

    private static String counted(String text) {
        return userIn(text)
                .map(it -> it.unicode().value())
                .orElseGet(() ->
                        (text.indexOf('/') >= 0
                                        ? Network.parse(text)
                                        : Network.ofSite(InetAddress.ofLiteral(text)))
                                .toString());
    }

    /** An address guesses in all domains. */
    @Override
    public void requireVisible(Caller caller, Access access) {
        Optional<LoginName> user = userIn(value);
        if (user.isPresent()) {
            access.requireAccount(caller, user.get(), true);
        } else if (!caller.hasAllDomains()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "releasing an address needs the rights for all domains");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
