package io.culver.http.console.page;

import io.culver.http.console.frame.Visit;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.feature.webhook.ListReceivers;
import io.culver.node.feature.webhook.RemoveReceiver;
import io.culver.node.frame.access.ListAdministrators;
import io.culver.node.frame.access.ListSupport;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.access.RemoveSupport;
import io.culver.node.frame.api.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The administrators and webhooks that an account's administrator has added, as far as the caller
 * can list them.
 */
final class Delegations {
    private Delegations() {}

    static List<Revocable> of(Visit visit) {
        List<Revocable> all = new ArrayList<>();
        Optional<LoginName> maker =
                Optional.of(visit.run(new ShowAccount(visit.account())).account());
        if (visit.administers(ListAdministrators.class)) {
            whole(visit, new ListAdministrators(Optional.empty(), Optional.empty()))
                    .administrators()
                    .stream()
                    .filter(it -> it.maker().equals(maker))
                    .forEach(it -> all.add(administrator(visit, it)));
        } else if (visit.administers(ListSupport.class)) {
            domains(visit, maker.orElseThrow())
                    .forEach(it -> all.addAll(support(visit, it, maker.orElseThrow())));
        }
        if (visit.administers(ListReceivers.class)) {
            whole(visit, new ListReceivers(Optional.empty(), Optional.empty())).receivers().stream()
                    .filter(it -> it.addedBy().equals(maker))
                    .forEach(it -> all.add(webhook(visit, it)));
        }
        return all;
    }

    /** Those in which the account may have appointed support, as far as the caller has them. */
    private static List<DomainName> domains(Visit visit, LoginName account) {
        List<DomainName> own = visit.caller().orElseThrow().domains();
        if (!own.isEmpty()) {
            return own;
        }
        return DomainName.of(account).stream().toList();
    }

    private static List<Revocable> support(Visit visit, DomainName domain, LoginName maker) {
        return visit.run(new ListSupport(domain)).appointed().stream()
                .filter(it -> it.maker().equals(maker))
                .map(it ->
                        new Revocable(
                                "support " + it.name(),
                                visit.words().say("lock-out.support", it.name()),
                                new RemoveSupport(domain, it.name().value()),
                                visit.administers(RemoveSupport.class)))
                .toList();
    }

    private static <R extends Record> R whole(Visit visit, Operation<?, R> first) {
        return io.culver.node.frame.api.Pages.joined(first, visit::run);
    }

    private static Revocable administrator(Visit visit, ListAdministrators.Listed it) {
        return new Revocable(
                "administrator " + it.name(),
                visit.words().say("lock-out.administrator", it.name()),
                new RemoveAdministrator(it.name(), true),
                visit.administers(RemoveAdministrator.class));
    }

    private static Revocable webhook(Visit visit, ListReceivers.Listed it) {
        return new Revocable(
                "webhook " + it.name() + " " + it.domain().map(DomainName::value).orElse(""),
                visit.words().say("lock-out.webhook", it.name().value(), it.address().orElse("")),
                new RemoveReceiver(it.name(), it.domain()),
                visit.administers(RemoveReceiver.class));
    }
}
