package io.culver.model;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The name that a user logs in with, normalized to lower case and NFKC. RFC 8265 §3.3 */
public record LoginName(String value) {
    /** Maximum length in characters: addresses of RFC 5321 §4.5.3.1 fit. */
    public static final int MAX_LENGTH = 254;

    /** Maximum length before normalization, which can shorten a name. */
    private static final int MAX_WRITTEN = 4 * MAX_LENGTH;

    public LoginName {
        if (value.length() > MAX_WRITTEN) {
            throw new IllegalArgumentException("login name length out of range");
        }
        // Normalized twice, as some letters compose with their accents in lower case only.
        value = normal(normal(value).toLowerCase(Locale.ROOT));
        if (value.isEmpty() || value.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("login name length out of range");
        }
        if (value.codePoints().anyMatch(LoginName::isForbidden)) {
            throw new IllegalArgumentException("login name has a character that is not allowed");
        }
    }

    /**
     * This name, then the same with the other spellings of its domain, if that is
     * internationalized: in Unicode, and with {@code xn--}. Names are stored as they were written,
     * so all must be looked up.
     */
    public List<LoginName> spellings() {
        int domain = value.lastIndexOf('@') + 1;
        if (domain == 0 || !DomainSpelling.isInternational(value.substring(domain))) {
            return List.of(this);
        }
        Optional<LoginName> ascii = DomainSpelling.ascii(value.substring(domain)).flatMap(this::in);
        return Stream.concat(Stream.of(this, unicode()), ascii.stream()).distinct().toList();
    }

    /** The spelling with the domain in Unicode, which all spellings of a name have in common. */
    public LoginName unicode() {
        int domain = value.lastIndexOf('@') + 1;
        return domain == 0 || !DomainSpelling.isInternational(value.substring(domain))
                ? this
                : in(DomainSpelling.unicode(value.substring(domain))).orElse(this);
    }

    /** Empty if the name would be too long. */
    private Optional<LoginName> in(String domain) {
        return Optional.of(value.substring(0, value.lastIndexOf('@') + 1) + domain)
                .filter(it -> it.length() <= MAX_LENGTH)
                .map(LoginName::new);
    }

    private static String normal(String text) {
        return Normalization.of(text, Normalizer.Form.NFKC);
    }

    private static boolean isForbidden(int c) {
        return Character.isISOControl(c)
                || Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || !Character.isDefined(c)
                || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE);
    }

    @Override
    public String toString() {
        return value;
    }
}
