package io.culver.node.feature.past;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.past.history.DeviceActivity;
import io.culver.node.feature.past.undo.Program;
import io.culver.node.feature.past.undo.UndoChanges;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Fails as {@link UndoChanges#undo} does. */
@Description(
        name = "account undo",
        right = Right.MAIL,
        users = true,
        task = true,
        byLink = true,
        text = {
            "Takes back what one session or device has moved, deleted, flagged and renamed, and keeps"
                    + " what others did since.",
            "Give --session, --credential or --program, as account activity lists them; changes"
                    + " must match all options. Without --preview it acts at once. It never removes"
                    + " the only copy of a message."
        })
public record Undo(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--session",
                        label = "ID",
                        text = "The session that made the changes. May be repeated.")
                List<String> sessions,
        @Argument(
                        option = "--credential",
                        label = "ID",
                        text =
                                "All sessions that logged in with this: password, or the id of an app password.")
                Optional<String> credential,
        @Argument(
                        option = "--program",
                        label = "PROGRAM",
                        text =
                                "All sessions of the program with this name; empty for those without one.")
                Optional<String> program,
        @Argument(
                        option = "--guest",
                        label = "USER",
                        text = "The sessions of this user in shared mailboxes.")
                Optional<LoginName> guest,
        @Argument(
                        option = "--since",
                        label = "TIME",
                        text = "Takes back the changes from this time on.")
                Instant since,
        @Argument(option = "--until", label = "TIME", text = "Keeps the changes from this time on.")
                Optional<Instant> until,
        @Argument(option = "--preview", text = "Shows what it would do, and changes nothing.")
                boolean preview,
        @Argument(option = "--allow-new-readers", text = ALLOW_NEW_READERS) boolean allowNewReaders)
        implements Recovery.Recovers {
    public Undo {
        if (sessions.isEmpty() && credential.isEmpty() && program.isEmpty() && guest.isEmpty()) {
            throw new WrongUsage(
                    "name a session, a credential, a program or a guest; account activity lists them");
        }
        if (until.filter(it -> !it.isAfter(since)).isPresent()) {
            throw new WrongUsage("until must be later than since");
        }
    }

    @Override
    public Audit audit() {
        return Audit.of(preview ? "preview-undo" : "undo-changes").withAccount(account);
    }

    @Override
    public Recovery run(Call<PastTopic> on, Consumer<Recovery> progress) {
        return Recovery.of(
                this,
                on,
                progress,
                (id, run) -> {
                    var whose =
                            new Program(
                                    Set.copyOf(sessions),
                                    credential,
                                    program,
                                    guest.map(it -> guestOf(id, it, on)),
                                    since,
                                    until);
                    return on.topic().undo().undo(id, whose, run);
                });
    }

    /** Users must not learn which names have accounts, so they get the same for all but guests. */
    private static AccountId guestOf(AccountId account, LoginName name, Call<PastTopic> on) {
        if (on.caller().owns(account)) {
            return on.topic().past().activity(account, Optional.empty()).stream()
                    .map(DeviceActivity.Device::author)
                    .filter(it -> it.guestName().equals(Optional.of(name)))
                    .flatMap(it -> it.guest().stream())
                    .findFirst()
                    .orElseThrow(() ->
                            new MailException(
                                    MailError.INVALID,
                                    "arguments.guest: no such guest has changed anything"));
        }
        return on.accounts().find(name);
    }

    @Override
    public void print(Recovery result, Output out) {
        result.print(out);
    }
}
