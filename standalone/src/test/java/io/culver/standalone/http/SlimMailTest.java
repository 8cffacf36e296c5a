package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.sample.MailGenerator;
import io.culver.sample.MailShape;
import io.culver.standalone.Culver;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.bucket.ObjectFault;
import io.culver.testkit.imap.ImapClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Clients get the same of mail with slim metas as of new mail, and their lists need no bucket. */
@Tag("slow")
class SlimMailTest {
    /** Of Thunderbird, Apple Mail, K-9, NeoMutt, Roundcube and Outlook Express. */
    private static final List<String> FIELDS =
            List.of(
                    "From To Cc Bcc Subject Date Message-ID Priority X-Priority References Newsgroups In-Reply-To Content-Type Reply-To",
                    "date subject from to cc message-id in-reply-to references content-type x-priority x-uniform-type-identifier"
                            + " x-universally-unique-identifier list-id list-unsubscribe bimi-indicator bimi-location"
                            + " x-bimi-indicator-hash authentication-results dkim-signature x-spam-status x-spam-flag"
                            + " received-spf X-Forefront-Antispam-Report",
                    "date subject from content-type to cc bcc reply-to message-id references in-reply-to list-post"
                            + " list-unsubscribe sender X-K9mail-Identity Chat-Version",
                    "DATE FROM SENDER SUBJECT TO CC MESSAGE-ID REFERENCES CONTENT-TYPE CONTENT-DESCRIPTION IN-REPLY-TO"
                            + " REPLY-TO LINES LIST-POST LIST-SUBSCRIBE LIST-UNSUBSCRIBE X-LABEL X-ORIGINAL-TO",
                    "DATE FROM TO SUBJECT CONTENT-TYPE CC REPLY-TO LIST-POST DISPOSITION-NOTIFICATION-TO X-PRIORITY",
                    "References X-Ref X-Priority X-MSMail-Priority Importance X-MSOESRec Newsgroups");

    private static final List<String> LISTS =
            Stream.concat(
                            FIELDS.stream()
                                    .map(it -> "FETCH 1:* BODY.PEEK[HEADER.FIELDS (" + it + ")]"),
                            Stream.of(
                                    "FETCH 1:* (ENVELOPE BODYSTRUCTURE PREVIEW)",
                                    "FETCH 1:* BODY",
                                    "SORT (SUBJECT FROM) UTF-8 ALL",
                                    "THREAD REFERENCES UTF-8 ALL",
                                    "SEARCH SENTSINCE 1-Jan-2000",
                                    "SEARCH FROM e"))
                    .toList();
    private static final List<String> RARE =
            List.of(
                    "FETCH 1:* BODY.PEEK[HEADER.FIELDS (From X-Rare)]",
                    "FETCH 1:* BODY.PEEK[HEADER.FIELDS.NOT (From)]",
                    "FETCH 1:* (BODY.PEEK[HEADER.FIELDS (From)] RFC822.HEADER)",
                    "SEARCH HEADER X-Rare seldom");
    private static final String JMAP_LIST =
            "properties: ['from', 'to', 'subject', 'sentAt', 'references', 'preview', 'hasAttachment', 'header:List-Id']";
    private static final List<String> JMAP_RARE =
            List.of(
                    "properties: ['from', 'header:X-Rare']",
                    "properties: ['headers']",
                    "properties: ['from', 'bodyStructure'], bodyProperties: ['header:X-Rare']");

    @TempDir private Path data;

    @Test
    void answersAsForNewMailOrWithATemporaryError() throws IOException {
        try (var bucket = new FakeS3();
                ServedApi api = serve(bucket)) {
            String root = api.administrator("root", false, false);
            // Two accounts, so that no cache has the answers.
            JmapUser old = filled(JmapUser.add(api, root));
            JmapUser young = filled(JmapUser.add(api, root));
            run("objects", "move", old.name());
            assertSlim(api, root);

            bucket.objects().set(ObjectFault.AWAY, 1);
            assertEquals(imap(young, LISTS), imap(old, LISTS));
            assertEquals(jmap(young, JMAP_LIST), jmap(old, JMAP_LIST));
            assertRareFieldsAreRefused(old);

            bucket.objects().heal();
            assertEquals(imap(young, RARE), imap(old, RARE));
            JMAP_RARE.forEach(it -> assertEquals(jmap(young, it), jmap(old, it)));
            run("account", "verify", old.name(), "--content");
        }
    }

    @Test
    void aPackedAccountHasWholeMetas() throws IOException {
        try (var bucket = new FakeS3();
                ServedApi api = serve(bucket)) {
            String root = api.administrator("root", false, false);
            JmapUser user = filled(JmapUser.add(api, root));
            String file = data.resolve("old.pack").toString();
            run("objects", "move");
            run("account", "pack", user.name(), file);
            run("account", "delete", user.name(), "--now");
            run("account", "unpack", "--as-packed", file);
            run("objects", "move"); // which leaves messages whose metas lack the header
            assertSlim(api, root);
        }
    }

    private static void assertRareFieldsAreRefused(JmapUser user) {
        try (ImapClient client = user.api().imap(user.name())) {
            client.command("EXAMINE INBOX").orThrow();
            for (String command : RARE) {
                String status = client.command(command).status();
                assertTrue(status.startsWith("NO [UNAVAILABLE]"), command + ": " + status);
            }
        }
        JMAP_RARE.forEach(it -> assertEquals("serverUnavailable", user.error("Email/get", it)));
    }

    private ServedApi serve(FakeS3 bucket) throws IOException {
        Map<String, Object> settings = new HashMap<>(bucket.settings("culver.objects"));
        Stream.of("after", "settle", "delete-after")
                .forEach(it -> settings.put("culver.objects." + it, "0s"));
        Stream.of("delete-rows", "single-copy")
                .forEach(it -> settings.put("culver.objects." + it, true));
        settings.put("culver.imap.i18nlevel", true); // so that searches read what the index finds
        return JmapUser.serve(data, settings);
    }

    private static void assertSlim(ServedApi api, String root) {
        assertEquals(
                MailShape.values().length,
                api.call(root, "objects status").ok().path("slim").asInt());
    }

    private void run(String... words) {
        assertEquals(
                0,
                Culver.run(
                        Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                                .toArray(String[]::new)));
    }

    private static JmapUser filled(JmapUser user) {
        var generator = new MailGenerator(new SplittableRandom(1));
        try (ImapClient client = user.api().imap(user.name())) {
            for (MailShape shape : MailShape.values()) {
                var mail = new ByteArrayOutputStream();
                mail.writeBytes("X-Rare: seldom\r\n".getBytes(StandardCharsets.US_ASCII));
                mail.writeBytes(generator.next(shape).octets());
                client.append("INBOX \"01-Jan-2020 00:00:00 +0000\"", mail.toByteArray()).orThrow();
            }
        }
        return user;
    }

    private static List<String> imap(JmapUser user, List<String> commands) {
        try (ImapClient client = user.api().imap(user.name())) {
            client.command("EXAMINE INBOX").orThrow();
            return commands.stream()
                    .flatMap(it -> client.command(it).orThrow().untagged().stream())
                    .map(it -> new String(it.octets(), StandardCharsets.ISO_8859_1))
                    .toList();
        }
    }

    private static List<String> jmap(JmapUser user, String arguments) {
        return user.call("Email/get", arguments)
                .path("list")
                .valueStream()
                .map(it -> ((ObjectNode) it).without("id").toString())
                .sorted()
                .toList();
    }
}
