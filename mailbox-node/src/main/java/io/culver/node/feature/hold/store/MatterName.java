package io.culver.node.feature.hold.store;

import io.culver.model.DomainName;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.TextValue;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a matter, such as {@code order-17}. That of a domain's matter ends with the domain:
 * {@code order-17@example.org}.
 */
public record MatterName(String value) implements TextValue, Audit.Subject {
    /** The help text of the argument. */
    public static final String TEXT =
            "The matter, such as order-17. A domain's own is NAME@DOMAIN.";

    private static final int LENGTH = 80;
    private static final Pattern LOCAL =
            Pattern.compile("[a-z0-9][-a-z0-9._]{0," + (LENGTH - 1) + "}");

    public MatterName {
        String[] parts = value.toLowerCase(Locale.ROOT).split("@", 2);
        if (!LOCAL.matcher(parts[0]).matches()) {
            throw new IllegalArgumentException(
                    "a matter's name has up to "
                            + LENGTH
                            + " letters, digits, dots, hyphens and underscores, such as order-17: "
                            + value);
        }
        value = parts.length == 1 ? parts[0] : parts[0] + "@" + new DomainName(parts[1]);
    }

    public Optional<DomainName> domain() {
        int at = value.indexOf('@');
        return at < 0 ? Optional.empty() : Optional.of(new DomainName(value.substring(at + 1)));
    }

    public MatterName in(DomainName domain) {
        return new MatterName(withoutDomain() + "@" + domain);
    }

    MatterName withoutDomain() {
        return new MatterName(value.split("@", 2)[0]);
    }

    /** A name without a domain that no other matter has. */
    MatterName withId(String id) {
        String local = withoutDomain().value;
        return new MatterName(
                local.substring(0, Math.min(local.length(), LENGTH - id.length() - 1)) + "-" + id);
    }

    /** The target has a space, which no name of an account has. */
    @Override
    public Audit audit(String action) {
        return new Audit(action, "matter " + value, "", "");
    }

    @Override
    public String toString() {
        return value;
    }
}
