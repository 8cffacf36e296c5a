package io.culver.jmap;

import io.culver.http.web.Request;
import io.culver.imap.store.Account;
import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.Subscription;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.RequestError;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.mail.GuestSubscriptions;
import io.culver.model.MailException;
import io.culver.model.email.EmailState;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the new states of a user's accounts to one client. It ends with its login. RFC 8620 §7.3
 */
final class EventSource {
    private static final String DELIVERY = "EmailDelivery";
    private static final long PING_MAX = 3_600;

    private final SharedLogin login;
    private final List<String> types;
    private final boolean closesAfterState;
    private final Duration ping;
    private final PersonalStates personal;
    private boolean isFollowing;
    private String settingsHash;
    private GuestSubscriptions subscriptions;
    private final Optional<String> lastEvent;

    /** By the ids of the accounts. */
    private final Map<String, Subscription> watched = new HashMap<>();

    private final Map<String, EmailState> states = new TreeMap<>();
    private final Map<String, String> suffixes = new HashMap<>();
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private final Semaphore notices = new Semaphore(0);

    /** Fails with a {@link RequestError}. */
    EventSource(Request request, SharedLogin login) {
        this.login = login;
        subscriptions = new GuestSubscriptions(login.own());
        List<String> wanted =
                List.of(parameter(request, "types", "*", "\\*|[\\w,]+").split(",", -1));
        types =
                Stream.of("Mailbox", "Thread", "Email", DELIVERY)
                        .filter(it -> wanted.contains("*") || wanted.contains(it))
                        .toList();
        personal = new PersonalStates(login, it -> wanted.contains("*") || wanted.contains(it));
        closesAfterState = parameter(request, "closeafter", "no", "state|no").equals("state");
        ping =
                Duration.ofSeconds(
                        Math.min(
                                PING_MAX,
                                Long.parseLong(parameter(request, "ping", "0", "[0-9]{1,16}"))));
        lastEvent = request.header("last-event-id");
        settingsHash = login.offers().settingsHash();
        login.accounts().forEach((id, it) -> read(id, it, Ijson.object()));
    }

    private static String parameter(Request request, String name, String standard, String form) {
        String value = request.query().getOrDefault(name, List.of(standard)).getFirst();
        if (!value.matches(form)) {
            throw new RequestError(400, name + " must match " + form);
        }
        return value;
    }

    void run(OutputStream out) {
        try (Subscription _ = login.onChange(notices::release)) {
            if (lastEvent.filter(it -> !it.equals(eventId())).isPresent()) {
                login.listAccounts(); // another front end may have had newer ones
                states.clear();
                settingsHash = "";
            }
            write(out, ":\n\n");
            follow(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the client has gone
        } finally {
            watched.values().forEach(Subscription::close);
        }
    }

    private void follow(OutputStream out) throws IOException, InterruptedException {
        isFollowing = true;
        long lastSent = System.nanoTime();
        // Comments keep their own time, or they would show a guest each hidden change.
        long nextComment = lastSent + JmapLimits.SILENCE.toNanos();
        while (login.use()) {
            ObjectNode news = news();
            if (!news.isEmpty()) {
                write(
                        out,
                        "event: state\nid: "
                                + eventId()
                                + "\ndata: "
                                + Ijson.object().put("@type", "StateChange").set("changed", news)
                                + "\n\n");
                lastSent = System.nanoTime();
                if (closesAfterState) {
                    return;
                }
            } else if (ping.isPositive() && System.nanoTime() - lastSent >= ping.toNanos()) {
                write(out, "event: ping\ndata: {\"interval\":" + ping.toSeconds() + "}\n\n");
                lastSent = System.nanoTime();
            } else if (System.nanoTime() - nextComment >= 0) {
                nextComment = System.nanoTime() + JmapLimits.SILENCE.toNanos();
                write(out, ":\n\n");
            }
            long untilPing =
                    ping.isZero() ? Long.MAX_VALUE : lastSent + ping.toNanos() - System.nanoTime();
            var _ =
                    notices.tryAcquire(
                            Math.min(untilPing, nextComment - System.nanoTime()),
                            TimeUnit.NANOSECONDS);
            notices.drainPermits();
        }
    }

    private ObjectNode news() {
        ObjectNode news = Ijson.object();
        Map<String, Account> accounts = login.accounts();
        states.keySet().retainAll(accounts.keySet());
        if (!settingsHash.equals(login.offers().settingsHash())) {
            changed.add(SharedLogin.idOf(login.own()));
        }
        accounts.forEach((id, account) -> {
            if (changed.remove(id) || !states.containsKey(id)) {
                read(id, account, news);
            }
            EmailState state = states.get(id);
            if (state != null) {
                watched.computeIfAbsent(
                        id,
                        _ ->
                                account.watch(
                                        state.seq(),
                                        _ -> {
                                            changed.add(id);
                                            notices.release();
                                        }));
            }
        });
        return news;
    }

    /**
     * Adds the account's state to the news if it has changed. After a failure, the next round reads
     * it again.
     */
    private void read(String id, Account account, ObjectNode news) {
        Optional<EmailState> before = Optional.ofNullable(states.get(id));
        AccountEmails emails = account.emails();
        try {
            AccountEmails.News since = emails.refresh(before);
            if (isFollowing && account.equals(login.own())) {
                if (since.mayHaveSettings()) {
                    subscriptions = new GuestSubscriptions(account);
                    changed.addAll(
                            states.keySet().stream()
                                    .filter(it -> !it.equals(id))
                                    .toList()); // they are read after the own account
                }
                String hash = login.offers().settingsHash();
                personal.read(
                        since.mayHaveSettings() || !hash.equals(settingsHash),
                        (type, state) -> news.withObjectProperty(id).put(type, state));
                settingsHash = hash;
            }
            String suffix = subscriptions.suffix(emails);
            boolean hasNewSuffix = !suffix.equals(suffixes.put(id, suffix));
            boolean isNew =
                    !emails.state().equals(states.put(id, emails.state()))
                            && !since.hasOnlyUnseen();
            for (String it : types) {
                boolean isMailbox = it.equals("Mailbox");
                if (isNew
                        ? since.mayHaveEmails() || !it.equals(DELIVERY)
                        : isMailbox && hasNewSuffix) {
                    news.withObjectProperty(id).put(it, emails.state() + (isMailbox ? suffix : ""));
                }
            }
        } catch (MailException _) {
            changed.add(id);
        }
    }

    private String eventId() {
        return UUID.nameUUIDFromBytes((states + settingsHash).getBytes(StandardCharsets.US_ASCII))
                .toString();
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
