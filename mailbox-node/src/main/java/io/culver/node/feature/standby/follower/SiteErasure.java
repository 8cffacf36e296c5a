package io.culver.node.feature.standby.follower;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Site;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Deletes all that a site keeps of one deleted account. That can be the last copy, so it refuses in
 * any doubt.
 *
 * @param knowsOfHolds whether the caller may learn of legal holds. For others, an account under
 *     hold is hidden, and erased after the hold
 */
public record SiteErasure(
        StandbyNode node, boolean knowsOfHolds, boolean ownsSystem, Predicate<AccountId> isHidden) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int NAMED = 20;
    private static final String FIRST = "first run 'culver account delete --now' at the primary";

    private AccountDirectory directory() {
        return node.here().plainAccounts().directory();
    }

    /**
     * Returns the erased account.
     *
     * @param id needed if several accounts have or had the name
     */
    public AccountId erase(LoginName login, Optional<String> id) {
        Site site =
                node.here()
                        .site()
                        .current()
                        .require(
                                "only a primary and a standby that follows know whose name this is",
                                SiteRole.PRIMARY,
                                SiteRole.STANDBY);
        if (!site.serves() && !ownsSystem) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "at a standby, this needs the right system");
        }
        if (!site.serves()) {
            awaitPass(login);
        }
        Deletion chosen = choose(login, id);
        AccountId account = chosen.entry().account();
        if (knowsOfHolds && isUnderHold(chosen)) {
            throw new MailException(
                    MailError.CANNOT,
                    "The account is under legal hold, or this site still waits 30 days after the release");
        }
        if (!site.serves()) {
            requireErasedAtPrimary(account);
        }
        var removal = new AccountDeletion.Removal(_ -> true, this::remove);
        StandbyWork.REMOVING.run(() -> deletions().remove(account, removal));
        return account;
    }

    private AccountDeletion deletions() {
        return node.core().users().deletion();
    }

    private boolean isUnderHold(Deletion deletion) {
        return node.owners().guard().keeps(deletion.entry().account());
    }

    private void awaitPass(LoginName login) {
        Instant begun =
                Collections.min(
                        List.of(node.now(), node.primary().steer(Primary.Action.STATE, "").time()));
        for (Duration left = SiteLimits.SWITCH_LAG;
                node.rows().completeness().time().filter(begun::isBefore).isEmpty();
                left = left.minus(POLL)) {
            if (left.isNegative()) {
                throw new MailException(
                        MailError.CANNOT, "The standby is behind: see 'culver site status'");
            }
            node.pause(POLL);
        }
        if (node.rows()
                .allLeftOut()
                .flatMap(it -> it.account().stream())
                .anyMatch(login.spellings()::contains)) {
            throw new MailException(
                    MailError.CANNOT,
                    "The standby leaves out an account with this name: see 'culver site status'");
        }
    }

    private Deletion choose(LoginName login, Optional<String> id) {
        List<Deletion> found = new ArrayList<>(directory().findDeletions(login.spellings()));
        found.removeIf(it ->
                !login.spellings().contains(it.entry().login())
                        || node.here().entry(it.entry().account()).isPresent());
        found.removeIf(
                it -> isHidden.test(it.entry().account()) || deletions().findLive(it).isPresent());
        found.removeIf(it -> !knowsOfHolds && it.isErased() && isUnderHold(it));
        if (found.isEmpty()) {
            throw new MailException(
                    MailError.NO_SUCH_ACCOUNT, "No deleted account has this name: " + FIRST);
        }
        if (id.isPresent()) {
            String unknown = "No deleted account has this name and id. There is " + listed(found);
            return found.stream()
                    .filter(it -> it.entry().account().toString().equalsIgnoreCase(id.get()))
                    .findFirst()
                    .orElseThrow(() -> new MailException(MailError.NO_SUCH_ACCOUNT, unknown));
        }
        boolean isInUse = node.core().accounts().directory().find(login).isPresent();
        if (found.size() > 1 || isInUse) {
            throw new MailException(
                    MailError.CANNOT,
                    "Several accounts have had this name%s. Choose one with --id: %s"
                            .formatted(isInUse ? ", and one still has it" : "", listed(found)));
        }
        return found.getFirst();
    }

    private String listed(List<Deletion> found) {
        return found.stream()
                .sorted(Comparator.comparing(Deletion::time).reversed())
                .limit(NAMED)
                .map(this::described)
                .collect(Collectors.joining(", "));
    }

    /** A deletion for good is dated back, so its time would mislead. */
    private String described(Deletion it) {
        AccountId account = it.entry().account();
        return node.owners().retention().isWithin(account, it.time())
                ? "%s (deleted at %s)".formatted(account, it.time().truncatedTo(ChronoUnit.SECONDS))
                : account + " (being removed)";
    }

    /** Otherwise the standby would copy it again. */
    private void requireErasedAtPrimary(AccountId account) {
        Primary.Account there = node.primary().account(account, Optional.empty(), true);
        if (there.standing() != Primary.Standing.DELETED || there.record().isPresent()) {
            throw new MailException(
                    MailError.CANNOT,
                    "The primary can still restore the account %s: first run 'culver site erase' there"
                            .formatted(account));
        }
    }

    /** Sweeping completes it after a failure. */
    private void remove(Deletion deletion, AccountDeletion.Progress claim) {
        AccountId account = deletion.entry().account();
        // Not yet Deletion.erased, which under a legal hold means that nothing is left to do.
        Deletion due = Deletion.givenUp(deletion.entry());
        directory().putDeletion(due);
        if (node.store().accountLog().head(account).isPresent()) {
            node.owners().statuses().close(account);
        }
        if (!isUnderHold(due)) {
            node.owners().retention().removeContents(account);
        }
        node.core().removal().removeClaimed(due, claim, () -> {});
    }
}
