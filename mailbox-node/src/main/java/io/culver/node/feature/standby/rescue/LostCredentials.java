package io.culver.node.feature.standby.rescue;

import io.culver.accounts.access.ExtraCredential.ActsForOthers;
import io.culver.accounts.access.ExtraCredential.App;
import io.culver.accounts.access.ExtraCredential.SecondFactor;
import io.culver.accounts.codec.CredentialCodec;
import io.culver.accounts.credential.CredentialChange;
import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.login.AppPassword;
import io.culver.model.login.Identity;
import io.culver.node.feature.standby.rescue.LostRecord.Difference;
import io.culver.node.feature.standby.store.LaterChanges;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.record.AccountRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How the credentials of an account differ. A new password or second factor is a revocation, as it
 * ends the old way in.
 */
record LostCredentials(Rescue rescue, AccountRecord own, AccountRecord there) {
    private AccountId account() {
        return own.entry().account();
    }

    private LoginName login() {
        return own.entry().login();
    }

    List<Difference> all() {
        List<Difference> all = new ArrayList<>();
        PasswordHash hash = there.entry().hash();
        if (!hash.equals(own.entry().hash())) {
            all.add(
                    Difference.of(
                            LostKind.PASSWORD,
                            password(hash),
                            LaterChanges.PASSWORD,
                            LaterChanges.formerHash(hash)));
        }
        Set<String> ids = new TreeSet<>();
        Stream.concat(own.credentials().stream(), there.credentials().stream())
                .forEach(it -> ids.add(it.id()));
        for (String id : ids) {
            if (!find(own, id).equals(find(there, id))) {
                credential(id)
                        .ifPresent(it -> all.add(Difference.of(LostKind.CREDENTIALS, it, id)));
            }
        }
        return all;
    }

    private LostChange password(PasswordHash hash) {
        Passwords passwords = rescue.parts().passwords();
        boolean mayBeRenewed =
                own.entry().hasPassword()
                        && !passwords.isCurrent(own.entry().hash())
                        && passwords.isCurrent(hash);
        String text =
                mayBeRenewed
                        ? "the imported hash was replaced, by a login or a new password"
                        : "the password was changed";
        return LostChange.comment(login(), text)
                .repeatedBy(() -> {
                    if (!mayBeRenewed) {
                        retireOwnPassword();
                        rescue.parts()
                                .credentials()
                                .intend(account(), CredentialChange.PASSWORD_CHANGED);
                    }
                    replace(rescue, account(), it -> withHash(it, hash), AccessChange.PASSWORD);
                    if (!mayBeRenewed) {
                        rescue.parts()
                                .credentials()
                                .announce(account(), CredentialChange.PASSWORD_CHANGED);
                    }
                });
    }

    private void retireOwnPassword() {
        var core = rescue.node().core();
        new LoginDemands(core.accounts().registry(), core.node().clock())
                .retire(account(), own.entry().hash());
    }

    private DirectoryEntry withHash(DirectoryEntry present, PasswordHash hash) {
        MarkedLog.requireUnchanged(present.hash().equals(own.entry().hash()));
        return present.with(hash);
    }

    /** Also ends the sessions before the write: after it, a repeated rescue finds nothing to do. */
    static void replace(
            Rescue rescue,
            AccountId account,
            UnaryOperator<DirectoryEntry> change,
            AccessChange kind) {
        rescue.parts().revokedLogins().changed(account, kind);
        AccountDirectory directory = rescue.node().core().accounts().directory();
        Optional<AccountDirectory.Outcome> outcome =
                rescue.here().entry(account).map(it -> directory.replace(it, change.apply(it)));
        MarkedLog.requireUnchanged(outcome.equals(Optional.of(AccountDirectory.Outcome.DONE)));
        rescue.parts().revokedLogins().changed(account, kind);
    }

    private static Optional<StoredCredential> find(AccountRecord record, String id) {
        return record.credentials().stream().filter(it -> it.id().equals(id)).findAny();
    }

    private <T> Optional<T> open(AccountRecord record, String id, Class<T> kind) {
        var sealed =
                new SealedCredentials(
                        rescue.here().plainAccounts().credentials(),
                        rescue.node().core().secrets().keys());
        return find(record, id)
                .flatMap(
                        it -> CredentialCodec.decode(sealed.open(account(), it).value(), account()))
                .map(kind::cast);
    }

    private Optional<LostChange> credential(String id) {
        if (id.equals(SecondFactor.ID)) {
            return secondFactor(
                    open(own, id, SecondFactor.class), open(there, id, SecondFactor.class));
        }
        boolean isRevoked = find(there, id).isEmpty();
        if (!isRevoked && find(own, id).isPresent()) {
            return Optional.empty(); // it was only used
        }
        if (id.equals(ActsForOthers.ID)) {
            LostChange change =
                    LostChange.command(
                            "account acts-for-others", login(), isRevoked ? "off" : "on");
            return Optional.of(isRevoked ? change.repeatedBy(this::endActing) : change);
        }
        if (!id.startsWith("app-")) {
            return Optional.empty(); // SCRAM's keys follow the password
        }
        return open(isRevoked ? own : there, id, App.class)
                .map(it -> it.description().terms())
                .map(it -> isRevoked ? revoked(it) : added(it));
    }

    private void endActing() {
        rescue.parts().revokedLogins().revoked(account(), ActsForOthers.ID);
        rescue.parts().actingUsers().remove(account());
    }

    private LostChange revoked(AppPassword.Terms terms) {
        return LostChange.command("account app-password revoke", login(), terms.name())
                .repeatedBy(() -> rescue.parts().appPasswords().revoke(account(), terms.name()));
    }

    private LostChange added(AppPassword.Terms terms) {
        List<String> options = new ArrayList<>();
        switch (terms.access()) {
            case FULL -> {}
            case NO_SEND -> options.add("--no-send");
            case READ_ONLY -> options.add("--read-only");
            case SEND_ONLY -> options.add("--send-only");
        }
        terms.expires().ifPresent(it -> options.add("--expires=" + it));
        terms.networks().forEach(it -> options.add("--network=" + it));
        return LostChange.withOptions("account app-password add", options, login(), terms.name());
    }

    private Optional<LostChange> secondFactor(
            Optional<SecondFactor> here, Optional<SecondFactor> former) {
        if (former.isEmpty()) {
            return Optional.of(LostChange.command("second-factor remove", login()));
        }
        SecondFactor wanted = former.get();
        if (here.isEmpty() || !here.get().seed().equals(wanted.seed())) {
            return Optional.of(
                    LostChange.comment(login(), "a second factor was set up")
                            .repeatedBy(() -> require(wanted)));
        }
        SecondFactor next = here.get().within(wanted);
        List<Octets> unused = next.recoveryCodes();
        if (unused.equals(here.get().recoveryCodes())) {
            return Optional.empty();
        }
        return Optional.of(
                LostChange.comment(
                                login(),
                                "recovery codes were used or replaced; "
                                        + unused.size()
                                        + " are left")
                        .repeatedBy(() -> rescue.parts().credentials().put(account(), next)));
    }

    private void require(SecondFactor factor) {
        rescue.parts().revokedLogins().revoked(account(), Identity.PASSWORD);
        rescue.parts().credentials().intend(account(), CredentialChange.SECOND_FACTOR_ON);
        rescue.parts().credentials().put(account(), factor);
        rescue.parts().credentials().announce(account(), CredentialChange.SECOND_FACTOR_ON);
        rescue.parts().revokedLogins().revoked(account(), Identity.PASSWORD);
    }
}
