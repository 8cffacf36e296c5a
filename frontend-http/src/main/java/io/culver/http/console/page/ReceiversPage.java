package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.model.Secret;
import io.culver.node.feature.webhook.AddReceiver;
import io.culver.node.feature.webhook.ListReceivers;
import io.culver.node.feature.webhook.ReceiverAddress;
import io.culver.node.feature.webhook.ReceiverName;
import io.culver.node.feature.webhook.RemoveReceiver;
import io.culver.node.feature.webhook.RenewReceiverSecret;
import io.culver.node.feature.webhook.ShowReceiver;
import io.culver.node.feature.webhook.TryReceiver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The programs that get events. */
public final class ReceiversPage {
    /** Those that can be chosen. */
    public static final List<String> KINDS = AddReceiver.kindNames();

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/receivers", ReceiversPage::list),
                    Route.get("/receivers/show", ReceiversPage::show),
                    Route.post("/receivers/add", ReceiversPage::add, ReceiversPage::list),
                    Route.post("/receivers/test", ReceiversPage::test, ReceiversPage::show),
                    Route.post(
                            "/receivers/renew",
                            Confirmation.before("renew", "name", ReceiversPage::renew),
                            ReceiversPage::show),
                    Route.post(
                            "/receivers/remove",
                            Confirmation.before("receiver", "name", ReceiversPage::remove),
                            ReceiversPage::show));

    private ReceiversPage() {}

    public static String link(String page, ListReceivers.Listed receiver) {
        return Link.to("/receivers/" + page, "name", receiver.name(), "domain", receiver.domain());
    }

    private static Response list(Visit visit) {
        return visit.show(
                "receivers",
                Map.of(
                        "page",
                        visit.run(
                                new ListReceivers(
                                        visit.form().text("after"), Optional.of(Listing.SIZE)))));
    }

    private static Response show(Visit visit) {
        return visit.show("receiver", Map.of("shown", visit.run(named(visit, ShowReceiver::new))));
    }

    private static Response add(Visit visit) {
        List<String> kinds = KINDS.stream().filter(it -> visit.form().has("kind-" + it)).toList();
        if (kinds.isEmpty()) {
            throw Failure.of(400, "error.none-ticked").refusal();
        }
        AddReceiver add =
                named(
                        visit,
                        (name, domain) ->
                                AddReceiver.of(
                                        name,
                                        domain,
                                        kinds,
                                        visit.form().typed("address", ReceiverAddress::new)));
        return visit.run(add)
                .secret()
                .map(it -> secret(visit, it))
                .orElseGet(() -> visit.done("/receivers", "saved"));
    }

    private static Response test(Visit visit) {
        TryReceiver test = named(visit, TryReceiver::new);
        visit.run(test)
                .reason()
                .ifPresent(it -> {
                    throw Failure.of(409, "receivers.refused").withDetail(it).refusal();
                });
        return Response.seeOther(
                Link.to(
                        "/receivers/show",
                        "name",
                        test.name(),
                        "domain",
                        test.domain(),
                        "done",
                        "accepted"));
    }

    private static Response renew(Visit visit) {
        return secret(visit, visit.run(named(visit, RenewReceiverSecret::new)).secret());
    }

    private static Response secret(Visit visit, Secret secret) {
        return visit.show(
                "secrets",
                Map.of(
                        "title",
                        "receivers.secret",
                        "back",
                        "/receivers",
                        "secrets",
                        List.of(secret)));
    }

    private static Response remove(Visit visit) {
        visit.run(named(visit, RemoveReceiver::new));
        return visit.done("/receivers", "saved");
    }

    private static <T> T named(
            Visit visit, BiFunction<ReceiverName, Optional<DomainName>, T> operation) {
        return operation.apply(
                visit.form().requiredTyped("name", ReceiverName::new),
                visit.form().typed("domain", DomainName::new));
    }
}
