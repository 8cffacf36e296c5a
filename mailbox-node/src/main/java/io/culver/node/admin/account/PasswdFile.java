package io.culver.node.admin.account;

import io.culver.transfer.list.ListFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads another server's own file of users, which has no header, as a list of accounts. */
final class PasswdFile {
    /** Each is recognized by its first line. A title above a header has a space after its colon. */
    enum Format {
        /** Dovecot's passwd-file: {@code user:password:uid:gid:gecos:home:shell:extra fields}. */
        DOVECOT(
                "[^\\s:,;|\"{\\[]+:([{$*!][^\\s:]*(:.*)?|\\{PLAIN}.*|[^\\s:]*:\\w*:\\w*:.*)",
                ":",
                7),

        /** The postfix-accounts.cf of docker-mailserver: {@code user|hash|extra fields}. */
        BARS("[^\\s:,;|\"{\\[]+\\|(\\{[\\w.-]+}|\\$\\w+\\$).*", "\\|", 2),

        /** A table, as OpenSMTPD has for credentials: {@code user hash}. */
        TABLE("[^\\s:,;|\"{\\[]+\\s+(\\{[\\w.-]+}|\\$\\w+\\$)\\S+", "\\s+", 2);

        private final Pattern firstLine;
        private final Pattern separator;

        /** The index of Dovecot's extra fields. */
        private final int extra;

        Format(String firstLine, String separator, int extra) {
            this.firstLine = Pattern.compile(firstLine);
            this.separator = Pattern.compile(separator);
            this.extra = extra;
        }
    }

    private static final Pattern LIMIT = Pattern.compile(":(storage|bytes|messages)=([^:]+)");

    /** Fields by which Dovecot refuses logins that it would otherwise accept. */
    private static final Pattern RESTRICTION =
            Pattern.compile("(nologin|fail|allow_nets|allow_real_nets)(=.*)?");

    private PasswdFile() {}

    /** Absent if the list is of another kind. */
    static Optional<Format> formatOf(ListFile list) {
        return Stream.of(Format.values()).filter(it -> list.beginsWith(it.firstLine)).findFirst();
    }

    static void visit(ListFile list, Format format, ListFile.Visitor visitor) throws IOException {
        list.scanLines((number, line) -> {
            if (ListFile.hasContent(line)) {
                visit(number, line, format, visitor);
            }
        });
    }

    private static void visit(long number, String line, Format format, ListFile.Visitor visitor) {
        String[] fields = format.separator.split(line.strip(), format.extra + 1);
        String extra = fields.length > format.extra ? fields[format.extra] : "";
        Map<String, String> values = new HashMap<>(Map.of("account", fields[0]));
        String hash = fields.length > 1 ? fields[1] : "";
        // Without a scheme, Dovecot takes it for a hash of crypt(3).
        values.put("hash", hash.matches("[./A-Za-z0-9]{13}") ? "{CRYPT}" + hash : hash);
        for (String field : extra.split(" ", -1)) {
            if (RESTRICTION.matcher(field).matches()) {
                visitor.invalid(
                        new ListFile.Row(number, values),
                        "the field %s restricts logins: remove it, and restrict them here"
                                .formatted(field.replaceFirst("=.*", "")));
                return;
            }
            addLimits(field, values);
        }
        visitor.row(new ListFile.Row(number, values));
    }

    /** Those of Dovecot 2.3, whose storage is in KiB unless it has a unit, and of 2.4. */
    private static void addLimits(String field, Map<String, String> values) {
        String rule =
                field.replace("userdb_quota_storage_size=", "userdb_quota_rule=*:bytes=")
                        .replace("userdb_quota_message_count=", "userdb_quota_rule=*:messages=");
        if (!rule.matches("userdb_quota_rule\\d*=\\*:.*")) {
            return;
        }
        LIMIT.matcher(rule)
                .results()
                .forEach(it -> {
                    String unit =
                            !it.group(2).matches("\\d+")
                                    ? ""
                                    : it.group(1).equals("storage") ? "K" : "B";
                    if (it.group(1).equals("messages")) {
                        values.put("messages", it.group(2));
                    } else {
                        values.put("storage", it.group(2) + unit);
                    }
                });
    }
}
