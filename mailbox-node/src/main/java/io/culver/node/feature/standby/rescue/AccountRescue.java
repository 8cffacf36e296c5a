package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.UidSet;
import io.culver.node.feature.standby.follower.LogCopy;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.takeover.later.Revocation;
import io.culver.node.frame.access.SupportConsent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Rescues the log of one account. It deletes no mail at either site. */
record AccountRescue(Rescue rescue, AccountId account, Survey.Found found, Findings findings) {
    private Primary.Account there() {
        return found.account().orElseThrow();
    }

    private boolean isForked() {
        return there().standing() != Primary.Standing.ARRIVING
                && there().head()
                        .filter(it ->
                                !rescue.here().has(account)
                                        || !Fork.lacksNothing(rescue, account, it))
                        .isPresent();
    }

    private boolean isLive() {
        return rescue.here().entry(account).isPresent();
    }

    private void inTurn(Runnable work) {
        rescue.parts().room().acquireUninterruptibly();
        try {
            work.run();
        } finally {
            rescue.parts().room().release();
        }
    }

    /**
     * Does nothing unless both sites have the account, and the former primary has changed its log.
     */
    void withFork(Consumer<Fork> work) {
        if (found.record().isPresent() && isLive() && isForked()) {
            inTurn(() -> work.accept(Fork.find(rescue, account)));
        }
    }

    void revokeRights() {
        withFork(fork -> revoke(fork, new MarkedLog(rescue, account, fork)));
    }

    private void revoke(Fork fork, MarkedLog log) {
        Stream<Revocation> left = fork.revocations().stream().skip(log.mark().revoked());
        for (List<Revocation> some :
                left.gather(Gatherers.windowFixed(RescueLimits.PER_COMMIT)).toList()) {
            log.commit(
                    log.mark().afterRevoking(some.size()),
                    commit -> some.forEach(it -> it.addTo(commit)));
            some.forEach(it -> findings.remarks.add("revocation: " + it.words(fork.there())));
        }
        // A later consent has another end.
        Optional<Octets> consent = fork.state().flatMap(AccountRescue::consent);
        if (consent.isPresent()
                && consent(fork.there()).isEmpty()
                && consent(fork.now()).equals(consent)) {
            var withdrawal =
                    new Request.SetMetadata(
                            Optional.empty(), Map.of(SupportConsent.NAME, Optional.empty()));
            log.commit(log.mark(), commit -> commit.addRescued(withdrawal));
            findings.remarks.add("revocation: the consent for support ends");
        }
    }

    /** Comments for the file of commands, which is whole also after an interruption. */
    List<LostChange> mailAside(Fork fork) {
        Mark mark = new MarkedLog(rescue, account, fork).mark();
        return mark.aside().stream()
                .flatMap(it -> fork.now().mailbox(new MailboxId(it)).stream())
                .map(it ->
                        LostChange.comment(
                                findings.name,
                                "mail that would have had new readers came to " + it.name()))
                .toList();
    }

    private static Optional<Octets> consent(AccountState state) {
        return Optional.ofNullable(state.annotations().values().get(SupportConsent.NAME));
    }

    /**
     * The former primary's own mark decides nothing: the site that has set it may have been lost
     * with the mail.
     */
    void bringMail() {
        if (!rescue.isPreview() && there().record().isPresent() && !isLive() && isUnderHold()) {
            inTurn(this::bringErased);
        }
        if (!isForked()) {
            return;
        }
        if (found.record().isPresent()) {
            if (rescue.node().records().record(account).isPresent()) {
                inTurn(() -> merge(Fork.find(rescue, account)));
            } else if (isNew()) {
                inTurn(new WholeCopy(rescue, account, found, findings)::run);
            }
        }
        if (!rescue.isPreview() && !there().isRescued()) {
            if (isUnderHold() && !findings.isCopied) {
                new LostHolds(rescue).recordFork(account);
            }
            rescue.former().markRescued(account);
        }
    }

    private boolean isUnderHold() {
        return rescue.node().owners().guard().keeps(account);
    }

    /** Brings what this site has erased before it knew of the legal hold, or would never copy. */
    private void bringErased() {
        if (!rescue.here().has(account)) {
            if (!isNew()) {
                new WholeCopy(rescue, account, found, findings).runErased();
            }
        } else if (rescue.node().records().record(account).isEmpty()
                && rescue.node().store().accountLog().head(account).isPresent()) {
            refill(Fork.find(rescue, account).seq());
        }
    }

    /** Fetches the missing contents of the entries that both sites have. */
    private void refill(ModSeq fork) {
        ShippedLog log = rescue.node().owners().shipped(account);
        AccountState first = log.oldest();
        if (first.seq().isAfter(fork)) {
            return;
        }
        Roaring64Bitmap emails = NewContents.of(first);
        log.replay((_, seq, entry) -> {
            if (seq.isAfter(fork)) {
                return false;
            }
            entry.change().contents().forEach(it -> emails.addLong(it.email().value()));
            return true;
        });
        var copy = new LogCopy(rescue.node(), rescue.former(), account, true, _ -> {});
        emails.stream()
                .mapToObj(EmailId::new)
                .gather(Gatherers.windowFixed(SiteLimits.PER_CALL))
                .forEach(copy::fetch);
    }

    /** Does nothing unless the account will be copied. */
    void joinGroupsIfNew() {
        if (!rescue.isPreview() && found.record().isPresent() && isForked() && isNew()) {
            new WholeCopy(rescue, account, found, findings).joinGroups();
        }
    }

    private boolean isNew() {
        return there().standing() != Primary.Standing.DELETED && !wasErased();
    }

    private boolean wasErased() {
        if (rescue.here().has(account)
                || rescue.here().later().wasDeletedSince(rescue.term(), account)) {
            return true;
        }
        // Version 0.4 has noted no deletions.
        return rescue.node().store().accountLog().head(account).isEmpty()
                && rescue.node()
                        .rows()
                        .firstUse(account, rescue.term())
                        .filter(it -> it.seq() >= 0)
                        .isPresent();
    }

    private void merge(Fork fork) {
        var log = new MarkedLog(rescue, account, fork);
        List<LostMessage> lost = fork.lostMessages();
        List<LostMessage> left = lost.stream().filter(it -> log.mark().lacks(it.place())).toList();
        if (!isLive()) {
            if (there().standing() != Primary.Standing.DELETED
                    && left.stream().anyMatch(it -> it.origin().isEmpty())) {
                throw new MailException(
                        MailError.CANNOT,
                        "It is deleted here, and has new mail there: undelete it to get that");
            }
            return;
        }
        if (!rescue.isPreview()) {
            revoke(fork, log); // the first stage may have failed for this account
        }
        if (!left.isEmpty()) {
            new RescuedMessages(rescue, fork, log, findings).bring(lost);
        }
        fork.mailboxes().forEach(it -> renumber(log, it.id(), fork.vanished(it)));
        if (fork.exceedsTheGap() && !log.mark().renewed() && !rescue.isPreview()) {
            rescue.node().core().lives().resync(account);
            log.commit(log.mark().afterRenewal(), _ -> {});
        }
    }

    /** Programs that have seen a UID vanish do not ask for it again. */
    private void renumber(MarkedLog log, MailboxId mailbox, UidSet vanished) {
        if (vanished.isEmpty()) {
            return;
        }
        UidSet uids =
                log.current()
                        .mailbox(mailbox)
                        .map(it -> it.messages().uids().intersect(vanished))
                        .orElse(UidSet.EMPTY);
        for (List<UidSet.Range> some :
                uids.ranges().stream()
                        .gather(Gatherers.windowFixed(SiteLimits.PER_CALL))
                        .toList()) {
            UidSet part = uids.intersect(UidSet.of(some.getFirst().first(), some.getLast().last()));
            log.commit(
                    log.mark(),
                    commit -> {
                        MailboxName name = commit.state().requireMailbox(mailbox).name();
                        commit.addRescued(new Request.MoveMessages(mailbox, part, name));
                    });
            findings.renumbered += part.size();
        }
    }
}
