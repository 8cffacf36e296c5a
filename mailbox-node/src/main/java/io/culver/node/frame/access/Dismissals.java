package io.culver.node.frame.access;

import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.feature.webhook.domain.EventReceiver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Removes administrators with what they have passed on. Each step can be repeated. */
public final class Dismissals {
    private final Administrators administrators;
    private final ConsoleLogins logins;
    private final WebhookTopic events;
    private volatile Consumer<DomainName> listener = _ -> {};

    Dismissals(Administrators administrators, ConsoleLogins logins, WebhookTopic events) {
        this.administrators = administrators;
        this.logins = logins;
        this.events = events;
    }

    /**
     * Those whom they have added with a token keep their rows, without rights, so that a wrong
     * removal can be mended by new tokens.
     */
    void remove(Administrator found) {
        if (!found.support()) {
            administrators.madeBy(found).stream()
                    .filter(Administrator::isAppointment)
                    .forEach(this::remove);
        }
        logins.forget(found.id());
        administrators.remove(found);
        events.receiverOwners().readAgain();
    }

    /**
     * Lets all that an administrator has passed on depend on the heir. Fails with {@code
     * PERMISSION_DENIED}.
     */
    void handOver(Administrator found, Chain heir) {
        if (heir.isOf(found)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "you cannot take over from yourself");
        }
        heir.requireMayPassOn(found.rights());
        for (Administrator made : administrators.madeBy(found)) {
            administrators.change(made, it -> Optional.of(it.madeBy(heir.asMaker())));
        }
        for (EventReceiver receiver : receiversOf(found)) {
            events.receivers().setOwner(receiver, heir.holder().map(OwnerRights::asOwner));
        }
    }

    List<EventReceiver> receiversOf(Administrator found) {
        List<EventReceiver> candidates =
                found.domains().isEmpty()
                        ? events.allReceivers()
                        : events.receivers().of(Set.copyOf(found.domains()));
        return candidates.stream()
                .filter(it -> it.owner().filter(by -> Callers.isOf(found, by.key())).isPresent())
                .toList();
    }

    /**
     * Takes a domain from all who have it by its name, and returns them. Those without another one
     * are removed.
     */
    public List<LoginName> takeAway(DomainName domain) {
        listener.accept(domain);
        List<Administrator> concerned = administrators.of(domain);
        List<LoginName> names = concerned.stream().map(administrators::nameOf).toList();
        for (Administrator found : concerned) {
            if (found.without(domain).isEmpty()) {
                remove(found);
            } else {
                administrators.change(found, it -> it.without(domain));
            }
        }
        administrators.clearIndex(domain);
        return names;
    }

    /** Sets what takes further things from the holders of a domain that is erased. */
    public void beforeTakingAway(Consumer<DomainName> other) {
        listener = other;
    }

    /**
     * Separates an erased account from its administrator, who ends, but keeps the receivers for a
     * successor.
     */
    void unlink(AccountId account) {
        administrators.ofIfSound(account).ifPresent(this::ownReceiversByToken);
        administrators.unlink(account);
        events.receiverOwners().readAgain();
    }

    /**
     * Version 0.4 has stored the account as the owner of a receiver that was added in the console.
     */
    private void ownReceiversByToken(Administrator found) {
        for (EventReceiver receiver : receiversOf(found)) {
            events.receivers().setOwner(receiver, Optional.of(OwnerRights.asOwner(found)));
        }
    }
}
