package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.session.Grants;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.DataSize;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.GrantClaims;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A session rests on the present credentials, whether or not its end was written. */
@Tag("slow")
class LostSessionEndsTest extends WorldFixture {
    private Octets logIn(LoginName user, String actingFor) {
        return world.logIn(world.second, user, world.value("old"), actingFor);
    }

    private Optional<Octets> renew(Octets token) {
        world.clock.advance(Duration.ofMinutes(5));
        return world.second
                .core
                .accounts()
                .grants()
                .renew(List.of(token), "")
                .getFirst()
                .map(Grants.Renewed::token);
    }

    private void assertEndsByNewPassword(Octets token, String account) {
        Octets renewed = renew(token).orElseThrow();
        dieAt(
                "GrantRecords.add",
                "account password {account:%s, password:$new, keepCredentials:true}"
                        .formatted(account));
        assertEquals(Optional.empty(), renew(renewed));
    }

    @Test
    void aNewPasswordEndsItsSessionsAndNoOthers() {
        assertEndsByNewPassword(logIn(World.ADA, ""), "$ada");
        assertThrows(MailException.class, () -> world.run("console: caller show"));
        assertTrue(renew(Objects.requireNonNull(world.sessions.get("app password"))).isPresent());
    }

    @Test
    void alsoAfterARename() {
        Octets token = logIn(World.ADA, "");
        world.run(
                "account rename {account:$ada, newName:$king}",
                "account add {account:$ada, password:$last}");
        assertEndsByNewPassword(token, "$king");
    }

    @Test
    void alsoThoseForOtherUsers() {
        world.run("account acts-for-others {account:$bob, setting:'on'}");
        assertEndsByNewPassword(logIn(World.BOB, World.ADA.value()), "$bob");
    }

    @Test
    void aGrantOfAnEarlierVersionStaysValidAndGetsItsBasis() throws IOException {
        ByteString token = OctetsCodec.encode(logIn(World.ADA, ""));
        ByteString claims =
                GrantClaims.parseFrom(token.substring(1)).toBuilder()
                        .clearBasis()
                        .build()
                        .toByteString();
        assertEndsByNewPassword(OctetsCodec.decode(token.substring(0, 1).concat(claims)), "$ada");
    }

    @Test
    void anUpgradeOfAnImportedHashEndsNoSession() {
        world.run("account password {account:$ada, hash:'{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ='}");
        world.clock.advance(Duration.ofSeconds(1));
        world.knife.aim(1, Fault.REFUSED, "AccountDirectory.replace"::equals);
        Octets before = world.logIn(world.first, World.ADA, "secret", "");
        Octets upgrading = world.logIn(world.second, World.ADA, "secret", "");

        assertTrue(world.knife.struck().isPresent());
        assertTrue(renew(before).flatMap(this::renew).isPresent());
        assertTrue(renew(upgrading).isPresent());
    }

    @Test
    void norDoesAHigherCost() {
        Octets token = logIn(World.ADA, "");
        DirectoryEntry entry = world.accounts().names().entry(World.ADA);
        try (var dearer =
                new Passwords(
                        world.clock,
                        new SecureRandom(),
                        DataSize.ofKibibytes(96),
                        1,
                        Passwords.REMEMBERED,
                        new SimpleMeterRegistry())) {
            PasswordHash hash =
                    dearer.verify(entry, Secret.of(world.value("old")), 0).orElseThrow();
            assertNotEquals(entry.hash(), hash);
            assertEquals(
                    AccountDirectory.Outcome.DONE,
                    world.store.accounts().directory().replace(entry, entry.with(hash)));
        }
        assertTrue(renew(token).isPresent());
    }
}
