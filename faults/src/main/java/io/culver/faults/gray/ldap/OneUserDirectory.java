package io.culver.faults.gray.ldap;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldif.LDIFException;
import java.io.IOException;
import java.net.InetAddress;

/** An LDAP server on loopback, without TLS, that has one user. */
public final class OneUserDirectory implements AutoCloseable {
    public static final String BASE = "dc=org";

    private final InMemoryDirectoryServer server;

    public OneUserDirectory(String user, String password) throws IOException {
        try {
            var config = new InMemoryDirectoryServerConfig(BASE);
            config.setListenerConfigs(
                    InMemoryListenerConfig.createLDAPConfig(
                            "plain", InetAddress.getLoopbackAddress(), 0, null));
            config.setSchema(null);
            server = new InMemoryDirectoryServer(config);
            server.add("dn: " + BASE, "objectClass: domain");
            server.add(
                    "dn: uid=" + user + "," + BASE,
                    "objectClass: person",
                    "uid: " + user,
                    "userPassword: " + password);
            server.startListening();
        } catch (LDAPException | LDIFException e) {
            throw new IOException("the LDAP server does not start", e);
        }
    }

    public int port() {
        return server.getListenPort();
    }

    @Override
    public void close() {
        server.shutDown(true);
    }
}
