package io.culver.standalone.http;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldif.LDIFException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A user whose access is about to end: an administrator in a domain of their own, and in a group.
 */
final class Holder {
    static final String PASSWORD = ServedApi.PASSWORD;
    static final String NEW_PASSWORD = "battery staple";

    final AccessWorld world;
    final String domain;

    /** The name that their clients have saved. */
    final String name;

    /** A user of another domain, to whom nothing happens. */
    final String colleague;

    final String group;
    final boolean isInLdap;
    final String appPassword;
    final String administratorToken;
    private final Instant tokenEnd;
    private final Queue<String> recoveryCodes = new ConcurrentLinkedQueue<>();

    volatile String presentName;
    volatile String presentPassword = PASSWORD;

    /**
     * @param label begins the names of their domain, group and colleague
     * @param tokenEnd of their access tokens
     */
    Holder(AccessWorld world, String label, boolean isInLdap, Instant tokenEnd)
            throws LDAPException, LDIFException {
        this.world = world;
        this.isInLdap = isInLdap;
        this.tokenEnd = tokenEnd;
        domain = label + ".example";
        name = "ada@" + domain;
        presentName = name;
        colleague = label + "@colleagues.example";
        group = label + "-team";
        world.run("domain add", "domain", domain);
        world.run("account add", "account", colleague, "hash", ServedApi.HASH);
        if (isInLdap) {
            world.ldap.add(
                    "dn: " + AccessWorld.dn(name),
                    "objectClass: person",
                    "uid: " + name,
                    "userPassword: " + PASSWORD,
                    "pwdChangedTime: 20200101000000Z",
                    "memberOf: cn=" + group);
            world.run("account add", "account", name, "hash", "*");
            world.imap(name, PASSWORD).close(); // which reads the groups
        } else {
            world.run("account add", "account", name, "password", PASSWORD);
            world.run("group add", "group", group, "user", name);
        }
        appPassword =
                world.run("account app-password add", "account", name, "name", "phone")
                        .path("password")
                        .asString();
        administratorToken = world.api.administrator(name, false, false);
    }

    /** From now on, their password needs a code. */
    void addSecondFactor() {
        world.run("account second-factor", "account", name, "state", "on", "codes", true);
        recoveryCodes.addAll(
                JmapUser.texts(
                        world.run("second-factor recovery-codes", "account", name).path("codes")));
        world.tick();
    }

    /** The next of the recovery codes from before the ending; empty without a second factor. */
    String code() {
        return Objects.requireNonNullElse(recoveryCodes.poll(), "");
    }

    /** Tries to log in to the console by the present name and password. */
    Browser browser() {
        var browser = new Browser(world.api);
        browser.post("/login", "name", presentName, "password", presentPassword, "code", code());
        return browser;
    }

    /** Lets the provider speak of this user. */
    <T> T atProvider(Callable<T> work) throws Exception {
        synchronized (world.provider) {
            long now = world.clock.instant().getEpochSecond();
            world.provider.claims =
                    Map.of(
                            "sub",
                            name,
                            "email",
                            name,
                            "email_verified",
                            true,
                            "iat",
                            now,
                            "auth_time",
                            now,
                            "exp",
                            tokenEnd.getEpochSecond());
            return work.call();
        }
    }

    String accessToken() throws Exception {
        return atProvider(() -> world.provider.token("culver", ""));
    }

    JmapUser jmap(String password) {
        return new JmapUser(world.api, name, "", password);
    }
}
