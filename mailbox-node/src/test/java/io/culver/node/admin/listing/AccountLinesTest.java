package io.culver.node.admin.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccountLinesTest {
    private static ListedAccount account(String login, String... aliases) {
        Set<LoginName> names = Stream.of(aliases).map(LoginName::new).collect(Collectors.toSet());
        var entry =
                new DirectoryEntry(
                        new LoginName(login),
                        new AccountId(UUID.randomUUID()),
                        PasswordHash.NONE,
                        names,
                        false);
        return ListedAccount.of(
                entry, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Test
    void warnsOfTwoAccountsWithOneAddress() {
        List<ListedAccount> accounts =
                List.of(
                        account("ada@bücher.example"),
                        account("king", "ada@xn--bcher-kva.example"),
                        account("bob@bücher.example", "bob@xn--bcher-kva.example"));
        assertEquals(
                List.of(
                        "warning: the accounts ada@bücher.example and king have the address"
                                + " ada@bücher.example in two spellings: rename one"),
                AccountLines.splitNames(accounts));
    }
}
