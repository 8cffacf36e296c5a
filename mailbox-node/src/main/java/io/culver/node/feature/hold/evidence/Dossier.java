package io.culver.node.feature.hold.evidence;

import io.culver.mime.EncodedWords;
import io.culver.model.Address;
import io.culver.model.Envelope;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Sha256;
import io.culver.node.feature.hold.Custodian;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.frame.api.TextForms;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The archive of one search or export: its files, its tables, and their checksums. */
final class Dossier {
    private static final Pattern UNSAFE =
            Pattern.compile("^[^a-zA-Z0-9]|\\.(?=\\.)|[^a-zA-Z0-9@._-]");

    private final ZipWriter zip;
    private final Spool index;
    private final Spool gaps;
    private final Spool sums;
    private final Tally tally;
    private final List<byte[]> accounts = new ArrayList<>();

    Dossier(ZipWriter zip, Spool index, Spool gaps, Spool sums, Tally tally) {
        this.zip = zip;
        this.index = index;
        this.gaps = gaps;
        this.sums = sums;
        this.tally = tally;
        index.add(
                Csv.header(
                        "custodian,account,email,file,state,folders,earlier_folders,received,date,from,to,cc,bcc,"
                                + "subject,message_id,deleted,deleted_by,size,sha256,match"));
        gaps.add(Csv.header("custodian,account,email,received,deleted,reason,explanation"));
        accounts.add(
                Csv.header(
                        "custodian,account,state,kept_from,last_change,examined,found,names,person"));
    }

    /**
     * Has no character with a meaning in paths; and the id, as several accounts can have had one
     * name.
     */
    static String directory(Custodian custodian) {
        String plain = UNSAFE.matcher(custodian.login().value()).replaceAll("_");
        return plain.substring(0, Math.min(plain.length(), EvidenceLimits.DIRECTORY_LENGTH))
                + "_"
                + custodian.id();
    }

    Tally tally() {
        return tally;
    }

    void addFile(String path, ZipWriter.Content content) {
        sums.add((write(path, content) + "  " + path + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the file's SHA-256. */
    private String write(String path, ZipWriter.Content content) {
        MessageDigest digest = Sha256.create();
        zip.add(path, out -> content.writeTo(out.andThen(digest::update)));
        return HexFormat.of().formatHex(digest.digest());
    }

    /**
     * A message that was read.
     *
     * @param octets present if it is to be exported
     */
    record Examined(MessageMeta meta, Match match, Optional<ZipWriter.Content> octets) {}

    void addMessage(
            Custodian custodian, Trace trace, Examined message, Optional<String> deletedBy) {
        String path = directory(custodian) + "/" + TextForms.format(trace.email()) + ".eml";
        message.octets.ifPresent(it -> addFile(path, it));
        Envelope envelope = message.meta.envelope();
        List<String> from = readable(envelope.from());
        String subject = envelope.subject().map(EncodedWords::decode).orElse("");
        index.add(
                Csv.line(
                        custodian.login(),
                        custodian.id(),
                        trace.email(),
                        message.octets.map(_ -> path),
                        trace.state(),
                        trace.folders(),
                        trace.earlierFolders(),
                        trace.received(),
                        envelope.date().map(EncodedWords::decode),
                        from,
                        readable(envelope.to()),
                        readable(envelope.cc()),
                        readable(envelope.bcc()),
                        subject,
                        envelope.messageId().map(EncodedWords::decode),
                        trace.deletion().map(Trace.Removal::time),
                        deletedBy,
                        message.meta.size().octets(),
                        message.meta.sha256(),
                        message.match));
        tally.add(custodian, trace, String.join(", ", from), subject);
    }

    private static List<String> readable(List<Address> addresses) {
        List<String> all = new ArrayList<>();
        for (Address address : addresses) {
            if (address instanceof Address.Group group && !group.members().isEmpty()) {
                group.members().forEach(it -> all.add(EncodedWords.readable(it)));
            } else {
                all.add(EncodedWords.readable(address));
            }
        }
        return all;
    }

    void addGap(Custodian custodian, Optional<Trace> trace, Gap.Reason reason) {
        var gap = new Gap(custodian.login(), trace.map(Trace::email), reason);
        gaps.add(
                Csv.line(
                        custodian.login(),
                        custodian.id(),
                        gap.email(),
                        trace.flatMap(Trace::received),
                        trace.flatMap(Trace::deletion).map(Trace.Removal::time),
                        reason,
                        gap.explanation()));
        tally.add(gap);
    }

    /**
     * Ends an account.
     *
     * @param before the progress at its beginning
     */
    void addAccount(
            Custodian it,
            String state,
            Optional<ModSeq> last,
            Findings before,
            HoldStore.Member identity) {
        Findings now = tally.progress();
        accounts.add(
                Csv.line(
                        it.login(),
                        it.id(),
                        state,
                        it.keptFrom(),
                        last.map(ModSeq::value),
                        now.examined() - before.examined(),
                        now.found() - before.found(),
                        identity.names(),
                        identity.people()));
        tally.countAccount();
    }

    /** Returns the SHA-256 of the checksums, which so covers all files. */
    String finish(String heading) {
        addFile("index.csv", index::writeTo);
        addFile("gaps.csv", gaps::writeTo);
        addFile("accounts.csv", accounts::forEach);
        String verdict = tally.lacksNothing() ? "complete" : "INCOMPLETE: see gaps.csv";
        String summary = String.join("\n", heading, tally.progress().summary(), verdict, "");
        addFile("summary.txt", out -> out.accept(summary.getBytes(StandardCharsets.UTF_8)));
        String sha256 = write("SHA256SUMS", sums::writeTo);
        zip.finish();
        return sha256;
    }
}
