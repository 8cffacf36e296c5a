package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.auth.PlainTextAuthProviderBase;
import com.datastax.oss.driver.api.core.metadata.EndPoint;
import java.nio.charset.StandardCharsets;

/** Logs in to Cassandra with the password of this moment, which can change without a restart. */
final class CurrentPassword extends PlainTextAuthProviderBase {
    private final CassandraAccess.Login login;

    CurrentPassword(CassandraAccess.Login login) {
        super("culver");
        this.login = login;
    }

    @Override
    protected Credentials getCredentials(EndPoint node, String authenticator) {
        byte[] password = login.password().get().reveal();
        return new Credentials(
                login.user().toCharArray(),
                new String(password, StandardCharsets.UTF_8).toCharArray());
    }
}
