package io.culver.standalone.operator;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * What each UID, UIDL and event number has stood for, at any site. It is also the receiver of
 * events. Thread-safe.
 */
final class Ledger implements AutoCloseable {
    private final Map<String, String> meanings = new HashMap<>();
    private final List<String> conflicts = new ArrayList<>();
    private final HttpServer receiver =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private boolean isAway;
    private int events;
    private int refused;

    Ledger() throws IOException {
        receiver.createContext("/", this::receive);
        receiver.start();
    }

    String address() {
        return "http://127.0.0.1:" + receiver.getAddress().getPort();
    }

    synchronized void record(String number, String meaning) {
        String earlier = meanings.putIfAbsent(number, meaning);
        if (earlier != null && !earlier.equals(meaning)) {
            conflicts.add("%s stands for %s and for %s".formatted(number, earlier, meaning));
        }
    }

    synchronized List<String> conflicts() {
        return List.copyOf(conflicts);
    }

    synchronized int events() {
        return events;
    }

    synchronized int refused() {
        return refused;
    }

    synchronized void setAway(boolean is) {
        isAway = is;
    }

    private void receive(HttpExchange call) throws IOException {
        try (call) {
            call.sendResponseHeaders(
                    take(new ObjectMapper().readTree(call.getRequestBody())) ? 204 : 503, -1);
        }
    }

    private synchronized boolean take(JsonNode call) {
        if (isAway) {
            refused++;
            return false;
        }
        for (JsonNode it : call.path("data")) {
            if (!it.path("kind").asString().equals("lost")) {
                events++;
                record(
                        "event %s.%s of %s"
                                .formatted(
                                        it.path("number"), it.path("index"), it.path("accountId")),
                        it.path("kind")
                                + " "
                                + it.path("message").path("emailId")
                                + " "
                                + it.path("message").path("uid"));
            }
            JsonNode message = it.path("message");
            if (message.has("subject")) {
                record(
                        uid(
                                it.path("accountId").asString(),
                                message.path("uidValidity").asString(),
                                message.path("uid").asString()),
                        message.path("subject").asString());
            }
        }
        return true;
    }

    static String uid(Object account, String validity, String uid) {
        return "UID %s under UIDVALIDITY %s of %s".formatted(uid, validity, account);
    }

    @Override
    public void close() {
        receiver.stop(0);
    }
}
