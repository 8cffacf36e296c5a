package io.culver.standalone.command;

import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.UidSet;
import io.culver.node.feature.past.ShowTimeline;
import io.culver.node.feature.past.TimelineRow;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.ImapSession;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.transfer.mail.SampleMail;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the demo's timeline something to undo: a phone deletes mail. The phone is a client of IMAP
 * like any other, because only a login can be the author of such a change.
 */
public record DemoAccident(AdministrationClient client, LoginName login) {
    private static final Logger log = LoggerFactory.getLogger(DemoAccident.class);

    private static final String PHONE = "iPhone Mail";
    private static final int MESSAGES = 12;

    /**
     * Deletes mail that it adds for this purpose, so the sample mail stays whole. A failure is only
     * logged: the user's settings may keep the phone out, and the demo works without it.
     */
    public void happen(CulverServer server, SelfSignedCertificate certificate, String password) {
        InetSocketAddress tls = DemoWelcome.tlsAddress(server);
        try (var phone = ImapSession.over(certificate.connect(tls))) {
            phone.command("ID (\"name\" \"" + PHONE + "\")");
            phone.authenticate(login.value(), password);
            UidSet batch = new SampleMail(client, login).addToArchive(MESSAGES);
            phone.command("SELECT " + SampleMail.ARCHIVE);
            phone.command("UID STORE " + batch + " +FLAGS.SILENT (\\Deleted)");
            phone.command("UID EXPUNGE " + batch);
        } catch (IOException failure) {
            log.atWarn()
                    .addKeyValue("reason", failure.getMessage())
                    .log("The demo's phone cannot delete mail; the timeline has nothing to undo");
        }
    }

    /** The accident's row of the timeline, until it is undone or expires. */
    public Optional<TimelineRow> row() {
        var timeline =
                new ShowTimeline(
                        login,
                        Optional.empty(),
                        Optional.of(SampleMail.ARCHIVE),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        try {
            return client.run(timeline).rows().stream().filter(DemoAccident::isOpen).findFirst();
        } catch (MailException _) {
            return Optional.empty(); // the greeting does without it
        }
    }

    private static boolean isOpen(TimelineRow row) {
        return row.kind() == TimelineRow.Kind.DELETED
                && row.offer() == TimelineRow.Offer.UNDO
                && row.by().program().equals(Optional.of("name=" + PHONE));
    }
}
