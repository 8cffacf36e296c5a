package io.culver.standalone.http;

import java.net.URI;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;

/** The console, and what an administrator has. */
final class ConsoleWays {
    private ConsoleWays() {}

    static Probe byPassword(Holder it) {
        return Probe.once(it.browser()::isLoggedIn);
    }

    static Probe bySingleSignOn(Holder it) throws Exception {
        var browser = new Browser(it.world.api, it.world.provider::follow);
        it.atProvider(() -> browser.get("/login/sso"));
        return Probe.once(browser::isLoggedIn);
    }

    static Probe byLink(Holder it) {
        return Probe.once(follow(it, link(it))::isLoggedIn);
    }

    /** A link works once, so the first attempt makes the one for the second. */
    static Probe unusedLink(Holder it) {
        Deque<String> links = new ConcurrentLinkedDeque<>(List.of(link(it)));
        var attempts = new AtomicInteger();
        return Probe.once(() -> {
            boolean works = follow(it, links.getLast()).isLoggedIn();
            if (attempts.incrementAndGet() == 1) {
                links.add(link(it));
            }
            return works;
        });
    }

    private static String link(Holder it) {
        URI link =
                URI.create(
                        it.world
                                .run("account login-link", "account", it.name)
                                .path("link")
                                .asString());
        return link.getRawPath() + "?" + link.getRawQuery();
    }

    private static Browser follow(Holder it, String link) {
        var browser = new Browser(it.world.api);
        browser.post(link);
        return browser;
    }

    static Probe token(Holder it) {
        return calling(it, it.administratorToken);
    }

    static Probe addedAdministrator(Holder it) {
        return calling(
                it,
                it.world
                        .api
                        .call(it.administratorToken, "administrator add", "name", it.group)
                        .ok()
                        .path("token")
                        .asString());
    }

    private static Probe calling(Holder it, String token) {
        return Probe.once(() ->
                it.world.api.call(token, "account show", "account", it.colleague).status() == 200);
    }

    /**
     * The list shows the decision that is made before each call. Calls themselves would wait for
     * the clock.
     */
    static Probe webhook(Holder it) {
        ServedApi api = it.world.api;
        api.awaited(
                        it.administratorToken,
                        api.call(
                                it.administratorToken,
                                "receiver add",
                                "name",
                                it.group,
                                "domain",
                                it.domain,
                                "kinds",
                                List.of("account"),
                                "address",
                                it.world.webhook.address().toString()))
                .ok();
        return Probe.once(() ->
                it.world
                        .run("receiver list")
                        .path("receivers")
                        .valueStream()
                        .anyMatch(found ->
                                found.path("name").asString().equals(it.group)
                                        && !found.path("ended").asBoolean()));
    }

    static Probe consent(Holder it) {
        it.browser().post("/safety/allow");
        return Probe.once(() ->
                it.world
                        .attempt("account consent show", "account", it.presentName)
                        .json()
                        .has("until"));
    }
}
