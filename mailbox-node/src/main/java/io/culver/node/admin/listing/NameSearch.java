package io.culver.node.admin.listing;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Call;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the names of accounts with a text. Names that the caller may not see never match. */
final class NameSearch implements AccountWalk.Filter {
    private final LoginName text;
    private final NameForms forms;
    private final Predicate<LoginName> isVisible;
    private final List<DirectoryEntry> guessed;

    /** Looks up the names that the text may stand for. Fails with {@code INVALID}. */
    NameSearch(String typed, AccountWalk walk, Call<ListingTopic> on) {
        text = normalized(typed);
        forms = on.topic().forms();
        Access access = on.topic().access();
        isVisible = it -> access.has(on.caller(), it);
        Stream<LoginName> inDomains =
                walk.domains().stream()
                        .limit(text.value().contains("@") ? 0 : ListingLimits.GUESSED_DOMAINS)
                        .map(it -> text + "@" + it)
                        .filter(it -> it.length() <= LoginName.MAX_LENGTH)
                        .map(LoginName::new);
        AccountDirectory directory = on.directory();
        guessed =
                Stream.concat(Stream.of(text), inDomains)
                        .filter(isVisible)
                        .flatMap(it -> directory.findQuickly(it).stream())
                        .filter(walk::includes)
                        .distinct()
                        .toList();
    }

    private static LoginName normalized(String typed) {
        try {
            return new LoginName(typed.strip());
        } catch (IllegalArgumentException _) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments.text: give 1 to %s characters without spaces"
                            .formatted(LoginName.MAX_LENGTH));
        }
    }

    /** The accounts that were found by looking names up. {@link #select} leaves them out. */
    List<DirectoryEntry> guessed() {
        return guessed;
    }

    @Override
    public boolean isSelective() {
        return true;
    }

    @Override
    public boolean reads() {
        return false;
    }

    @Override
    public List<DirectoryEntry> select(List<DirectoryEntry> entries) {
        return entries.stream()
                .filter(it ->
                        match(it).isPresent()
                                && guessed.stream()
                                        .noneMatch(known -> known.account().equals(it.account())))
                .toList();
    }

    Optional<FindAccounts.Match> match(DirectoryEntry entry) {
        return Stream.concat(
                        Stream.of(entry.login()),
                        entry.aliases().stream().sorted(Comparator.comparing(LoginName::value)))
                .filter(name ->
                        spellings(name).anyMatch(it -> it.contains(text.value()))
                                && isVisible.test(name))
                .map(name ->
                        new FindAccounts.Match(
                                entry.login(), name, isExact(name), entry.isDisabled()))
                .min(Comparator.comparing(it -> !it.exact()));
    }

    private boolean isExact(LoginName name) {
        return spellings(name).anyMatch(it -> it.equals(text.value()) || it.startsWith(text + "@"));
    }

    private Stream<String> spellings(LoginName name) {
        return forms.of(name).stream().map(LoginName::value);
    }
}
