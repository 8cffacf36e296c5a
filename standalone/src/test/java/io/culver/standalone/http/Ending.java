package io.culver.standalone.http;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.standing.Standing;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Each way in which access ends: the columns of {@link AccessTable}. */
enum Ending {
    DISABLING("Disable"),
    DELETION("Delete"),
    SUSPENSION("Suspend"),
    OWN_PASSWORD("Change"),
    PASSWORD_RESET("Reset"),
    LOCK_OUT("Lock-out"),
    LDAP_PASSWORD("LDAP change"),
    UNSEEN_PASSWORD("Unseen"),
    LDAP_REMOVAL("LDAP"),
    GROUP_REMOVAL("Group"),
    LDAP_GROUP_REMOVAL("LDAP group"),
    TOKEN_END("Token"),
    RENAME("Rename");

    private static final Pattern BOX = Pattern.compile("name=\"ticked\" value=\"([^\"]*)\"");

    final String title;

    Ending(String title) {
        this.title = title;
    }

    /** Does not compile once the product has a change that no column tries. */
    static Ending of(AccessChange change) {
        return switch (change) {
            case PASSWORD -> PASSWORD_RESET;
            case DISABLED -> DISABLING;
            case DELETED -> DELETION;
        };
    }

    /** The same for the product's answers about an account. */
    static Optional<Ending> of(Standing standing) {
        return switch (standing) {
            case GOOD -> Optional.empty();
            case SUSPENDED -> Optional.of(SUSPENSION);
            case LEFT -> Optional.of(LDAP_REMOVAL);
            case DISABLED -> Optional.of(DISABLING);
            case DELETED -> Optional.of(DELETION);
        };
    }

    boolean needsLdap() {
        return Set.of(LDAP_PASSWORD, UNSEEN_PASSWORD, LDAP_REMOVAL, LDAP_GROUP_REMOVAL)
                .contains(this);
    }

    void happenTo(Holder it) throws LDAPException {
        AccessWorld world = it.world;
        switch (this) {
            case DISABLING -> world.run("account disable", "account", it.name);
            case DELETION -> world.run("account delete", "account", it.name);
            case SUSPENSION -> world.run("domain suspend", "domain", it.domain);
            case OWN_PASSWORD -> changePassword(it, it.browser(), "/security/password");
            case PASSWORD_RESET -> {
                world.run("account password", "account", it.name, "password", Holder.NEW_PASSWORD);
                it.presentPassword = Holder.NEW_PASSWORD;
            }
            case LOCK_OUT -> lockOut(it);
            case LDAP_PASSWORD, UNSEEN_PASSWORD -> {
                world.modify(it.name, "userPassword", Holder.NEW_PASSWORD);
                if (this == LDAP_PASSWORD) {
                    world.modify(it.name, "pwdChangedTime", "20210101000000Z");
                }
                it.presentPassword = Holder.NEW_PASSWORD;
            }
            case LDAP_REMOVAL -> world.ldap.delete(AccessWorld.dn(it.name));
            case GROUP_REMOVAL -> world.run("group remove", "group", it.group, "user", it.name);
            case LDAP_GROUP_REMOVAL ->
                    world.ldap.modify(
                            AccessWorld.dn(it.name),
                            new Modification(ModificationType.DELETE, "memberOf"));
            case TOKEN_END -> {} // the clock has reached it
            case RENAME -> {
                it.presentName = "grace@" + it.domain;
                world.run("account rename", "account", it.name, "newName", it.presentName);
            }
        }
    }

    private static void changePassword(Holder it, Browser browser, String path) {
        Browser.assertSays(
                browser.post(
                        path,
                        "present",
                        Holder.PASSWORD,
                        "code",
                        it.code(),
                        "new",
                        Holder.NEW_PASSWORD,
                        "repeated",
                        Holder.NEW_PASSWORD),
                "The password is changed");
        it.presentPassword = Holder.NEW_PASSWORD;
    }

    /**
     * The user ticks everything but their own second factor, whose removal would hide what becomes
     * of the recovery codes.
     */
    private static void lockOut(Holder it) {
        Browser browser = it.browser();
        changePassword(it, browser, "/safety/lock-out/password");
        Object[] boxes =
                BOX.matcher(browser.get("/safety/lock-out/access").body())
                        .results()
                        .map(box -> box.group(1).replace("&amp;", "&"))
                        .filter(id -> !id.equals("second-factor"))
                        .flatMap(id -> Stream.of("ticked", id))
                        .toArray();
        Browser.assertSays(browser.post("/safety/lock-out", boxes), "sessions have ended");
    }
}
