package io.culver.node.admin.domain;

import io.culver.model.LoginName;
import io.culver.node.frame.access.RemoveSupport;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.TextForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An argument of a call in a domain's audit.
 *
 * @param name as in the HTTP API
 * @param text {@code true} for an option without a value
 */
public record AuditValue(String name, String text) {
    /** All others are left out: they may be secret, say what mail says, or name another domain. */
    public static final Set<String> RECORDED =
            Set.of(
                    "at",
                    "colour",
                    "displayName",
                    "expires",
                    "into",
                    "junk",
                    "keep",
                    "keepCredentials",
                    "mailbox",
                    "mailboxes",
                    "maxAccounts",
                    "maxStorage",
                    "messages",
                    "name",
                    "newName",
                    "noLogo",
                    "now",
                    "period",
                    "person",
                    "prefix",
                    "readOnly",
                    "rights",
                    "seen",
                    "separator",
                    "setting",
                    "since",
                    "state",
                    "storage",
                    "support",
                    "trash",
                    "until",
                    "use");

    /** Characters of a text, so that a page of the journal fits into a row. */
    private static final int LENGTH = 200;

    static List<AuditValue> allOf(Operation<?, ?> operation) {
        List<AuditValue> all = new ArrayList<>();
        for (Field field : Field.allOf(operation.getClass())) {
            List<?> values = field.values(operation);
            // Names of accounts need fields of their own type, in which Access can hide them.
            if (RECORDED.contains(field.name())
                    && field.type() != LoginName.class
                    && !(operation instanceof RemoveSupport)
                    && !values.isEmpty()) {
                String text =
                        values.stream().map(TextForms::format).collect(Collectors.joining(" "));
                all.add(new AuditValue(field.name(), cut(text)));
            }
        }
        return all;
    }

    private static String cut(String text) {
        return text.codePointCount(0, text.length()) <= LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, LENGTH)) + "…";
    }
}
