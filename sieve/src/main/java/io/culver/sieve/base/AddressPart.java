package io.culver.sieve.base;

import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.MailAddress;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The compared part of an address. RFC 5228 §2.7.4, RFC 5233 §4 */
enum AddressPart {
    ALL,
    LOCALPART,
    DOMAIN,
    USER,
    DETAIL;

    private static final char SEPARATOR = '+';

    /** Takes {@code [ADDRESS-PART]} from the tags. */
    static AddressPart parse(Arguments in) {
        AddressPart found = ALL;
        int parts = 0;
        for (AddressPart part : values()) {
            boolean isSubaddress = part == USER || part == DETAIL;
            if (in.flag(part.name().toLowerCase(Locale.ROOT), isSubaddress ? "subaddress" : "")) {
                found = part;
                parts++;
            }
        }
        if (parts > 1) {
            throw in.error("a test has only one of :all, :localpart, :domain, :user and :detail");
        }
        return found;
    }

    /**
     * This part of each address. {@code :detail} skips addresses without a detail; all parts but
     * {@code :all} skip texts that are not addresses.
     */
    List<String> of(List<MailAddress> addresses) {
        return addresses.stream().flatMap(this::of).toList();
    }

    private Stream<String> of(MailAddress address) {
        String local = address.local();
        int separator = local.indexOf(SEPARATOR);
        if (this != ALL && address.domain().isEmpty() != local.isEmpty()) {
            return Stream.empty();
        }
        return switch (this) {
            case ALL -> Stream.of(address.toString());
            case LOCALPART -> Stream.of(local);
            case DOMAIN -> Stream.of(address.domain());
            case USER -> Stream.of(separator < 0 ? local : local.substring(0, separator));
            case DETAIL ->
                    separator < 0 ? Stream.empty() : Stream.of(local.substring(separator + 1));
        };
    }
}
