package io.culver.sieve.extension;

import io.culver.mime.HeaderField;
import io.culver.model.DomainSpelling;
import io.culver.sieve.language.MailAddress;
import io.culver.sieve.language.Run;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Which messages get an automatic reply. RFC 5230 §4.5, §4.6 */
final class ReplyRules {
    private static final List<String> OF_RECIPIENTS =
            List.of("To", "Cc", "Bcc", "Resent-To", "Resent-Cc", "Resent-Bcc");

    private static final Set<String> ROBOTS =
            Set.of(
                    "mailer-daemon",
                    "listserv",
                    "majordomo",
                    "noreply",
                    "no-reply",
                    "donotreply",
                    "do-not-reply",
                    "bounce",
                    "bounces");

    private static final Set<String> BULK = Set.of("bulk", "junk", "list");

    /** The keyword, which comments and parameters may follow. */
    private static final Pattern NO = Pattern.compile("no(?![^ \t(;])");

    private ReplyRules() {}

    /**
     * Whether the message seems to be written by a person and addressed to the user.
     *
     * @param more further addresses of the user, which the script names
     */
    static boolean allow(Run run, List<String> more) {
        String sender = addressKey(run.delivery().sender());
        Set<String> own = new HashSet<>();
        own.add(addressKey(run.delivery().recipient()));
        run.account().addresses().forEach(address -> own.add(addressKey(address)));
        more.forEach(address -> own.add(addressKey(address)));
        return !sender.isEmpty()
                && !own.contains(sender)
                && !isRobot(sender)
                && !isAutomatic(run)
                && isAddressed(run, own);
    }

    private static boolean isRobot(String sender) {
        String local = MailAddress.ofEnvelope(sender).local().replaceFirst("\\+.*", "");
        return ROBOTS.contains(local) || local.startsWith("owner-") || local.endsWith("-request");
    }

    private static boolean isAutomatic(Run run) {
        boolean isOfList =
                run.header().all(run).stream()
                        .anyMatch(field -> key(field.name()).startsWith("list-"));
        return isOfList
                || isAutoSubmitted(run)
                || values(run, "Precedence").stream().anyMatch(BULK::contains)
                || values(run, "X-Auto-Response-Suppress").stream()
                        .anyMatch(value -> value.contains("all") || value.contains("oof"));
    }

    /** Whether the message says that a program has sent it. RFC 3834 §5 */
    static boolean isAutoSubmitted(Run run) {
        return values(run, "Auto-Submitted").stream()
                .anyMatch(value -> !NO.matcher(value).lookingAt());
    }

    private static List<String> values(Run run, String name) {
        return run.header().all(run, name).stream()
                .map(field -> key(field.value().octets()))
                .toList();
    }

    private static boolean isAddressed(Run run, Set<String> own) {
        return OF_RECIPIENTS.stream()
                .flatMap(name -> run.header().all(run, name).stream())
                .flatMap((HeaderField field) -> MailAddress.in(field).stream())
                .anyMatch(address -> own.contains(addressKey(address.toString())));
    }

    /** The same for both spellings of a domain: the envelope often has the other one. */
    private static String addressKey(String address) {
        String text = key(address);
        int domain = text.lastIndexOf('@') + 1;
        return text.substring(0, domain) + DomainSpelling.unicode(text.substring(domain));
    }

    /** By character: String.toLowerCase takes quadratic time for a text full of sigmas. */
    private static String key(String text) {
        var key = new StringBuilder(text.length());
        text.codePoints()
                .map(Character::toUpperCase)
                .map(Character::toLowerCase)
                .forEach(key::appendCodePoint);
        return key.toString().strip();
    }
}
