package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.mailbox.ChangeSender;
import io.culver.node.admin.mailbox.Grantee;
import io.culver.node.admin.mailbox.ListMailboxes;
import io.culver.node.admin.mailbox.ListShares;
import io.culver.node.admin.mailbox.RightLetters;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.admin.sieve.ConfirmAccount;
import io.culver.node.frame.api.Paged;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Who shares what with whom. */
public final class SharingPage {
    /** The rights that the page offers. Mail programs can give any others. RFC 4314 §2.1 */
    public enum Level {
        READ("lrs"),
        WRITE("lrswite"),
        MANAGE("lrswitekxa");

        private final String letters;

        Level(String letters) {
            this.letters = letters;
        }

        RightLetters rights() {
            return new RightLetters(letters);
        }

        public static Optional<Level> of(RightLetters rights) {
            return Stream.of(values()).filter(it -> it.rights().equals(rights)).findFirst();
        }
    }

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/sharing", SharingPage::show),
                    Route.get("/sharing/sender", SharingPage::showSender),
                    Route.post("/sharing/sender", SharingPage::addSender, SharingPage::showSender),
                    Route.post("/sharing/add", SharingPage::add, SharingPage::show),
                    Route.post("/sharing/remove", SharingPage::remove, SharingPage::show),
                    Route.post("/sharing/confirm", SharingPage::confirm, SharingPage::show),
                    Route.post(
                            "/sharing/remove-sender",
                            SharingPage::removeSender,
                            SharingPage::show));

    private SharingPage() {}

    private static Response show(Visit visit) {
        var list =
                new ListShares(
                        visit.account(),
                        visit.form().optional("after", String.class),
                        Optional.empty());
        return visit.show("sharing", Map.of("shares", visit.run(list), "folders", folders(visit)));
    }

    /** For a list to choose from. */
    static List<MailboxName> folders(Visit visit) {
        LoginName account = visit.account();
        return Listing.<MailboxName>of(
                        Optional.empty(),
                        Listing.MAX_CALLS * Paged.MOST,
                        (after, _) -> {
                            var page =
                                    visit.run(
                                            new ListMailboxes(
                                                    account, after, Optional.of(Paged.MOST)));
                            return new Listing<>(
                                    page.mailboxes().stream()
                                            .map(ListMailboxes.Mailbox::name)
                                            .toList(),
                                    page.next());
                        })
                .entries();
    }

    private static Response add(Visit visit) {
        Form form = visit.form();
        return share(
                visit,
                form.requiredTyped("with", Grantee::new),
                form.required("level", Level.class).rights());
    }

    private static Response remove(Visit visit) {
        return share(visit, visit.form().required("grantee", Grantee.class), new RightLetters(""));
    }

    private static Response share(Visit visit, Grantee with, RightLetters rights) {
        ShareMailbox.Changed changed =
                visit.run(
                        new ShareMailbox(
                                visit.account(),
                                visit.form().required("mailbox", MailboxName.class),
                                with,
                                rights,
                                visit.form().proof()));
        return visit.done("/sharing", changed.warning().isPresent() ? "access-left" : "saved");
    }

    private static Response confirm(Visit visit) {
        visit.run(
                new ConfirmAccount(
                        visit.account(), Optional.of(ConfirmAccount.Part.SHARES), false));
        return visit.done("/sharing", "saved");
    }

    private static Response showSender(Visit visit) {
        visit.run(new ShowAccount(visit.account())); // no form for an account out of reach
        return visit.show("sender", Map.of());
    }

    private static Response addSender(Visit visit) {
        Form form = visit.form();
        visit.run(
                new ChangeSender(
                        visit.account(),
                        form.requiredTyped("sender", Grantee::new),
                        false,
                        form.proof()));
        return visit.done("/sharing", "saved");
    }

    private static Response removeSender(Visit visit) {
        visit.run(senderRemoval(visit));
        return visit.done("/sharing", "saved");
    }

    static ChangeSender senderRemoval(Visit visit) {
        return new ChangeSender(
                visit.account(),
                visit.form().required("sender", Grantee.class),
                true,
                Optional.empty());
    }
}
