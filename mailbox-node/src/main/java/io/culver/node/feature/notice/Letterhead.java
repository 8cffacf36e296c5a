package io.culver.node.feature.notice;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.sieve.MailLines;
import io.culver.node.admin.domain.Brands;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whom a notice is for, and whom it is from.
 *
 * @param user absent if the account was renamed a moment ago
 * @param domain the user's
 */
record Letterhead(
        Optional<LoginName> user,
        Optional<DomainName> domain,
        Optional<Brands.Brand> brand,
        URI console) {
    /** The console's own. */
    private static final String COLOUR = "#1f5c73";

    /** Addresses that need neither quotes nor UTF-8. RFC 5322 §3.4.1 */
    private static final Pattern PLAIN = Pattern.compile("[\\w.!#$%&'*+/=?^`{|}~-]+@[a-z0-9.-]+");

    String provider() {
        return brand.flatMap(Brands.Brand::name).orElse(host());
    }

    String colour() {
        return brand.flatMap(Brands.Brand::colour).orElse(COLOUR);
    }

    /** The fields From and To, with their line ends. */
    String fields() {
        String from = address("postmaster").orElse("postmaster@" + console.getHost());
        String to = user.flatMap(it -> address(it.value())).orElse("undisclosed-recipients:;");
        return MailLines.addressField("From", provider(), from)
                + MailLines.addressField("To", "", to);
    }

    private Optional<String> address(String name) {
        String whole = name.contains("@") ? name : name + "@" + host();
        return Stream.of(whole)
                .filter(it -> it.length() <= LoginName.MAX_LENGTH)
                .flatMap(it -> new LoginName(it).spellings().stream())
                .map(LoginName::value)
                .filter(PLAIN.asMatchPredicate())
                .findFirst();
    }

    private String host() {
        return domain.map(DomainName::value).orElse(console.getHost());
    }
}
