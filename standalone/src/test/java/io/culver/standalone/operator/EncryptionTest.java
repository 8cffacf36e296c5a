package io.culver.standalone.operator;

import static io.culver.standalone.operator.MasterKeyFile.fingerprint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Encryption at rest in the embedded store. */
@Tag("slow")
class EncryptionTest extends EncryptionContract {
    @Override
    Stream<String> store(String site) {
        return Stream.of();
    }

    @Test
    void onlyTheDestroyedKeyOpensAnErasedAccountInAnyBackup() throws IOException {
        try (Site site = open("a", true)) {
            AccountId ada = add(site, "ada");
            AccountId bob = add(site, "bob");
            site.must("backup " + folder.resolve("before"));
            erase(site, "bob");
            clock.advance(LONG);
            masters.addKey();
            site.must(masters.rotate());
            clock.advance(Duration.ofSeconds(1));
            site.must("backup " + folder.resolve("after"));
            site.must("encryption retire " + fingerprint(1));
            masters.set(List.of(2));

            site.restore(folder.resolve("after"));
            site.must("cluster adopt");
            assertHas(site, "ada", "first");
            assertEquals(Set.of(fingerprint(1), fingerprint(2)), forms(site, ada));
            assertEquals(Set.of(fingerprint(1)), forms(site, bob));
            assertSays(
                    fingerprint(1),
                    assertThrows(
                                    RuntimeException.class,
                                    () -> site.restore(folder.resolve("before")))
                            .toString());
        }
    }

    private static Set<String> forms(Site site, AccountId account) {
        return KeyCodec.decodeKey(account, keyOf(site, account).orElseThrow().value())
                .forms()
                .keySet();
    }
}
