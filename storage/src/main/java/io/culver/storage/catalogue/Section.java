package io.culver.storage.catalogue;

import io.culver.model.AccountId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Declares one kind of sections of the registry. Its <i>form</i> is their name, with capitals for
 * the parts that differ. Forms are a stored format. These parts are computed from an account's id:
 *
 * <ul>
 *   <li>{@code ACCOUNT}: the id. The whole section is the account's.
 *   <li>{@code XYZ}: its first three digits, which gives 4,096 sections.
 *   <li>{@code SLICE}: its lowest ten bits.
 *   <li>{@code HASH}: the hash code of its text, modulo 1,024.
 * </ul>
 */
public final class Section {
    /** The key of sections that have one row for each account. */
    public static final String ACCOUNT_ID = "account id";

    /** What encrypts the values of a section in an encrypted store. */
    public enum Key {
        NONE,
        /** The data key of the row's account, or that of the installation. */
        DATA_KEY,
        /**
         * For rows that last for days: the data key of the account that their writer names, or else
         * one that is shredded with the active master key.
         */
        OWNERS_KEY,
        /**
         * For an index whose names are a word, further words, and an account's id: a key that also
         * hides the names, and is shredded with the active master key. ADR 0135
         */
        HIDDEN_NAMES
    }

    private static final Pattern PART = Pattern.compile("[A-Z]+");
    private static final int SLICES = 1_024;

    private final String form;
    private final String key;
    private final String content;
    private final Bound bound;
    private final Fate fate;
    private final Secrecy secrecy;
    private final List<String> parts;

    /** The texts before, between and after the parts. */
    private final List<String> fixed;

    private final Pattern names;

    /**
     * Declares a section whose values an encrypted store encrypts. Refuses a fate that needs to
     * find the rows of an account or a domain, if form and key do not allow that.
     *
     * @param key what the name of a row is: {@link #ACCOUNT_ID}, or words for the manual
     * @param content in words. A move prints them if it cannot carry the rows
     */
    public Section(String form, String key, String content, Bound bound, Fate fate) {
        this(form, key, content, bound, fate, Secrecy.encrypted(content));
    }

    /** The same with another key or other words, or with the reason why the rows stay readable. */
    public Section(
            String form, String key, String content, Bound bound, Fate fate, Secrecy secrecy) {
        this.secrecy = secrecy;
        this.form = form;
        this.key = key;
        this.content = content;
        this.bound = bound;
        this.fate = fate;
        parts = PART.matcher(form).results().map(MatchResult::group).toList();
        fixed = List.of(PART.split(form, -1));
        names =
                Pattern.compile(
                        join(
                                fixed.stream().map(Pattern::quote).toList(),
                                parts.stream().map(Section::patternOf).toList()),
                        Pattern.DOTALL);
        if (needsAccount(fate) && !isFoundByAccount()) {
            throw new IllegalArgumentException("an account's id does not find its rows of " + form);
        }
        if (fate.erasure().equals(Erasure.WITH_DOMAIN) && !parts.equals(List.of("DOMAIN"))) {
            throw new IllegalArgumentException("a domain's name does not find its rows of " + form);
        }
    }

    public Secrecy secrecy() {
        return secrecy;
    }

    public Key encryption() {
        return secrecy.key();
    }

    /** The account that a stored row belongs to, if its key names one. */
    public Optional<AccountId> accountOf(String section, String name) {
        if (encryption() == Key.HIDDEN_NAMES) {
            return Optional.of(
                    new AccountId(UUID.fromString(name.substring(name.lastIndexOf(' ') + 1))));
        }
        if (!isFoundByAccount()) {
            return Optional.empty();
        }
        String id =
                isOfOneAccount()
                        ? section.substring(
                                fixed.getFirst().length(),
                                section.length() - fixed.getLast().length())
                        : name;
        return Optional.of(new AccountId(UUID.fromString(id)));
    }

    private static boolean needsAccount(Fate fate) {
        return fate.pack() == Fate.Pack.CARRIED
                || fate.pack() == Fate.Pack.DROPPED
                || fate.erasure().equals(Erasure.WITH_MAIL)
                || fate.erasure().equals(Erasure.WITH_LOG);
    }

    private static String patternOf(String part) {
        return switch (part) {
            case "XYZ" -> "[0-9a-f]{3}";
            case "SLICE", "HASH", "PART", "NUMBER" -> "[0-9]+";
            default -> ".*";
        };
    }

    private static String join(List<String> around, List<?> values) {
        var text = new StringBuilder(around.getFirst());
        for (int i = 0; i < values.size(); i++) {
            text.append(values.get(i)).append(around.get(i + 1));
        }
        return text.toString();
    }

    /** The section with these values for the parts of the form. */
    public SectionName at(Object... values) {
        if (values.length != parts.size()) {
            throw new IllegalArgumentException(form + " needs the values " + parts);
        }
        return new SectionName(join(fixed, List.of(values)));
    }

    /** The section that has an account's rows. */
    public SectionName of(AccountId account) {
        return at(parts.stream().map(part -> valueOf(part, account)).toArray());
    }

    private Object valueOf(String part, AccountId account) {
        return switch (part) {
            case "ACCOUNT" -> account;
            case "XYZ" -> account.toString().substring(0, 3);
            case "SLICE" -> Math.floorMod(account.value().getLeastSignificantBits(), SLICES);
            case "HASH" -> Math.floorMod(account.toString().hashCode(), SLICES);
            default -> throw new IllegalStateException("an account's id does not give " + form);
        };
    }

    /**
     * Whether an account's id finds its rows: a section of its own, or one row in a shared section.
     */
    public boolean isFoundByAccount() {
        return isOfOneAccount() || isShared();
    }

    /** Whether a section has one row for each of several accounts. */
    public boolean isShared() {
        return key.equals(ACCOUNT_ID);
    }

    /** Whether each account has a section of its own. */
    public boolean isOfOneAccount() {
        return parts.equals(List.of("ACCOUNT"));
    }

    /** Whether a stored section is of this kind. */
    public boolean has(String section) {
        return section.startsWith(fixed.getFirst()) && names.matcher(section).matches();
    }

    public String form() {
        return form;
    }

    public String key() {
        return key;
    }

    public String content() {
        return content;
    }

    public Bound bound() {
        return bound;
    }

    public Fate fate() {
        return fate;
    }

    @Override
    public String toString() {
        return form;
    }
}
