package io.culver.standalone.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.domain.ChangeDomain;
import io.culver.node.admin.domain.Domain;
import io.culver.node.admin.domain.ListDomains;
import io.culver.node.admin.listing.FindAccounts;
import io.culver.node.frame.api.Caller;
import io.culver.standalone.BareNode;
import io.culver.testkit.Eventually;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the administrators of one domain can do with it, at two nodes. */
@Tag("slow")
class DomainAdministratorsTest {
    private static final DomainName OWN = new DomainName("own.example");
    private static final LoginName ADA = new LoginName("ada@own.example");

    private final Store store = MemoryStore.open();
    private final BareNode node = new BareNode(store);
    private final Caller on = BareNode.administratorOf(OWN);

    @BeforeEach
    void addDomains() {
        HostedDomains domains = node.core().accounts().domains();
        domains.add(
                OWN,
                new DomainSettings(
                        "",
                        Map.of(QuotaResource.STORAGE, new QuotaSetting.AtMost(1024)),
                        Optional.empty(),
                        Optional.of(2048L)));
        domains.add(new DomainName("foreign.example"), DomainSettings.NONE);
        node.accounts().findOrAdd(ADA);
    }

    @AfterEach
    void stop() {
        node.close();
        store.close();
    }

    private static ChangeDomain change(String storage, Optional<String> maxAccounts) {
        return new ChangeDomain(
                OWN,
                Optional.of("Own"),
                Optional.of(new QuotaAmount(storage)),
                Optional.empty(),
                Optional.empty(),
                maxAccounts.map(QuotaAmount::new),
                Optional.empty());
    }

    @Test
    void changeItWithinItsLimits() {
        Domain changed = node.run(change("2K", Optional.empty()), on);
        assertEquals(Optional.of(2048L), changed.allottedStorage());
        assertEquals(Optional.of("Own"), changed.displayName());
        Map.of(
                        change("3K", Optional.empty()),
                        MailError.LIMIT,
                        change("default", Optional.empty()),
                        MailError.INVALID,
                        change("2K", Optional.of("9")),
                        MailError.PERMISSION_DENIED)
                .forEach((change, error) ->
                        assertEquals(
                                error,
                                assertThrows(MailException.class, () -> node.run(change, on))
                                        .error()));
        assertEquals(
                List.of(changed),
                node.run(new ListDomains(Optional.empty(), Optional.empty()), on).domains());
    }

    @Test
    void findNoNameOfAnotherDomain() {
        node.accounts().names().addAlias(ADA, new LoginName("secret@foreign.example"));
        node.accounts().findOrAdd(new LoginName("eve@foreign.example"));
        node.accounts()
                .names()
                .addAlias(new LoginName("eve@foreign.example"), new LoginName("guest@own.example"));
        for (String text : List.of("secret", "secret@foreign.example", "foreign", "guest")) {
            var find = new FindAccounts(text, Optional.empty(), Optional.empty(), Optional.empty());
            assertEquals(List.of(), node.run(find, on).accounts(), text);
            assertFalse(node.run(find, Caller.OPERATOR).accounts().isEmpty(), text);
        }
    }

    @Test
    void anotherNodeKeepsTheLimitAtOnceAndGetsTheQuotaByItself() {
        try (var other = new BareNode(store)) {

            AccountId ada = other.accounts().find(ADA);
            Supplier<Optional<Long>> quota =
                    () ->
                            other.core()
                                    .mail()
                                    .owners()
                                    .quota(ada)
                                    .limits()
                                    .of(QuotaResource.STORAGE);
            assertEquals(Optional.of(1024L), quota.get());
            node.run(change("2K", Optional.empty()), on);
            assertEquals(
                    MailError.LIMIT,
                    assertThrows(
                                    MailException.class,
                                    () ->
                                            other.accounts()
                                                    .findOrAdd(new LoginName("bob@own.example")))
                            .error());
            Eventually.eventually(() -> quota.get().equals(Optional.of(2048L)));
        }
    }
}
