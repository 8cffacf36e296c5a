package io.culver.perf.holds;

import io.culver.model.LoginName;
import io.culver.model.Sha256;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.feature.hold.AddHold;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.server.SiteProcess;
import io.culver.testkit.imap.ImapClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * Four accounts under hold. Half of their mail is expunged, and one of them is deleted for good.
 */
final class HeldMail {
    static final MatterName MATTER = new MatterName("order-17");

    /** At the end of the text of some messages, where only a search that reads it all finds it. */
    static final String WORD = "xylophonist";

    private static final List<String> ACCOUNTS = List.of("ada", "bob", "cy", "dee");
    private static final int BATCH = 50;
    private static final int MARKED_EVERY = 7;

    private final BenchmarkMail generator = new BenchmarkMail(MailMixture.OLD);
    private final List<String> all = new ArrayList<>();
    private final List<String> marked = new ArrayList<>();
    private long octets;

    HeldMail(SiteProcess server, int messages) {
        server.addAccounts(ACCOUNTS);
        server.run(new AddHold(MATTER, ACCOUNTS.stream().map(LoginName::new).toList(), List.of()));
        for (String account : ACCOUNTS) {
            try (ImapClient client = server.logIn(account)) {
                fill(client, account, messages / ACCOUNTS.size());
            }
        }
        server.run(new DeleteAccount(new LoginName(ACCOUNTS.getFirst()), true));
    }

    /** For each message its account, its state and its SHA-256. */
    List<String> all() {
        return all;
    }

    /** The same for those with the {@link #WORD}. */
    List<String> marked() {
        return marked;
    }

    long meanOctets() {
        return octets / all.size();
    }

    private void fill(ImapClient client, String account, int count) {
        client.command("SELECT INBOX").orThrow();
        for (int done = 0; done < count; done += BATCH) {
            String tag = client.nextTag();
            client.send(ascii(tag + " APPEND INBOX"));
            generator.messages(BATCH).forEach(it -> send(client, account, it));
            client.sendLine("");
            String status = client.readTo(tag, _ -> {}).text();
            if (!status.startsWith(tag + " OK")) {
                throw new IllegalStateException(status);
            }
            client.command("EXPUNGE").orThrow();
        }
        // Waits for the index, whose work would otherwise be measured, too.
        client.command("SEARCH BODY " + WORD);
    }

    private void send(ImapClient client, String account, byte[] generated) {
        boolean isDeleted = all.size() % 2 == 0;
        boolean isMarked = all.size() % MARKED_EVERY == 0;
        byte[] message = isMarked ? withWord() : generated;
        client.send(
                ascii(" (%s) {%s+}\r\n".formatted(isDeleted ? "\\Deleted" : "", message.length)));
        client.send(message);
        octets += message.length;
        all.add(
                String.join(
                        " ",
                        account,
                        isDeleted ? "deleted" : "present",
                        HexFormat.of().formatHex(Sha256.create().digest(message))));
        if (isMarked) {
            marked.add(all.getLast());
        }
    }

    private byte[] withWord() {
        String text = "The orchestra is still looking for somebody. ".repeat(50) + WORD;
        return ascii(
                "From: eve@example.org\r\nSubject: =1+1, \"two\"\r\nMessage-ID: <"
                        + all.size()
                        + "@example.org>\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                        + Base64.getMimeEncoder().encodeToString(ascii(text))
                        + "\r\n");
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
