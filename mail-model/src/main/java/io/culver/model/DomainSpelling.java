package io.culver.model;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The two spellings of an internationalized domain, such as {@code bücher.example} and {@code
 * xn--bcher-kva.example}. Unlike with {@link java.net.IDN}, {@code faß.de} is not {@code fass.de}.
 * RFC 5890 §2.3.2.1
 */
public final class DomainSpelling {
    private static final String PREFIX = "xn--";

    /** RFC 1035 §2.3.4 */
    private static final int LABEL_OCTETS = 63;

    /**
     * Letters, marks, digits and hyphens, what some scripts need between them, and the symbols of
     * older domains. RFC 5892 §2.1, §2.6, §2.8
     */
    private static final Pattern LABEL =
            Pattern.compile(
                    "(?![-\\p{M}])[-\\p{L}\\p{M}\\p{Nd}\\p{So}\u200C\u200D\u00B7\u0375\u05F3\u05F4\u30FB"
                            + "\u06FD\u06FE\u0F0B\u3007]{1,63}(?<!-)");

    private DomainSpelling() {}

    /**
     * The domain with A-labels. Labels in ASCII stay as they are. Empty if another label is too
     * long, or has a character that domains cannot have. RFC 5891 §5
     */
    public static Optional<String> ascii(String domain) {
        List<String> labels = new ArrayList<>();
        for (String label : labels(domain)) {
            Optional<String> ascii = isAscii(label) ? Optional.of(label) : encode(normal(label));
            if (ascii.isEmpty()) {
                return Optional.empty();
            }
            labels.add(ascii.get());
        }
        return Optional.of(String.join(".", labels));
    }

    /** The domain with U-labels. All that is not a valid A-label stays as it is. */
    public static String unicode(String domain) {
        return labels(domain).stream()
                .map(label -> decode(label.toLowerCase(Locale.ROOT)).orElse(label))
                .collect(Collectors.joining("."));
    }

    /** Whether a domain in lower case may have another spelling. */
    static boolean isInternational(String domain) {
        return !isAscii(domain) || domain.contains(PREFIX);
    }

    private static List<String> labels(String domain) {
        return List.of(domain.split("\\.", -1));
    }

    private static Optional<String> encode(String label) {
        return Optional.of(label)
                .filter(LABEL.asMatchPredicate())
                .map(it -> isAscii(it) ? it : PREFIX + Punycode.encode(it))
                .filter(it -> it.length() <= LABEL_OCTETS);
    }

    /** Only what encodes to the same text again: two A-labels are never one domain. */
    private static Optional<String> decode(String label) {
        return Optional.of(label)
                .filter(it -> it.startsWith(PREFIX) && it.length() <= LABEL_OCTETS)
                .flatMap(it -> Punycode.decode(it.substring(PREFIX.length())))
                .filter(it -> it.equals(normal(it)) && encode(it).equals(Optional.of(label)));
    }

    /** As users' input is mapped. RFC 5895 §2 */
    private static String normal(String label) {
        String lower = Normalization.of(label, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return Normalization.of(lower, Normalizer.Form.NFKC);
    }

    private static boolean isAscii(String label) {
        return label.chars().allMatch(it -> it < 0x80);
    }
}
