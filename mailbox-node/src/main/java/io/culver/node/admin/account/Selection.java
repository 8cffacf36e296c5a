package io.culver.node.admin.account;

import io.culver.accounts.password.HashSchemes;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Secret;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.WrongUsage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for arguments that {@link AddAccounts} and {@link SetPassword} have in common. */
final class Selection {
    static final String FROM = "A file of accounts.";
    static final String DOMAIN = "The domain of names in the file that have none.";
    static final String HASH =
            "The password's hash, as another system has it, such as {SSHA512}... or $2y$...";

    private Selection() {}

    /**
     * Requires that the arguments are either for one account or for a file.
     *
     * @param passwords the number of arguments that each give the password of one account
     */
    static void check(boolean hasName, boolean hasFile, boolean hasDomain, long passwords) {
        if (hasName == hasFile || (hasFile ? passwords > 0 : hasDomain)) {
            throw new WrongUsage(
                    "Give either a NAME, or --from and a file, which also has the passwords");
        }
        if (passwords > 1) {
            throw new WrongUsage("Give only one of a password, --hash and --none");
        }
    }

    static long count(Optional<Secret> password, Optional<Secret> hash, boolean none) {
        return Stream.of(password.isPresent(), hash.isPresent(), none).filter(it -> it).count();
    }

    /** Fails with {@code INVALID} if there is none of the three. */
    static Credential credential(Optional<Secret> password, Optional<Secret> hash, boolean none) {
        return password.<Credential>map(Credential.Password::new)
                .or(() -> hash.map(TextForms::format).map(Credential.Hash::new))
                .or(() -> Optional.of(new Credential.Hash("*")).filter(_ -> none))
                .orElseThrow(() ->
                        new MailException(
                                MailError.INVALID,
                                "arguments.password: missing; give it, a hash, or none"));
    }

    static List<String> warnings(Optional<Secret> password) {
        return password.map(TextForms::format).filter(HashSchemes::looksLikeHash).isPresent()
                ? List.of(
                        "the password looks like a hash, but was set as the text to type: give a hash as hash, or by --hash")
                : List.of();
    }
}
