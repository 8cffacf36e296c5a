package io.culver.standalone.whole;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldif.LDIFException;
import com.unboundid.ldif.LDIFReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** OpenLDAP on loopback, with the overlays for {@code memberOf} and {@code pwdChangedTime}. */
final class OpenLdap implements AutoCloseable {
    static final String BASE = "dc=example,dc=org";

    private static final String ROOT = "cn=root," + BASE;

    private final int port = CulverProcess.freePort();
    private final Path config;
    private Daemon slapd;

    OpenLdap(Path folder) throws IOException, LDAPException, LDIFException {
        Path database = Files.createDirectories(folder.resolve("database"));
        String text =
                """
                include /etc/ldap/schema/core.schema
                include /etc/ldap/schema/cosine.schema
                include /etc/ldap/schema/inetorgperson.schema
                modulepath /usr/lib/ldap
                moduleload back_mdb
                moduleload memberof
                moduleload ppolicy
                database mdb
                suffix "%s"
                rootdn "%s"
                rootpw secret
                directory %s
                overlay memberof
                overlay ppolicy
                ppolicy_default "cn=policy,%1$s"
                """
                        .formatted(BASE, ROOT, database);
        config = Files.writeString(folder.resolve("slapd.conf"), text);
        slapd = run(config, address());
        change("dn: " + BASE, "changetype: add", "objectClass: domain", "dc: example");
        change(
                "dn: cn=policy," + BASE,
                "changetype: add",
                "objectClass: device",
                "objectClass: pwdPolicy",
                "cn: policy",
                "pwdAttribute: userPassword");
    }

    private Daemon run(Path file, String url) throws IOException {
        return Daemon.start(
                port, Programs.require("slapd"), "-d", "0", "-f", file.toString(), "-h", url);
    }

    String address() {
        return "ldap://127.0.0.1:" + port;
    }

    static String user(String name) {
        return "uid=" + name + "," + BASE;
    }

    void addUser(String name, String password) throws LDAPException, LDIFException {
        change(
                "dn: " + user(name),
                "changetype: add",
                "objectClass: inetOrgPerson",
                "uid: " + name,
                "cn: " + name,
                "sn: " + name,
                "userPassword: " + password);
    }

    /** Applies one record of LDIF. RFC 2849 */
    void change(String... lines) throws LDAPException, LDIFException {
        try (var connection = new LDAPConnection("127.0.0.1", port, ROOT, "secret")) {
            var _ = LDIFReader.decodeChangeRecord(lines).processChange(connection);
        }
    }

    void stop() {
        slapd.close();
    }

    /** Starts it again after {@link #stop}. */
    void start() throws IOException {
        slapd = run(config, address());
    }

    @Override
    public void close() {
        stop();
    }
}
