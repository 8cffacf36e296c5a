package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.NodeCatalogue;
import io.culver.node.feature.standby.Hook;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A running node serves an account while any one partition is lost that is not the account's own.
 */
@Tag("slow")
class SharedRowsTest {
    @TempDir Path folder;

    private World prepare() {
        var world = new World(Stores.MEMORY, folder, Set.of());
        world.run(
                "domain set {domain:'a.example', storage:'1G'}",
                "receiver add {name:'panel', domain:'a.example'}",
                "group address add {group:'team@a.example', address:'all@a.example'}",
                "sieve put-global {place:'before', script:'keep;'}",
                "site add {name:'other'}");
        serve(world, 40);
        return world;
    }

    /** An hour later, Ada logs in, lists mailboxes and gets mail, and a stranger is looked up. */
    private static void serve(World world, int length) {
        world.clock.advance(Duration.ofHours(1));
        world.second.pass(it -> it.matches("grant-key|domain-(quotas|changes)"));
        assertTrue(world.isRenewed(world.logIn(world.second, World.ADA, world.value("old"), "")));
        var accounts = world.second.core.accounts();
        assertEquals(
                List.of(),
                accounts.store()
                        .sharing()
                        .owners(List.of(SharingRecords.ANYONE), AccountLimits.SHARING_ACCOUNTS));
        assertEquals(
                Optional.empty(), accounts.caches().groupQuickly(new LoginName("eve@a.example")));
        DirectoryGrpc.newBlockingStub(world.second.forFrontEnds())
                .findRecipient(
                        FindRecipientRequest.newBuilder()
                                .setAddress(World.ADA.value())
                                .setForDelivery(true)
                                .build());
        world.append(world.second, "INBOX", length);
    }

    /** The partition of a call, if accounts share it. */
    private static Optional<String> shared(String name, List<Object> arguments) {
        if (name.startsWith("Registry.")) {
            String section =
                    arguments.getFirst() instanceof Registry.Row row
                            ? row.section()
                            : arguments.getFirst().toString();
            return Optional.of(section)
                    .filter(it ->
                            !NodeCatalogue.ALL
                                    .require(it)
                                    .form()
                                    .matches(".*(ACCOUNT|XYZ|SLICE).*"));
        }
        if (arguments.contains(List.of(SharingRecords.ANYONE))) {
            return Optional.of("anyone");
        }
        return Optional.of(name).filter("GrantRecords.findKey"::equals);
    }

    private static Hook losing(String... partitions) {
        return (name, arguments, call) -> {
            if (shared(name, arguments).filter(List.of(partitions)::contains).isPresent()) {
                throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
            }
            return call.get();
        };
    }

    @Test
    void noSharedPartitionStopsLoginsOrMail() {
        try (World world = prepare()) {
            Set<String> read = new ConcurrentSkipListSet<>();
            world.onSecond =
                    (name, arguments, call) -> {
                        shared(name, arguments).ifPresent(read::add);
                        return call.get();
                    };
            serve(world, 41);
            // The page Cassandra lists them.
            assertEquals(
                    "[GrantRecords.findKey, anyone, domain a.example, domain-changes, domain-quotas, group-addresses @a.example, receiver,"
                            + " receivers-of @, receivers-of @a.example, site, site-notice, suspended-domains]",
                    read.toString());
            int length = 50;
            for (String partition : List.copyOf(read)) {
                world.onSecond = losing(partition);
                int next = length++;
                assertDoesNotThrow(() -> serve(world, next), partition);
            }
        }
    }

    @Test
    void aNodeThatCannotReadTheRoleStopsOnceAnotherHasChangedIt() {
        try (World world = prepare()) {
            world.onSecond = losing("site");
            world.run(world.first, "site remove {name:'other'}");
            assertEquals(
                    MailError.UNAVAILABLE,
                    assertThrows(MailException.class, () -> world.append(world.second, "INBOX", 50))
                            .error());
        }
    }

    @Test
    void soItDoesWithoutTheSecondRow() {
        try (World world = prepare()) {
            world.onSecond = losing("site", "site-notice");
            world.clock.advance(Duration.ofMinutes(1));
            assertThrows(MailException.class, () -> world.append(world.second, "INBOX", 50));
        }
    }

    @Test
    void aKeyThatCannotBeReadSignsNoMore() {
        try (World world = prepare()) {
            var keys = world.store.accounts().grants();
            keys.keys().forEach(it -> keys.deleteKey(it.id()));
            world.second.pass("grant-key"::equals);
            assertEquals(1, keys.keys().size());
        }
    }
}
