package io.culver.accounts.credential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.codec.CredentialCodec;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.login.AppPassword;
import io.culver.model.login.AppPassword.Access;
import io.culver.proto.storage.v1.CredentialProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestrictedAppPasswordsTest {
    /** Nodes of version 0.2 read only the first kind, and know only its field read_only. */
    @ParameterizedTest
    @CsvSource({"FULL, 1", "READ_ONLY, 1", "NO_SEND, 5", "SEND_ONLY, 5"})
    void areStoredAsAKindThatEarlierNodesSkip(Access access, int kind) {
        var account = new AccountId(new UUID(0, 0));
        var terms = new AppPassword.Terms("device", Optional.empty(), List.of(), access);
        var app =
                new ExtraCredential.App(
                        new AppPassword("app-1", Instant.EPOCH, terms, Optional.empty()),
                        Octets.EMPTY);

        Octets stored = CredentialCodec.encode(app, account);

        assertEquals(Optional.of(app), CredentialCodec.decode(stored, account));
        int found =
                ChecksummedFrame.open(
                        stored,
                        CredentialProto.Credential.parser(),
                        it -> it.getKindCase().getNumber(),
                        0,
                        0);
        assertEquals(kind, found);
    }

    @ParameterizedTest
    @CsvSource({"true, true, false", "true, false, true", "false, true, true"})
    void haveOneRestriction(boolean isReadOnly, boolean isNoSend, boolean isSendOnly) {
        assertThrows(
                IllegalArgumentException.class, () -> Access.of(isReadOnly, isNoSend, isSendOnly));
    }
}
