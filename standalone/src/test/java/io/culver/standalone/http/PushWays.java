package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;

/** Subscriptions of Web Push, by the credential that has made them. */
final class PushWays {
    private PushWays() {}

    static Probe byPassword(Holder it) throws Exception {
        subscribe(
                it.world,
                new JmapUser(it.world.api, it.colleague, "").basic(Holder.PASSWORD),
                "/" + it.colleague);
        return subscribed(it, it.jmap(Holder.PASSWORD).basic(Holder.PASSWORD), "password");
    }

    static Probe byAppPassword(Holder it) throws Exception {
        return subscribed(it, it.jmap(it.appPassword).basic(it.appPassword), "app");
    }

    static Probe byToken(Holder it) throws Exception {
        return subscribed(it, "Bearer " + it.accessToken(), "token");
    }

    private static Probe subscribed(Holder it, String authorization, String device)
            throws Exception {
        String path = "/" + it.name + "/" + device;
        subscribe(it.world, authorization, path);
        return Probe.ofMessage(
                () -> deliver(it.world, it.presentName, path),
                () -> deliver(it.world, it.colleague, "/" + it.colleague));
    }

    private static Callable<Boolean> deliver(AccessWorld world, String user, String path)
            throws IOException {
        int before = pushes(world, path).size();
        world.deliver(user);
        return () -> pushes(world, path).size() > before;
    }

    private static void subscribe(AccessWorld world, String authorization, String path)
            throws Exception {
        PushService service = world.pushService;
        String id =
                set(
                                world,
                                authorization,
                                "create: {a: {deviceClientId: 'd', url: '%s', %s}}"
                                        .formatted(service.origin() + path, service.keys()))
                        .requiredAt("/created/a/id")
                        .asString();
        Probe.await(() -> !pushes(world, path).isEmpty());
        JsonNode code = service.decrypt(pushes(world, path).getFirst()).path("verificationCode");
        assertEquals(
                "",
                JmapUser.refusal(
                        set(
                                world,
                                authorization,
                                "update: {'%s': {verificationCode: %s}}".formatted(id, code))));
    }

    private static JsonNode set(AccessWorld world, String authorization, String arguments) {
        String body =
                JmapUser.json(
                                "{%s, methodCalls: [['PushSubscription/set', {%s}, 'a']]}"
                                        .formatted(JmapUser.USING, arguments))
                        .toString();
        return world.api
                .send(
                        new JmapUser(world.api, "", "")
                                .request("/jmap/api")
                                .setHeader("Authorization", authorization)
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(body)))
                .ok()
                .at("/methodResponses/0/1");
    }

    private static List<PushService.Push> pushes(AccessWorld world, String path) {
        return world.pushService.pushes.stream().filter(it -> it.path().equals(path)).toList();
    }
}
