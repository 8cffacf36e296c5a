package io.culver.standalone.command;

import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.admin.mailbox.ListShares;
import io.culver.node.admin.mailbox.Share;
import io.culver.node.admin.sieve.ConfirmAccount;
import io.culver.node.admin.sieve.GetScript;
import io.culver.node.admin.sieve.ListScripts;
import io.culver.node.admin.sieve.PausedFilters;
import io.culver.node.frame.api.Pages;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.LdapEntries;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code culver account paused}. It is no operation, as it must also work before an upgrade, with a
 * server that pauses nothing yet.
 */
@Command(
        name = "paused",
        description = {
            "Lists the accounts whose forwards, replies or shares are paused, as they are disabled or their users have left.",
            "Before an upgrade, it lists those that will be."
        })
final class PausedAccountsCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            converter = StandardStreams.Input.class,
            description =
                    "The configuration file of a mailbox node. If it has LDAP, each user is looked up there.")
    private @Nullable Path config;

    private boolean isComplete = true;

    @Override
    public Integer call() throws IOException {
        try (AdministrationClient client = RunningService.connect(spec);
                var ldap = new LdapEntries(ClusterOption.values(config))) {
            if (config == null && !ldap.hasAllUsers()) {
                note("only disabled accounts are checked; if you use LDAP, add --config");
            }
            Pages.forEach(
                    ListAccounts.page(!ldap.hasAllUsers(), Optional.empty(), Optional.empty()),
                    client::run,
                    page -> page.accounts().forEach(it -> print(client, ldap, it.account())));
            ldap.failure()
                    .ifPresent(it ->
                            noteGap(
                                    "LDAP could not be asked ("
                                            + it
                                            + "); users who have left it are listed only if Culver has noticed that before"));
        }
        return isComplete ? 0 : 1;
    }

    private void print(AdministrationClient client, LdapEntries ldap, LoginName account) {
        try {
            ShowAccount.Shown shown = client.run(new ShowAccount(account));
            if (shown.overridesLdap() && !shown.disabled() && ldap.lacks(namesOf(shown))) {
                note(
                        account
                                + " is not in LDAP any more, but has a password in Culver, so nothing is paused; disable it, or keep it by 'account relink'");
            }
            if (shown.shared() || !(shown.disabled() || hasLeft(shown, ldap))) {
                return;
            }
            List<String> phrases = paused(client, account).phrases();
            if (!phrases.isEmpty()) {
                PrintWriter out = spec.commandLine().getOut();
                String state = shown.disabled() ? "disabled" : "not in LDAP";
                out.println("%s (%s): %s".formatted(account, state, String.join(", ", phrases)));
                out.flush();
            }
        } catch (MailException failure) {
            if (failure.isTemporary() && !failure.has(Cause.MISSING_KEY)) {
                throw failure;
            }
            if (failure.error() != MailError.NO_SUCH_ACCOUNT) {
                noteGap(account + " was not checked: " + failure.getMessage());
            }
        }
    }

    /** The server knows only of those who have tried to log in since they left. */
    private static boolean hasLeft(ShowAccount.Shown user, LdapEntries ldap) {
        return !user.hasPassword() && (user.missingInLdap() || ldap.lacks(namesOf(user)));
    }

    private static Set<LoginName> namesOf(ShowAccount.Shown user) {
        Set<LoginName> names = new HashSet<>(user.aliases());
        names.add(user.account());
        return names;
    }

    private static ConfirmAccount.Paused paused(AdministrationClient client, LoginName account) {
        try {
            return client.run(new ConfirmAccount(account, Optional.empty(), true));
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw failure;
            }
            // At 0.7, nothing is confirmed.
            return ConfirmAccount.Paused.of(
                    new PausedFilters(scripts(client, account), _ -> true),
                    shares(client, account),
                    client.run(new ListShares(account, Optional.empty(), Optional.empty()))
                            .senders(),
                    false);
        }
    }

    private static UserScripts scripts(AdministrationClient client, LoginName account) {
        NavigableMap<ScriptName, String> texts = new TreeMap<>();
        Optional<ScriptName> active = Optional.empty();
        for (ListScripts.Script it : client.run(new ListScripts(account)).scripts()) {
            texts.put(it.name(), client.run(new GetScript(account, it.name())).script().value());
            if (it.active()) {
                active = Optional.of(it.name());
            }
        }
        return new UserScripts(texts, active);
    }

    private static List<MailboxName> shares(AdministrationClient client, LoginName account) {
        var first = new ListShares(account, Optional.empty(), Optional.empty());
        return Pages.joined(first, client::run).given().stream()
                .filter(it -> !it.negative())
                .map(Share::mailbox)
                .toList();
    }

    private void noteGap(String text) {
        isComplete = false;
        note(text);
    }

    private void note(String text) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("note: " + text);
        err.flush();
    }
}
