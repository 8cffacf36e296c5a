package io.culver.storage.catalogue;

import io.culver.model.Release;

/**
 * What an encrypted store does with the rows of a table or section. The key is a stored format.
 * Names of rows stay readable, except with {@link Section.Key#HIDDEN_NAMES}.
 *
 * @param what the rows have, in the words of the guide
 * @param why they stay readable; empty if they are encrypted
 * @param since the first release that can decrypt them; they stay plain until it is finalized
 */
public record Secrecy(Section.Key key, String what, String why, Release since) {
    public static final Secrecy DIRECTORY =
            readable(
                    "login names, aliases and password hashes",
                    "they lead to the account, and so to its key");

    public static final Secrecy NAMES =
            readable(
                    "domains and groups; who belongs to them, shares mail, or may send for another",
                    "the store finds rows by these names");

    public static final Secrecy NUMBERS =
            readable(
                    "ids, times, sizes and counts",
                    "they have no text, and lists and sweeping need no keys");

    public static final Secrecy WORK =
            readable(
                    "unfinished operations and queues, with the names of their accounts",
                    "a deletion must end while a key is missing");

    public static final Secrecy HOLDS =
            readable("legal holds, and the names of matters", "a hold is obeyed without any key");

    public static final Secrecy ACCESS =
            readable(
                    "administrators; times of logins to the console, and hashes of tokens",
                    "administrators must get in while a key is missing");

    public static final Secrecy SETTINGS =
            readable(
                    "settings of domains, receivers and sites",
                    "nodes need them to start; `credential-keys` encrypt their secrets");

    public static final Secrecy KEYS =
            readable(
                    "fingerprints of keys; the keys that sign logins and pushes",
                    "they belong to no account; `credential-keys` encrypt the latter");

    public static final Secrecy MESSAGE_IDS =
            readable(
                    "hashes of Message-IDs; POP3's ids from a former server",
                    "they only confirm an id that somebody knows already");

    public static final Secrecy LINKS =
            readable(
                    "the ids of an account's entries in LDAP",
                    "they decide whether its shares still count, also while its key is missing");

    public static final Secrecy HASHES =
            readable(
                    "the lengths of words in people's names, and which begin alike",
                    "a search by prefix needs that; it does not show whose they are");

    /** For the table of the registry. */
    public static final Secrecy BY_SECTION = alwaysEncrypted("as each section says");

    public Secrecy {
        if (why.isBlank() == (key == Section.Key.NONE)) {
            throw new IllegalArgumentException("rows are encrypted, or have a reason: " + what);
        }
    }

    public static Secrecy readable(String what, String why) {
        return new Secrecy(Section.Key.NONE, what, why, Release.V0_7);
    }

    /** With the data key of the rows' account, or else with that of the installation. */
    public static Secrecy encrypted(String what) {
        return new Secrecy(Section.Key.DATA_KEY, what, "", Release.V0_8);
    }

    /** The same for rows that the first release with encryption has encrypted, too. */
    public static Secrecy alwaysEncrypted(String what) {
        return new Secrecy(Section.Key.DATA_KEY, what, "", Release.V0_7);
    }

    public Secrecy by(Section.Key other) {
        return new Secrecy(other, what, why, since);
    }
}
