package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.hosting.DomainCaches;
import io.culver.accounts.hosting.GroupAddresses;
import io.culver.accounts.limits.GroupLimits;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Who gets the mail for a group's address. */
class GroupAddressesTest {
    private static final GroupName TEAM = new GroupName("team");
    private static final LoginName INFO = name("info@example.org");

    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final DomainCaches caches =
            new DomainCaches(rig.store.registry(), DirectoryRig.FORMS, _ -> {}, rig.clock);
    private final GroupAddresses addresses = caches.addresses();
    private final Recipients recipients =
            new Recipients(
                    rig.store,
                    rig.accounts,
                    DirectoryRig.FORMS,
                    IdentitySources.NONE,
                    caches,
                    rig.clock);

    @BeforeEach
    void addAddress() {
        addresses.add(TEAM, INFO);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static LoginName name(String text) {
        return new LoginName(text);
    }

    @CanIgnoreReturnValue
    private LoginName join(String user) {
        LoginName login = rig.accounts.findOrAdd(name(user)).login();
        rig.accounts.groups().add(TEAM, login);
        return login;
    }

    private List<String> expand(String address) {
        return recipients.expand(name(address)).stream().map(LoginName::value).toList();
    }

    private static void assertFails(MailError error, Executable call) {
        assertEquals(error, assertThrows(MailException.class, call).error());
    }

    @Test
    void followsAccountsAndNotTheirNames() {
        rig.accounts.rename(join("ada@example.org"), name("king@example.org"), false);
        rig.accounts.setDisabled(join("bob@example.org"), true);
        rig.accounts.deletion().delete(join("cy@example.org"));
        rig.accounts.findOrAdd(name("cy@example.org"));
        rig.accounts.findOrAdd(name("ada@example.org"));

        assertEquals(List.of("bob@example.org", "king@example.org"), expand("Info+x@example.org"));
    }

    @Test
    void waitsForARenamingThatWasInterrupted() {
        rig.accounts.names().rename(join("ada@example.org"), name("king@example.org"), false);
        assertFails(MailError.LIMIT, () -> recipients.expand(INFO));

        LoginName again = join("king@example.org");
        assertEquals(List.of(again), recipients.expand(INFO));
    }

    @Test
    void prefersNamesInTheDomainOfTheAddress() {
        rig.accounts.names().addAlias(join("ada@provider.example"), name("king@example.org"));
        rig.accounts.names().addAlias(join("bob"), name("@example.org"));

        assertEquals(
                List.of("bob@default.example", "king@example.org"), expand("info@example.org"));
    }

    @Test
    void knowsAllFormsOfAnAddress() {
        join("ada@bücher.example");
        addresses.add(TEAM, name("info@bücher.example"));
        addresses.add(TEAM, name("help"));

        assertEquals(List.of("ada@xn--bcher-kva.example"), expand("info@xn--bcher-kva.example"));
        assertEquals(List.of("ada@bücher.example"), expand("help@default.example"));
        assertFails(
                MailError.ALREADY_EXISTS,
                () -> addresses.add(new GroupName("other"), name("info@xn--bcher-kva.example")));
        assertEquals(List.of(), addresses.of(new GroupName("other")));
    }

    @Test
    void neverExpandsTheNameOfAnAccount() {
        join(INFO.value());

        assertEquals(List.of(), recipients.expand(INFO));
        assertEquals(INFO, recipients.find(INFO).orElseThrow().user());
    }

    @Test
    void leavesNothingToTheCatchAll() {
        LoginName ada = join("ada@example.org");
        rig.accounts.names().addAlias(ada, name("@example.org"));
        assertFails(MailError.LIMIT, () -> recipients.find(INFO));

        rig.accounts.groups().remove(TEAM, ada);
        assertEquals(Optional.empty(), recipients.find(INFO));

        addresses.remove(TEAM, INFO);
        assertTrue(recipients.find(INFO).orElseThrow().isCatchAll());
    }

    @Test
    @Tag("slow")
    void neverShortensAList() {
        for (int i = 1; i <= 10_000; i++) {
            join("user" + i + "@example.org");
            if (i == GroupLimits.MEMBERS) {
                assertEquals(i, recipients.expand(INFO).size());
            } else if (i == GroupLimits.MEMBERS + 1 || i == 10_000) {
                assertFails(MailError.LIMIT, () -> recipients.expand(INFO));
            }
        }
    }

    @Test
    void refusesWrongAndTooManyAddresses() {
        for (String wrong : List.of("@example.org", "a+b@example.org", "a,b@example.org", "a@")) {
            assertFails(MailError.INVALID, () -> addresses.add(TEAM, name(wrong)));
        }
        for (int i = 1; i < GroupLimits.ADDRESSES; i++) {
            addresses.add(TEAM, name(i + "@example.org"));
        }
        addresses.add(TEAM, INFO);
        assertFails(MailError.LIMIT, () -> addresses.add(TEAM, name("more@example.org")));

        String section = AccountSections.GROUP_ADDRESSES.at("example.net").text();
        for (int i = 1; i < GroupLimits.ADDRESSES_OF_DOMAIN; i++) {
            assertTrue(
                    rig.store
                            .registry()
                            .add(
                                    new Registry.Row(
                                            section,
                                            i + "@example.net",
                                            Octets.wrap(new byte[] {'x'}))));
        }
        addresses.add(new GroupName("other"), name("last@example.net"));
        assertFails(
                MailError.LIMIT,
                () -> addresses.add(new GroupName("other"), name("more@example.net")));
    }
}
