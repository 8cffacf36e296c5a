package io.culver.node.admin.domain;

import io.culver.accounts.store.Registry;
import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Table;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How the console looks for the users of each domain. The logo has a row of its own, as each page
 * reads the rest.
 */
public record Brands(Registry registry) {
    /** The largest logo. */
    public static final int LOGO_OCTETS = 128 * 1024;

    /** A host itself, and the domains above it. */
    private static final int LEVELS = 3;

    private static final String BRAND = "brand";
    private static final String LOGO = "logo";

    /** By how their files begin. SVG is not among them, as it can have scripts. */
    private static final Map<String, String> TYPES =
            Map.of(
                    "\\x89PNG\r\n\\x1a\n",
                    "image/png",
                    "\\xff\\xd8\\xff",
                    "image/jpeg",
                    "RIFF....WEBP",
                    "image/webp");

    /**
     * What differs from Culver's own look.
     *
     * @param logo changes with the picture; absent without one
     */
    public record Brand(
            DomainName domain,
            Optional<String> name,
            Optional<String> colour,
            Optional<String> logo) {}

    public record Logo(String type, String base64) {
        /** Fails with {@code TOO_BIG} or {@code INVALID}. */
        static Logo of(byte[] octets) {
            if (octets.length > LOGO_OCTETS) {
                throw new MailException(
                        MailError.TOO_BIG,
                        "arguments.logo: can have " + LOGO_OCTETS / 1024 + " KiB");
            }
            String text = new String(octets, StandardCharsets.ISO_8859_1);
            return TYPES.entrySet().stream()
                    .filter(it ->
                            Pattern.compile(it.getKey(), Pattern.DOTALL).matcher(text).lookingAt())
                    .findAny()
                    .map(it -> new Logo(it.getValue(), Base64.getEncoder().encodeToString(octets)))
                    .orElseThrow(() ->
                            new MailException(
                                    MailError.INVALID,
                                    "arguments.logo: give a picture in PNG, JPEG or WebP"));
        }
    }

    Optional<Brand> find(DomainName domain) {
        return table(domain, Brand.class).findIfSound(BRAND);
    }

    /** The brand of a user's domain, or else of the nearest domain of the console's host name. */
    public Optional<Brand> nearest(Optional<DomainName> own, String host) {
        Stream<DomainName> ofHost =
                Stream.iterate(host, it -> !it.isEmpty(), it -> it.replaceFirst("^[^.]*\\.?", ""))
                        .limit(LEVELS)
                        .map(DomainName::new);
        return Stream.concat(own.stream(), ofHost).flatMap(it -> find(it).stream()).findFirst();
    }

    Optional<Logo> logo(DomainName domain) {
        return table(domain, Logo.class).findIfSound(LOGO);
    }

    Brand change(DomainName domain, UnaryOperator<Brand> change) {
        var plain = new Brand(domain, Optional.empty(), Optional.empty(), Optional.empty());
        return table(domain, Brand.class)
                .update(
                        BRAND,
                        row ->
                                Optional.of(change.apply(row.orElse(plain)))
                                        .filter(it -> !it.equals(plain)))
                .orElse(plain);
    }

    void setLogo(DomainName domain, Optional<Logo> logo) {
        table(domain, Logo.class).putOrDelete(LOGO, logo);
    }

    private <T extends Record> Table<T> table(DomainName domain, Class<T> type) {
        return new Table<>(registry, DomainSections.BRAND.at(domain), type);
    }
}
