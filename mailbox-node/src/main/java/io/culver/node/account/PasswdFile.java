package io.culver.node.account;

import io.culver.transfer.list.ListFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads Dovecot's passwd-file as a list of accounts: {@code
 * user:password:uid:gid:gecos:home:shell:extra fields}.
 */
final class PasswdFile {
    /** A title above a header has a space after its colon. */
    private static final Pattern FIRST_LINE =
            Pattern.compile("[^\\s:,;|\"{\\[]+:([{$*!][^\\s:]*(:.*)?|[^\\s:]*:\\w*:\\w*:.*)");

    private static final int EXTRA = 7;
    private static final Pattern LIMIT = Pattern.compile(":(storage|bytes|messages)=([^:]+)");

    /** Fields by which Dovecot refuses logins that it would otherwise accept. */
    private static final Pattern RESTRICTION =
            Pattern.compile("(nologin|fail|allow_nets|allow_real_nets)(=.*)?");

    private PasswdFile() {}

    static boolean isOne(ListFile list) {
        return list.beginsWith(FIRST_LINE);
    }

    static void visit(ListFile list, ListFile.Visitor visitor) throws IOException {
        var _ =
                list.scanLines((number, line) -> {
                    if (!line.isBlank() && !line.startsWith("#")) {
                        visit(number, line.strip().split(":", EXTRA + 1), visitor);
                    }
                });
    }

    private static void visit(long number, String[] fields, ListFile.Visitor visitor) {
        Map<String, String> values = new HashMap<>(Map.of("account", fields[0]));
        String hash = fields.length > 1 ? fields[1] : "";
        // Without a scheme, Dovecot takes it for a hash of crypt(3).
        values.put("hash", hash.matches("[./A-Za-z0-9]{13}") ? "{CRYPT}" + hash : hash);
        for (String field : fields.length > EXTRA ? fields[EXTRA].split(" ", -1) : new String[0]) {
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
