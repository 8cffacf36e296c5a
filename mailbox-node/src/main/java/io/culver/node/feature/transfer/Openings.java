package io.culver.node.feature.transfer;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import io.culver.node.frame.task.Excerpts;
import io.culver.transfer.migration.AccountMigration;
import io.culver.transfer.migration.FollowedMigrations;
import io.culver.transfer.migration.MigrationListener;
import io.culver.transfer.migration.Migrations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects what the opening of accounts reports, and passes it on as progress. */
final class Openings implements FollowedMigrations.Openings, Migrations.Listener {
    private final Consumer<Opened> progress;
    private final List<Opened.Step> examples = new ArrayList<>();
    private long opened;
    private long refused;
    private long notes;

    Openings(long opened, Consumer<Opened> progress) {
        this.opened = opened;
        this.progress = progress;
    }

    synchronized Opened sums() {
        return new Opened(opened, refused, notes, List.copyOf(examples), Optional.empty());
    }

    private synchronized void report(Opened.Step step) {
        switch (step.kind()) {
            case OPENED -> opened++;
            case REFUSED -> refused++;
            case NOTE -> notes++;
        }
        if (step.kind() != Opened.Kind.OPENED && examples.size() < Excerpts.MOST) {
            examples.add(
                    new Opened.Step(
                            step.account(), step.kind(), Excerpts.of(step.text()), List.of()));
        }
        progress.accept(
                new Opened(opened, refused, notes, List.copyOf(examples), Optional.of(step)));
    }

    @Override
    public void opened(LoginName account, Map<MailboxName, MailboxStatus> mailboxes) {
        List<Opened.Mailbox> all = new ArrayList<>();
        mailboxes.forEach((name, it) ->
                all.add(
                        new Opened.Mailbox(
                                name,
                                it.messages(),
                                it.uidValidity().value(),
                                it.uidNext().value())));
        report(new Opened.Step(account, Opened.Kind.OPENED, "", all));
    }

    @Override
    public void refused(LoginName account, String reason) {
        report(new Opened.Step(account, Opened.Kind.REFUSED, reason, List.of()));
    }

    @Override
    public MigrationListener listenTo(Migrations.Account account) {
        return new MigrationListener() {
            @Override
            public void leftOut(String where, String reason) {
                note("left out: " + where, reason);
            }

            @Override
            public void note(String where, String what) {
                report(
                        new Opened.Step(
                                account.here(), Opened.Kind.NOTE, where + ": " + what, List.of()));
            }

            @Override
            public void found(long octets) {}

            @Override
            public void fetched(long octets) {}
        };
    }

    /** Only imports end this way. */
    @Override
    public void ended(
            Migrations.Account account, AccountMigration.Report report, Optional<String> failure) {}
}
