package io.culver.accounts.directory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Postfix turns ß into ss, and a final ς into σ, before it asks. So it cannot tell such twins
 * apart.
 */
public final class FoldedNames {
    private static final Pattern FOLDED = Pattern.compile("ss|σ(?!\\p{L})");

    /** Each place doubles the names to look up. */
    private static final int PLACES = 4;

    private FoldedNames() {}

    /** The other names that Postfix takes for this one. None for most. */
    public static List<LoginName> twinsOf(LoginName name) {
        String own = name.unicode().value();
        List<String> all = new ArrayList<>(List.of(own.replace("ß", "ss").replace('ς', 'σ')));
        // From the end, so that the earlier places keep their offsets.
        for (MatchResult place :
                FOLDED.matcher(all.getFirst()).results().limit(PLACES).toList().reversed()) {
            String letter = place.group().equals("ss") ? "ß" : "ς";
            List.copyOf(all)
                    .forEach(it ->
                            all.add(
                                    it.substring(0, place.start())
                                            + letter
                                            + it.substring(place.end())));
        }
        return all.stream()
                .filter(it -> !it.equals(own) && it.length() <= LoginName.MAX_LENGTH)
                .map(LoginName::new)
                .toList();
    }

    /** Fails with {@code ALREADY_EXISTS} if another account has a twin of the name. */
    static void requireNoTwin(LoginName name, AccountId account, AccountDirectory directory) {
        if (hasTwin(name, account, directory)) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "Postfix cannot tell "
                            + name
                            + " from another account's name, as it turns ß into ss and ς into σ");
        }
    }

    /**
     * The account's names with ß or ς of which another account has a twin. Earlier versions allowed
     * that.
     */
    public static List<LoginName> withTwins(DirectoryEntry entry, AccountDirectory directory) {
        return entry.names().stream()
                .filter(it -> it.unicode().value().matches(".*[ßς].*"))
                .filter(it -> hasTwin(it, entry.account(), directory))
                .toList();
    }

    private static boolean hasTwin(LoginName name, AccountId account, AccountDirectory directory) {
        return twinsOf(name).stream()
                .flatMap(it -> directory.findQuickly(it).stream())
                .anyMatch(it -> !it.account().equals(account));
    }
}
