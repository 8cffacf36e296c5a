package io.culver.node.feature.hold.evidence;

import io.culver.mime.text.FoldedMail;
import io.culver.model.DomainSpelling;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.SearchCriteria;
import io.culver.node.feature.hold.Custodian;
import io.culver.node.frame.api.WrongUsage;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Selects messages. Each criterion that is given must match, by any of its values.
 *
 * @param custodians names or ids. No {@code LoginName}, as a task ends with the accounts that it
 *     names
 * @param withDocuments whether messages that cannot be searched in full count as found
 */
public record Query(
        List<String> custodians,
        Optional<Instant> since,
        Optional<Instant> before,
        List<String> from,
        List<String> to,
        List<String> address,
        List<String> subject,
        List<String> text,
        boolean withDocuments) {
    public static final Query ALL =
            new Query(
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    false);

    public Query {
        if (since.isPresent() && before.isPresent() && !since.get().isBefore(before.get())) {
            throw new WrongUsage("--before must be later than --since");
        }
        custodians = checked("--custodian", custodians);
        from = checked("--from", from);
        to = checked("--to", to);
        address = checked("--address", address);
        subject = checked("--subject", subject);
        text = checked("--text", text);
    }

    private static List<String> checked(String option, List<String> values) {
        if (values.size() > EvidenceLimits.VALUES) {
            throw new WrongUsage(option + " may be given " + EvidenceLimits.VALUES + " times");
        }
        if (values.stream().anyMatch(String::isBlank)) {
            throw new WrongUsage(option + " is empty");
        }
        return List.copyOf(values);
    }

    /** Fails with {@code NO_SUCH_ACCOUNT}. */
    List<Custodian> choose(List<Custodian> all) {
        for (String name : custodians) {
            if (all.stream().noneMatch(it -> isNamed(it, name))) {
                throw new MailException(
                        MailError.NO_SUCH_ACCOUNT,
                        "the matter has no account "
                                + name
                                + ": give a name or an id from 'hold show'");
            }
        }
        return all.stream()
                .filter(this::includes)
                .sorted(Comparator.comparing(it -> it.login().value()))
                .toList();
    }

    private boolean includes(Custodian custodian) {
        return custodians.isEmpty() || custodians.stream().anyMatch(it -> isNamed(custodian, it));
    }

    private static boolean isNamed(Custodian it, String name) {
        return name.equalsIgnoreCase(it.login().value()) || name.equals(it.id().toString());
    }

    boolean includes(Instant received) {
        return overlaps(received, received);
    }

    boolean overlaps(Instant first, Instant last) {
        return since.filter(last::isBefore).isEmpty() && before.map(first::isBefore).orElse(true);
    }

    boolean needsHeader() {
        return !(from.isEmpty() && to.isEmpty() && address.isEmpty() && subject.isEmpty());
    }

    /** Needs only fields that a slim meta has. */
    boolean matchesHeader(FoldedMail mail) {
        return isInAny(mail, spellings(from), "from", "sender")
                && isInAny(mail, spellings(to), "to", "cc", "bcc", "delivered-to")
                && isInAny(
                        mail,
                        spellings(address),
                        "from",
                        "sender",
                        "reply-to",
                        "to",
                        "cc",
                        "bcc",
                        "delivered-to")
                && isInAny(mail, subject, "subject");
    }

    /** Any of them may match. */
    List<SearchCriteria.Text> texts() {
        return text.stream().map(SearchCriteria.Text::new).toList();
    }

    /** Mail has an international domain in either spelling. */
    private static List<String> spellings(List<String> addresses) {
        Set<String> all = new LinkedHashSet<>(addresses);
        for (String it : addresses) {
            int at = it.lastIndexOf('@') + 1;
            String domain = it.substring(at).toLowerCase(Locale.ROOT);
            all.add(it.substring(0, at) + DomainSpelling.unicode(domain));
            DomainSpelling.ascii(domain).ifPresent(ascii -> all.add(it.substring(0, at) + ascii));
        }
        return List.copyOf(all);
    }

    private static boolean isInAny(FoldedMail mail, List<String> values, String... fields) {
        for (String value : values) {
            for (String field : fields) {
                if (mail.contains(new SearchCriteria.Header(field, value))) {
                    return true;
                }
            }
        }
        return values.isEmpty();
    }

    /** Whether it chooses messages by more than their account and time. */
    boolean hasWords() {
        return needsHeader() || !text.isEmpty();
    }
}
