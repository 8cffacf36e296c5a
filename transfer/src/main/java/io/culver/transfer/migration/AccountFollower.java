package io.culver.transfer.migration;

import io.culver.file.Presence;
import io.culver.model.AnnotationName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.transfer.grpc.FollowCall;
import io.culver.transfer.grpc.FollowedAccount;
import io.grpc.Channel;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One run for one account: reads the other server, and passes on what the service asks for. */
final class AccountFollower {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private final FollowSource source;
    private final Migrations.Account account;
    private final ScriptLanguage language;
    private final CountingListener listener;
    private int problems;
    private Optional<String> failure = Optional.empty();

    AccountFollower(
            FollowSource source,
            Migrations.Account account,
            ScriptLanguage language,
            MigrationListener listener) {
        this.source = source;
        this.account = account;
        this.language = language;
        this.listener = new CountingListener(listener);
    }

    /** How many messages, folders and other things could not be taken over, or differ. */
    long leftOut() {
        return listener.count() + problems;
    }

    /** Why the run ended early; what came before is stored. */
    Optional<String> failure() {
        return failure;
    }

    /**
     * Runs it.
     *
     * @param opens whether it only compares, and opens the account if it is equal
     * @throws IOException if the account cannot be read there; then nothing is changed here
     */
    FollowCall.Result run(Channel service, boolean opens) throws IOException {
        try (var remote =
                        new RemoteMail(
                                source.imapServer(), account.there(), FIRST_PAUSE, listener);
                var call = new FollowCall(service)) {
            SourceLayout layout =
                    remote.requestWithRetries(it -> {
                        listener.reset(); // of an attempt that was cut short
                        return SourceLayout.read(
                                it, account.there().user(), source.without(), listener);
                    });
            FollowCall.Begun begun = call.begin(account.here(), layout.account(), scripts(), opens);
            Optional<Uidls> uidls = Optional.empty();
            try {
                for (int position : begun.folders()) {
                    copy(remote, call, position, layout);
                }
                uidls = uidls(remote, layout, begun.uidls());
            } catch (IOException e) {
                failure = Optional.of(String.valueOf(e.getMessage()));
            }
            // A folder that cannot be read now must not count as deleted.
            boolean isInterrupted = layout.isIncomplete() || failure.isPresent();
            FollowCall.Result result = call.end(listener.count() > 0, isInterrupted, uidls);
            for (String problem : result.problems()) {
                problems++;
                listener.note(opens ? "differs" : "left out", problem);
            }
            return result;
        }
    }

    private void copy(RemoteMail remote, FollowCall call, int position, SourceLayout layout)
            throws IOException {
        String name = layout.names().get(position);
        FollowedAccount.Folder folder = layout.account().folders().get(position);
        long validity = folder.validity().value();
        long before = listener.count();
        FolderListing listing;
        Set<String> flags = new TreeSet<>();
        try {
            listing =
                    folder.messages() == 0
                            ? FolderListing.NONE
                            : remote.requestWithRetries(
                                    it -> FolderListing.read(it, name, folder, flags::add));
        } catch (ServerRefusedException e) {
            listener.leftOut(name, reason(e));
            return;
        }
        flags.forEach(it -> listener.leftOut(name + ", the flag " + it, "it cannot be stored"));
        listing.empty()
                .forEach(it -> listener.note(name + ", UID " + it.value(), MessageFetch.EMPTY));
        List<RemoteMessage> messages = listing.messages();
        UidSet uids = call.list(position, messages.stream().map(AccountFollower::listed).toList());
        List<RemoteMessage> wanted =
                messages.stream().filter(it -> uids.contains(it.uid())).toList();
        listener.found(wanted.stream().mapToLong(RemoteMessage::size).sum());
        try {
            for (List<RemoteMessage> some : FolderMigration.batches(wanted)) {
                new MessageFetch(remote, name, validity, some, listener)
                        .fetchAll((_, it) -> call.send(it.uid(), it.content().orElseThrow()));
            }
            if (!wanted.isEmpty()
                    && remote.requestWithRetries(it -> it.status(name)).uidvalidity != validity) {
                throw new MessageFetch.ChangedException();
            }
        } catch (ServerRefusedException e) {
            listener.leftOut(name, reason(e));
            call.endFolder(true, true);
            return;
        } catch (IOException e) {
            call.endFolder(false, true);
            throw e;
        }
        call.endFolder(false, listener.count() > before || listing.lacksModSeqs());
    }

    private static FollowedAccount.Listed listed(RemoteMessage it) {
        return new FollowedAccount.Listed(
                it.uid(),
                it.size(),
                it.date(),
                it.flags(),
                it.numbers().modSeq(),
                it.numbers().saved());
    }

    private static String reason(ServerRefusedException e) {
        return e instanceof MessageFetch.ChangedException
                ? "it was deleted or got a new UIDVALIDITY during the copy"
                : String.valueOf(e.getMessage());
    }

    private Optional<Uidls> uidls(RemoteMail remote, SourceLayout layout, Uidls stored) {
        Optional<RemoteServer> server = source.pop3Server();
        Optional<FollowedAccount.Folder> inbox =
                layout.account().folders().stream().filter(it -> it.name().isInbox()).findFirst();
        try {
            return server.isEmpty() || inbox.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            new RemoteUidls(remote, listener)
                                    .read(
                                            server.get(),
                                            account.there(),
                                            inbox.get().validity(),
                                            stored));
        } catch (IOException e) {
            listener.leftOut("the UIDLs of " + source.pop3(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** The annotations with all scripts; absent if those here stay. */
    private Optional<Map<AnnotationName, Optional<Octets>>> scripts() {
        if (source.scripts().isEmpty()) {
            return Optional.empty();
        }
        try {
            Optional<RemoteServer> server = source.scriptServer();
            Path home = server.isPresent() ? Path.of("") : source.home(account.there().user());
            if (server.isEmpty() && !Presence.isDirectory(home)) {
                throw new IOException(home + " is no directory");
            }
            return Optional.of(
                    annotations(
                            server.isPresent()
                                    ? RemoteScripts.fromServer(server.get(), account.there())
                                    : RemoteScripts.fromHome(home)));
        } catch (AccessDeniedException e) {
            listener.leftOut(
                    "the scripts of " + source.scripts(), "no permission: " + e.getMessage());
            return Optional.empty();
        } catch (IOException e) {
            listener.leftOut("the scripts of " + source.scripts(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** A script with an error is kept, so that its user can mend it, but filters no mail. */
    private Map<AnnotationName, Optional<Octets>> annotations(List<RemoteScripts.Script> scripts) {
        Map<AnnotationName, Octets> all = new HashMap<>();
        Map<String, String> texts = new HashMap<>();
        scripts.forEach(it -> texts.put(it.name(), it.text()));
        for (RemoteScripts.Script it : scripts) {
            String where = "the script " + it.name();
            try {
                var name = new ScriptName(it.name());
                UserScripts.of(all)
                        .put(name, it.text())
                        .forEach((key, value) -> all.put(key, value.orElseThrow()));
                Optional<String> error = language.error(it.text());
                if (error.isEmpty()) {
                    for (String global : language.optionalGlobalScripts(it.text())) {
                        listener.note(where, "it runs without the global script " + global);
                    }
                }
                if (it.isActive() && error.isEmpty()) {
                    UserScripts.of(all)
                            .activate(name)
                            .forEach((key, value) -> all.put(key, value.orElseThrow()));
                    language.failureAtDelivery(it.text(), texts)
                            .ifPresent(reason -> listener.leftOut(where, reason));
                } else if (it.isActive()) {
                    listener.leftOut(
                            where,
                            "it is active there, but cannot be here: " + error.orElseThrow());
                } else {
                    error.ifPresent(text -> listener.note(where, text));
                }
            } catch (MailException | IllegalArgumentException e) {
                listener.leftOut(where, String.valueOf(e.getMessage()));
            }
        }
        return all.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> Optional.of(it.getValue())));
    }
}
