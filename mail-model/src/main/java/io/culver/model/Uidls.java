package io.culver.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What POP3 needs, beside UIDVALIDITY and UID, so that the unique ids of INBOX never change. RFC
 * 1939 §7
 *
 * @param former the values that UIDVALIDITY had before it was renewed, oldest first
 * @param kept unique ids that another server gave to single messages
 * @param format the {@link UidlFormat} of that server; empty for that of the settings
 */
public record Uidls(List<Former> former, Map<Uid, String> kept, String format) {
    public static final Uidls NONE = new Uidls(List.of(), Map.of());

    private static final Pattern VALID = Pattern.compile("[!-~]{1,255}");

    /**
     * A UIDVALIDITY that INBOX had.
     *
     * @param next the UIDNEXT when this UIDVALIDITY was replaced
     */
    public record Former(UidValidity validity, Uid next) {}

    public Uidls {
        former = List.copyOf(former);
        kept = Map.copyOf(kept);
    }

    public Uidls(List<Former> former, Map<Uid, String> kept) {
        this(former, kept, "");
    }

    /**
     * RFC 1939 allows 70 characters, but Dovecot sends longer names of files, and programs have
     * stored them.
     */
    public static boolean isValid(String uidl) {
        return VALID.matcher(uidl).matches();
    }

    /** Joins parts that have different messages. */
    public static Uidls of(List<Uidls> parts) {
        List<Former> former = new ArrayList<>();
        Map<Uid, String> kept = new HashMap<>();
        String format = "";
        for (Uidls part : parts) {
            format = part.format.isEmpty() ? format : part.format;
            former.addAll(part.former);
            kept.putAll(part.kept);
        }
        return new Uidls(former, kept, format);
    }

    /** The UIDVALIDITY that INBOX had when this message arrived. */
    public UidValidity validityOf(Uid uid, UidValidity current) {
        for (Former each : former) {
            if (uid.compareTo(each.next) < 0) {
                return each.validity;
            }
        }
        return current;
    }
}
