package io.culver.node.frame.access;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.hosting.DirectoryWatcher;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users who support one domain. An appointment follows its account, and ends when that is
 * erased or leaves its domain.
 */
public final class Appointments implements DirectoryWatcher {
    private static final Logger log = LoggerFactory.getLogger(Appointments.class);

    private final Administrators administrators;
    private final Dismissals dismissals;
    private final NameForms forms;

    Appointments(Administrators administrators, Dismissals dismissals, NameForms forms) {
        this.administrators = administrators;
        this.dismissals = dismissals;
        this.forms = forms;
    }

    /**
     * Replaces an appointment for this domain that has ended. Fails with {@code ALREADY_EXISTS}.
     */
    void add(DirectoryEntry user, DomainName domain, Chain maker) {
        administrators
                .of(user.account())
                .filter(it -> it.isSupportOf(domain) && administrators.hasEnded(it))
                .ifPresent(dismissals::remove);
        // That of a deleted account, which would otherwise keep the name from its next holder.
        administrators
                .find(user.login())
                .filter(it -> it.isSupportOf(domain) && administrators.isDeleted(it))
                .ifPresent(dismissals::remove);
        var wanted =
                AddAdministrator.of(user.login(), List.of(domain), true, false, Optional.empty());
        administrators.add(wanted, Optional.of(user.account()), maker, Administrator.NO_TOKEN);
    }

    /** Ends the appointment of an account, if it has one. */
    void end(AccountId account) {
        of(account).ifPresent(dismissals::remove);
    }

    private Optional<Administrator> of(AccountId account) {
        return administrators.ofIfSound(account).filter(Administrator::isAppointment);
    }

    /**
     * Whether an appointed account now has a name in another domain. Each call checks this, as the
     * renaming node may have died.
     */
    static boolean hasLeft(Administrator it, LoginName login, NameForms forms) {
        return it.isAppointment() && !forms.domainOf(login).equals(forms.domainOf(it.name()));
    }

    @Override
    public Consumer<Boolean> changing(
            Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        return isMade -> {
            if (isMade
                    && before.isPresent()
                    && after.isPresent()
                    && !before.get().login().equals(after.get().login())) {
                renamed(after.get());
            }
        };
    }

    private void renamed(DirectoryEntry user) {
        try {
            of(user.account())
                    .filter(it -> hasLeft(it, user.login(), forms))
                    .ifPresent(dismissals::remove);
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", user.login())
                    .setCause(failure)
                    .log(
                            "The appointment of a renamed account may not have been removed; see culver support list");
        }
    }
}
