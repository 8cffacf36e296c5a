package io.culver.http.api;

import io.culver.node.admin.account.RetentionPeriod;
import io.culver.node.admin.cluster.TuneTables;
import io.culver.node.admin.domain.SetBrand;
import io.culver.node.admin.encryption.RetireKey;
import io.culver.node.admin.encryption.SafeCopy;
import io.culver.node.admin.keys.ForgetKey;
import io.culver.node.admin.listing.SetPerson;
import io.culver.node.feature.past.RowId;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.Paged;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rules for the values of arguments, as far as a schema can state them. The server also accepts
 * a few forms that nobody needs, such as a quota of exabytes. Patterns are those of ECMA 262.
 */
final class ValueRules {
    private static final String CONTROLS = "\\x00-\\x1f\\x7f-\\x9f";
    private static final String LINE = "[^" + CONTROLS + "]";
    private static final String NAME = "[^ " + CONTROLS + "]";
    private static final String DOMAIN = "[^@ " + CONTROLS + "]{1,253}";
    private static final String LABELS =
            "L((L|-){0,61}L)?(\\.L((L|-){0,61}L)?)*"
                    .replace("L", "[^\\x00-\\x2f:-@\\x5b-\\x60\\x7b-\\x9f]");
    private static final String AT_HOST = "@" + LABELS.replace("\\x60", "\\x5e\\x60");
    private static final String SPECIALS = "@()<>\\x5b-\\x5d:;,\" ";
    private static final String LOCAL_PART = "[^" + SPECIALS + CONTROLS + "]+";
    private static final String ADDRESS =
            "A(\\.A)*".replace("A", "[^." + SPECIALS + CONTROLS + "]+") + "@" + LABELS;
    private static final String WORDS =
            "[Uu][Nn][Ll][Ii][Mm][Ii][Tt][Ee][Dd]|[Dd][Ee][Ff][Aa][Uu][Ll][Tt]";
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|[01]?[0-9]{1,2})";
    private static final String NETWORK =
            OCTET
                    + "(\\."
                    + OCTET
                    + "){0,3}(/(3[0-2]|[0-2]?[0-9]))?|("
                    + ipv6()
                    + ")(/(12[0-8]|1[01][0-9]|[0-9]{1,2}))?";
    private static final String OCTETS =
            "[0-9]{1,18}( *[Bb])?|([0-9]{1,15}F[Kk]|[0-9]{1,12}F[Mm]|[0-9]{1,9}F[Gg]|[0-9]{1,6}F[Tt])([Ii]?[Bb])?"
                    .replace("F", "(\\.[0-9]{1,3})? *");

    /**
     * By the type, or by a pattern for the operation's name, a space and the argument's name. Later
     * lines replace keywords of earlier ones.
     */
    private static final List<Rule> ALL =
            List.of(
                    text(
                            "LoginName|AccountOrSession|UserOrAddress",
                            NAME + "{1,254}",
                            "ada@example.org"),
                    text(
                            "GroupName",
                            "[^$ " + CONTROLS + "]|" + NAME + "{2,253}",
                            "sales@example.org"),
                    text("Grantee", "[^- " + CONTROLS + "]|" + NAME + "{2,254}", "bob@example.org"),
                    text("DomainName|DomainSpelling", DOMAIN, "example.org"),
                    text("MailboxName", levels(""), "INBOX"),
                    text("EmailId", "M?[1-9][0-9]{0,17}", "M17"),
                    text("RowId", RowId.FORM, "5b0c7a52-6f1d-4c0e-9a43-0d2f6c1e8b77_17-19b4"),
                    text("QuotaAmount", WORDS + "|[0-9]{1,18}", "50000"),
                    text(".* (storage|maxStorage)", WORDS + "|" + OCTETS, "5G"),
                    text("RetentionPeriod", RetentionPeriod.FORM, "30d"),
                    text(
                            "StoredFile|file delete file",
                            "[0-9a-f]{64}",
                            "0123456789abcdef".repeat(4)),
                    text(
                            "EventReceipt",
                            "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\.[la]\\.[0-9]{1,18}\\.[0-9]{1,18}",
                            "5b0c7a52-6f1d-4c0e-9a43-0d2f6c1e8b77.l.17.0"),
                    text(
                            "MatterName",
                            "[A-Za-z0-9][A-Za-z0-9._-]{0,79}(@" + DOMAIN + ")?",
                            "order-17"),
                    text("ReceiverName", "[a-z0-9][a-z0-9._-]{0,63}", "panel"),
                    text(
                            "ReceiverAddress",
                            "https?://[^# " + CONTROLS + "]+",
                            "https://panel.example.org/mail-events"),
                    text("Seed", "[A-Z2-7]{32}", "GEZDGNBVGY3TQOJQ".repeat(2)),
                    text("RightLetters", "[lrswipkxteacd]*", "lrs"),
                    text("ScriptName", LINE + "{1,128}", "work"),
                    text("Network", NETWORK, "192.0.2.0/24"),
                    text(
                            "account add account|account rename newName",
                            levels("@ ") + "|" + levels(SPECIALS) + AT_HOST,
                            "ada.king@example.org"),
                    text(
                            "account alias alias",
                            DOMAIN + "|(" + LOCAL_PART + ")?" + AT_HOST,
                            "ada.king@example.org"),
                    text("domain add domain", LABELS, "example.org"),
                    text("support remove name", NAME + "{1,254}", "sam@example.org"),
                    text("account find text", " *" + NAME + LINE + "{0,253}", "ada"),
                    text("account person person", SetPerson.FORM, "Ada Lovelace"),
                    text("domain brand name", SetBrand.NAME, "Example Mail"),
                    text("domain brand colour", SetBrand.COLOUR, "#1f5c73"),
                    text("account app-password add name", " *" + NAME + LINE + "{0,99}", "Phone"),
                    text(
                            "filter add value",
                            "[ \\t]*" + NAME + "(\\t|" + LINE + "){0,253}",
                            "harbour.example"),
                    text("absence set subject", "(\\t|" + LINE + "){0,254}", "Away"),
                    text(
                            "absence set text",
                            "[^\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f]*",
                            "I am away until Monday."),
                    text(".* loss(es)?", "[0-9]+-[0-9]+[a-z]", "17-3e"),
                    text(
                            "account expiry (trash|junk)",
                            "([1-9][0-9]{0,3}|[12][0-9]{4}|3[0-5][0-9]{3}|36[0-4][0-9]{2}|36500)d|never|default",
                            "30d"),
                    text("account names separator", "[/.]", "."),
                    text("cluster forget-key fingerprint", ForgetKey.PATTERN, "3f9c0a7b12de4c55"),
                    text("encryption retire fingerprint", RetireKey.PATTERN, "3f9c0a7b12de4c55"),
                    text("SafeCopy", SafeCopy.PATTERN, "9b1e7d3a5c80f246"),
                    text("cluster tune table", String.join("|", TuneTables.TABLES), "slim_meta"),
                    text("event follow share", "[1-9][0-9]?/[1-9][0-9]?", "2/8"),
                    text("account names prefix", "([^./%*" + CONTROLS + "]{1,63}[/.])?", "INBOX."),
                    text(
                            "account uidls uidls",
                            "([1-9][0-9]{0,8}|[1-3][0-9]{9}|4[01][0-9]{8})=[!-~]{0,255}",
                            "17=UID4-1234567890"),
                    text("domain (add|set) displayName", LINE + "{0,200}", "Example Ltd"),
                    text("filter add forward", ADDRESS, "bob@example.org"),
                    new Rule(
                            "account add account|account rename newName|account alias alias|filter add forward",
                            Json.object("maxLength", 254)),
                    new Rule("domain add domain", Json.object("maxLength", 253)),
                    new Rule("Instant", Json.object("example", "2026-12-24T18:00:00Z")),
                    new Rule("ScriptText", Json.object("example", "keep;")),
                    new Rule(
                            "account (add|password) password",
                            Json.object("minLength", 1, "example", "correct horse battery")),
                    new Rule("event list since", Json.object("minimum", 0)),
                    new Rule("account open atOnce", Json.object("minimum", 1)),
                    new Rule("dialogue start minutes", Json.object("minimum", 1, "maximum", 1440)),
                    new Rule(
                            ".* limit",
                            Json.object("minimum", 1, "maximum", Paged.MOST, "example", 100)));

    private record Rule(String subjects, Map<String, Object> keywords) {}

    private ValueRules() {}

    /** Parts between slashes, none of which is empty, one dot or two. */
    private static String levels(String without) {
        return "L(/L){0,31}"
                .replace("L", "(\\.{0,2}[^./C]|\\.{3})[^/C]{0,252}")
                .replace("C", without + CONTROLS);
    }

    /** RFC 4291 §2.2 */
    private static String ipv6() {
        var forms = new StringBuilder("(H:){7}H|(H:){1,7}:|::|:(:H){1,7}");
        for (int before = 1; before < 7; before++) {
            forms.append("|(H:){%s}(:H){1,%s}".formatted(before, 7 - before));
        }
        return forms.toString().replace("H", "[0-9A-Fa-f]{1,4}");
    }

    private static Rule text(String subjects, String pattern, String example) {
        return new Rule(
                subjects, Json.object("pattern", "^(" + pattern + ")$", "example", example));
    }

    /** The keywords for one value of an argument. */
    static Map<String, Object> of(OperationType operation, Field argument) {
        Map<String, Object> all = new LinkedHashMap<>();
        ALL.stream()
                .filter(it ->
                        argument.type().getSimpleName().matches(it.subjects)
                                || (operation.name() + " " + argument.name()).matches(it.subjects))
                .forEach(it -> all.putAll(it.keywords));
        return all;
    }
}
