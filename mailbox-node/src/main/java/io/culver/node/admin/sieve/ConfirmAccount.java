package io.culver.node.admin.sieve;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.standing.AccountPause;
import io.culver.mailbox.standing.PausedShare;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.admin.sender.UnpausedDelegates;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}, or with {@code CANNOT} if the account is not paused. */
@Description(
        name = "account confirm",
        right = Right.CONTENT,
        text = {
            "Lets the paused forwards, replies and shares of an account work again.",
            "They are paused when it is disabled, or when its user leaves the LDAP directory."
        })
public record ConfirmAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(option = "--only", label = "filters|shares", text = "Leaves the others paused.")
                Optional<Part> only,
        @Argument(option = "--preview", text = "Shows what is paused, and changes nothing.")
                boolean preview)
        implements Operation<SieveTopic, ConfirmAccount.Paused> {
    private static final String AWAY =
            "LDAP could not be asked, so its last answer about the user counts";

    /** What can be confirmed by itself. */
    public enum Part {
        FILTERS,
        SHARES
    }

    /**
     * What was paused before the call.
     *
     * @param forwards the targets of redirects and notifications, as the scripts have them; at most
     *     100
     * @param replies whether a vacation reply is among it
     * @param rejections whether a script that rejects mail is
     * @param shares the mailboxes with paused shares
     * @param senders the users whose right to send as the account is paused; it counts as a share
     * @param ldapAway whether LDAP could not be asked about the user, so that its last answer
     *     counted
     */
    public record Paused(
            List<String> forwards,
            boolean replies,
            boolean rejections,
            List<MailboxName> shares,
            List<LoginName> senders,
            boolean ldapAway) {
        public static Paused of(
                PausedFilters filters,
                List<MailboxName> shares,
                List<LoginName> senders,
                boolean ldapAway) {
            return new Paused(
                    filters.forwards().stream().limit(FilterLimits.RULES).toList(),
                    filters.replies(),
                    filters.rejects(),
                    shares.stream().distinct().toList(),
                    senders,
                    ldapAway);
        }

        /** For people; empty if nothing is paused. */
        public List<String> phrases() {
            List<String> phrases = new ArrayList<>();
            forwards.forEach(it ->
                    phrases.add("forward to " + SieveText.quoted(it.replaceAll("\\p{Cc}", " "))));
            if (replies) {
                phrases.add("vacation reply");
            }
            if (rejections) {
                phrases.add("rejections");
            }
            shares.forEach(it -> phrases.add("shares of " + it));
            senders.forEach(it -> phrases.add("right to send of " + it));
            return phrases;
        }
    }

    @Override
    public Audit audit() {
        return Audit.of(preview ? "show-paused" : "confirm-account").withAccount(account);
    }

    @Override
    public Paused run(Call<SieveTopic> on) {
        DirectoryEntry user = on.accounts().names().entry(account);
        AccountPause pause = on.topic().pauses().afresh(user);
        UserScripts scripts =
                UserScripts.of(
                        takes(Part.FILTERS) ? pause.state().annotations().values() : Map.of());
        var filters = new PausedFilters(scripts, pause::holds);
        List<PausedShare> shares = takes(Part.SHARES) ? pause.shares() : List.of();
        List<Confirmable> all = new ArrayList<>(filters.all());
        shares.forEach(it -> all.add(it.confirmable()));
        List<DirectoryEntry> senders =
                takes(Part.SHARES)
                        ? on.topic().delegates().others(user.account(), pause)
                        : List.of();
        senders.forEach(it -> all.add(UnpausedDelegates.rightOf(it.account())));
        boolean isAway = on.topic().pauses().lacksAnswerOn(user);
        if (!preview && !on.topic().pauses().confirm(user, all)) {
            throw new MailException(
                    MailError.CANNOT,
                    "nothing is paused: "
                            + (isAway ? AWAY : "the account is in use, or is marked as shared"));
        }
        return Paused.of(
                filters,
                shares.stream().map(it -> it.mailbox().name()).toList(),
                senders.stream().map(DirectoryEntry::login).toList(),
                isAway);
    }

    private boolean takes(Part part) {
        return only.orElse(part) == part;
    }

    @Override
    public void print(Paused paused, Output out) {
        paused.phrases().forEach(it -> out.line("%s: %s", preview ? "paused" : "confirmed", it));
        if (paused.phrases().isEmpty()) {
            out.line("nothing is paused");
        }
        if (paused.ldapAway()) {
            out.note(AWAY);
        }
    }
}
