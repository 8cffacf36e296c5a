package io.culver.node.admin.listing;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An account in a list.
 *
 * @param id as in log lines
 * @param aliases in alphabetical order
 * @param lastLogin may be about an hour too early if the user logs in often; absent if it was not
 *     requested, or if there was none
 * @param storage in octets; absent, as are {@code messages} and {@code mailboxes}, if it was not
 *     requested, or if the account cannot be read
 * @param person the name of its user; only beside the usage
 * @param role what its user is in one of the caller's domains; only beside the usage
 */
public record ListedAccount(
        LoginName account,
        String id,
        boolean disabled,
        List<LoginName> aliases,
        Optional<Instant> lastLogin,
        Optional<Usage> storage,
        Optional<Usage> messages,
        Optional<Usage> mailboxes,
        Optional<String> person,
        Optional<Role> role) {
    public enum Role {
        ADMINISTRATOR,
        SUPPORT
    }

    /**
     * What an account has of one resource.
     *
     * @param limit absent if there is none
     */
    public record Usage(long used, Optional<Long> limit) {}

    static ListedAccount of(
            DirectoryEntry entry,
            Optional<Instant> lastLogin,
            Optional<Quota> quota,
            Optional<String> person,
            Optional<Role> role) {
        Function<QuotaResource, Optional<Usage>> usage =
                resource ->
                        quota.map(it ->
                                new Usage(
                                        it.usage().getOrDefault(resource, 0L),
                                        it.limits().of(resource)));
        return new ListedAccount(
                entry.login(),
                entry.account().toString(),
                entry.isDisabled(),
                entry.aliases().stream().sorted(Comparator.comparing(LoginName::value)).toList(),
                lastLogin,
                usage.apply(QuotaResource.STORAGE),
                usage.apply(QuotaResource.MESSAGE),
                usage.apply(QuotaResource.MAILBOX),
                person,
                role);
    }
}
