package io.culver.accounts.store;

/**
 * A password's hash, such as {@code $argon2id$v=19$m=…} in the PHC string format. An imported hash
 * may have the format of the system that made it.
 */
public record PasswordHash(String phc) {
    /**
     * Stands for no password: a SHA-512 of zeros, which no password has. Nodes of version 0.1
     * refuse every password for it, too.
     */
    public static final PasswordHash NONE = new PasswordHash("${SHA512}" + "A".repeat(86) + "==");

    /**
     * Matches no password, for the same reason. Unlike {@link #NONE}, it lets no other system
     * decide.
     */
    public static final PasswordHash LOCKED =
            new PasswordHash("${SHA512}" + "A".repeat(85) + "Q==");

    public PasswordHash {
        if (!phc.startsWith("$") || phc.length() > 512) {
            throw new IllegalArgumentException(
                    "a password hash begins with a dollar sign and has at most 512 characters");
        }
    }

    /** Hides the hash, from which weak passwords can be guessed. */
    @Override
    public String toString() {
        return "***";
    }
}
