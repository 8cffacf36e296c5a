package io.culver.node.frame.task;

import static io.culver.node.frame.task.TaskFixture.refuses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.EncryptedStores;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.feature.standby.Hook;
import io.culver.storage.codec.MasterKeys;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Once a master key is retired, it opens no row, and none needs it. ADR 0132 */
@Tag("slow")
class RetiredKeyTest extends KeyFixture {
    private static final AccountId OTHER = new AccountId(new UUID(7, 7));

    private Set<String> allForms() {
        Set<String> forms = new HashSet<>();
        for (Registry.Row row : rows("data-key-.*")) {
            var account = new AccountId(UUID.fromString(row.name()));
            forms.addAll(KeyCodec.decodeKey(account, row.value()).forms().keySet());
        }
        return forms;
    }

    private AccountId erased(int number) {
        var account = new AccountId(new UUID(number, number));
        store.accountLog().create(account, Head.EMPTY);
        deleteLog(account);
        return account;
    }

    @Test
    void deletedAndErasedAccountsLoseItsFormsToo() {
        AccountId longAgo = erased(1);
        rotateTo(2);
        clock.advance(Duration.ofDays(8));
        AccountId lately = erased(2);
        AccountId damaged = erased(3);
        Registry.Row row = keyOf(damaged);
        assertTrue(
                stored.replace(
                        row,
                        Octets.wrap(Arrays.copyOf(row.value().toArray(), row.value().size() - 1))));
        node.run(OPERATOR, new DeleteAccount(new LoginName("ada"), false));
        rotateTo(3);

        retire(1);
        assertEquals(Set.of(fingerprint(2), fingerprint(3)), allForms());
        assertTrue(keys.find(longAgo).isPresent(), "the second key opens it");

        retire(2);
        assertEquals(Set.of(fingerprint(3)), allForms());
        assertEquals(
                List.of(lately, ada),
                Stream.of(longAgo, lately, damaged, ada)
                        .filter(it -> keys.find(it).isPresent())
                        .toList());
    }

    /** The creation has read the chain, and hangs until the key is retired. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAccountThatIsCreatedOrRevivedMeanwhileGetsTheActiveKeyAlone(boolean isRevived)
            throws IOException {
        if (isRevived) {
            var _ = erased(7);
        }
        hook =
                (_, arguments, call) -> {
                    if (arguments.contains(OTHER.toString())) {
                        hook = Hook.NONE;
                        rotateTo(2);
                        retire(1);
                    }
                    return call.get();
                };

        store.accountLog().create(OTHER, Head.EMPTY);

        assertEquals(Set.of(fingerprint(2)), allForms());
        var blob = new BlobId(new UUID(1, 1));
        store.blobs().put(OTHER, blob, 0, Octets.wrap(new byte[] {1, 2}));
        restartWith(2);
        assertEquals(Octets.wrap(new byte[] {1, 2}), store.blobs().get(OTHER, blob, 0));
    }

    /** Its writer has read the chain again before the retirement was recorded. */
    @Test
    void aRowThatTheFirstWalkHasMissedIsFoundByTheSecond() {
        KeyChain before = keys.chain().orElseThrow();
        rotateTo(2);
        var writer =
                new KeyRows(
                        stored,
                        new MasterKeys(() -> EncryptedStores.file(file)),
                        new SecureRandom());
        hook =
                (name, arguments, call) -> {
                    if (name.equals("Registry.replace")
                            && arguments.getFirst() instanceof Registry.Row row
                            && row.name().equals(KeyRows.CHAIN)) {
                        assertTrue(writer.add(OTHER, before, Instant.EPOCH, false));
                    }
                    return call.get();
                };

        retire(1);

        assertEquals(Set.of(fingerprint(2)), allForms());
        assertTrue(keys.find(OTHER).isPresent());
    }

    @Test
    void aKeyThatOnlyARetiredOneOpensStopsNoRotation() throws IOException {
        KeyChain first = keys.chain().orElseThrow();
        var writer =
                new KeyRows(
                        stored,
                        new MasterKeys(() -> EncryptedStores.file(file)),
                        new SecureRandom());
        rotateTo(2);
        retire(1);
        assertTrue(writer.add(OTHER, first, Instant.EPOCH, false)); // and then its node has died
        restartWith(2);

        rotateTo(3);
        retire(2);

        assertEquals(Set.of(fingerprint(3)), allForms());
    }

    @Test
    void aRetirementThatBreaksOffIsNotRecordedAndCanBeRepeated() {
        rotateTo(2);
        hook =
                (name, arguments, call) -> {
                    if (name.equals("Registry.replace") && arguments.contains(keyOf(ada))) {
                        throw new MailException(MailError.UNAVAILABLE, "The store is away");
                    }
                    return call.get();
                };
        refuses(MailError.UNAVAILABLE, () -> retire(1));
        assertEquals(List.of(), keys.chain().orElseThrow().retired());

        hook = Hook.NONE;
        retire(1);

        assertEquals(Set.of(fingerprint(2)), allForms());
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_7", "V0_8"})
    void aManifestNeedsOnlyTheKeyOfItsAccountOnceTheUpgradeIsFinalized(Release writer)
            throws IOException {
        below.marks().lowerTo(writer);
        var manifest = new IndexManifest(new UUID(1, 1), Octets.wrap(new byte[] {1, 2}));
        assertTrue(store.indexManifests().swap(ada, Optional.empty(), manifest));
        below.marks().raiseTo(Release.V0_8);

        Registry.Row unused = removeKeyOf(writer == Release.V0_8 ? Encryption.INSTALLATION : ada);
        assertEquals(Optional.of(manifest), store.indexManifests().find(ada));

        assertTrue(stored.add(unused));
        var _ = removeKeyOf(writer == Release.V0_8 ? ada : Encryption.INSTALLATION);
        refuses(MailError.UNAVAILABLE, () -> store.indexManifests().find(ada));
    }
}
