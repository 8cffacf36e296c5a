package io.culver.node.frame.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.feature.webhook.ReceiverOwners;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.Optional;

/** The rights of the administrators who own receivers of events. */
record OwnerRights(Administrators administrators, Callers callers)
        implements ReceiverOwners.Source {
    static EventReceiver.Owner asOwner(Administrator it) {
        return new EventReceiver.Owner(Callers.of(it).key(), it.name());
    }

    @Override
    public Optional<EventReceiver.Owner> ownerFor(Caller caller) {
        return caller.name()
                .flatMap(_ -> callers.chainOf(caller).holder())
                .map(OwnerRights::asOwner);
    }

    @Override
    public Instant end(EventReceiver.Owner owner, Optional<DomainName> domain) {
        return callers.behind(owner.key())
                .filter(it -> readsMail(Callers.of(it), domain))
                .map(it -> administrators.endOf(administrators.chainOf(it)))
                .orElse(Instant.MIN);
    }

    @Override
    public LoginName nameOf(EventReceiver.Owner owner) {
        return callers.behind(owner.key()).map(administrators::nameOf).orElse(owner.name());
    }

    private static boolean readsMail(Caller owner, Optional<DomainName> domain) {
        return owner.rights().contains(Right.CONTENT)
                && domain.map(owner::has).orElseGet(owner::hasAllDomains);
    }
}
