package io.culver.house;

import io.culver.http.web.HttpLimits;
import io.culver.imap.limits.FrontendLimits;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.model.DataSize;
import io.culver.runtime.memory.Heap;
import io.culver.runtime.memory.Heap.Role;
import io.culver.runtime.memory.HeapShare;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tables of the manual that are generated from {@link HeapShare}. */
final class HeapReference {
    private static final DataSize GIB = DataSize.ofMebibytes(1024);

    private HeapReference() {}

    static String part(String name) {
        return switch (name) {
            case "heap-shares" -> shares();
            case "heap-capacities" -> capacities();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static String shares() {
        var table = new StringBuilder(head("Percent of the heap's size"));
        List<HeapShare> inHeap = sharesWhere(true);
        inHeap.forEach(share -> table.append(row(share)));
        table.append(row("**all these together**", role -> "**" + sum(inHeap, role) + "**"));
        sharesWhere(false).forEach(share -> table.append(row(share)));
        return table.toString();
    }

    private static List<HeapShare> sharesWhere(boolean isInHeap) {
        return Arrays.stream(HeapShare.values()).filter(it -> it.isInHeap() == isInHeap).toList();
    }

    private static String row(HeapShare share) {
        return row(
                (share.isInHeap() ? "" : "outside the heap: ") + purpose(share),
                role -> share.percentIn(role) == 0 ? "" : sum(List.of(share), role));
    }

    private static String sum(List<HeapShare> shares, Role role) {
        return shares.stream()
                .map(it -> BigDecimal.valueOf(it.percentIn(role)))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String purpose(HeapShare share) {
        return switch (share) {
            case TRANSFERS -> "[transfers](overload.md#memory-for-transfers), and large commands";
            case FAST_TRANSFERS -> "larger buffers for fast clients";
            case IMAP_CONNECTIONS -> "connections of IMAP, POP3 and ManageSieve";
            case JMAP_CONNECTIONS -> "connections of JMAP";
            case HTTP_CONNECTIONS -> "connections of the API and the console";
            case FETCH_CACHE -> "cache of envelopes and structures";
            case DECODED_PARTS -> "cache of positions in decoded attachments";
            case COUNTED_CLIENTS -> "counters of client addresses";
            case ACCOUNTS -> "[cache of accounts](capacity.md#accounts-in-memory)";
            case SPARE_EMAIL_IDS -> "unused message ids of evicted accounts";
            case PAUSED_ACCOUNTS -> "cache of which accounts are disabled";
            case SORT_KEYS -> "keys of SORT and THREAD, up to half the cache of accounts";
            case QUERY_RESULTS -> "cache of JMAP's query results";
            case READ_AHEAD -> "mail that downloads read ahead";
            case RECENT_ROWS -> "with Cassandra: the mail of the last ten minutes";
            case BUCKET_READS -> "reads from a bucket, but at least 20 MiB";
            case PASSWORD_HASHES -> "password hashing beyond one core";
            case VERIFIED_PASSWORDS -> "cache of verified passwords";
            case GRANTS -> "*grants*, which let a front end use an account";
            case KNOWN_LOGINS -> "recent logins and their networks";
            case WRONG_PASSWORDS -> "counters of wrong passwords";
            case OPEN_INDEXES -> "[open search indexes](search.md#limits-of-heap-and-disk)";
            case RECENT_MAIL -> "searches that read recent mail";
            case LONG_INDEXING -> "indexing of long text or many messages";
            case SEARCHES_OF_COPIES -> "searches of index copies";
            case CONNECTIONS_BEFORE_LOGIN -> "buffers of connections before the login";
            case COMPRESSORS -> "dictionaries for compressed responses";
            case WRITE_BUFFERS -> "write buffers of the embedded store, 16 to 64 MiB";
        };
    }

    private static String capacities() {
        return head("For each GiB of heap")
                + fitting(
                        "connections of IMAP, POP3 and ManageSieve",
                        HeapShare.IMAP_CONNECTIONS,
                        FrontendLimits.CONNECTION_OCTETS)
                + fitting(
                        "of these, before the login",
                        HeapShare.CONNECTIONS_BEFORE_LOGIN,
                        FrontendLimits.BEFORE_LOGIN_OCTETS)
                + fitting(
                        "connections of JMAP", HeapShare.JMAP_CONNECTIONS, HttpLimits.STREAM_OCTETS)
                + fitting(
                        "connections of the API and the console",
                        HeapShare.HTTP_CONNECTIONS,
                        HttpLimits.CONNECTION_OCTETS)
                + row("slow downloads by IMAP or POP3", HeapReference::downloads)
                + row("or large uploads by IMAP", HeapReference::uploads);
    }

    private static String downloads(Role role) {
        boolean servesImap = role == Role.ALL || role == Role.FRONTEND_IMAP;
        return servesImap ? count(HeapShare.TRANSFERS, role, FrontendLimits.SLOW_DOWNLOAD) : "";
    }

    private static String uploads(Role role) {
        return switch (role) {
            case ALL -> count(HeapShare.TRANSFERS, role, FrontendLimits.UPLOAD + WorkLimits.UPLOAD);
            case FRONTEND_IMAP -> count(HeapShare.TRANSFERS, role, FrontendLimits.UPLOAD);
            case MAILBOX -> count(HeapShare.TRANSFERS, role, WorkLimits.UPLOAD);
            case FRONTEND_HTTP, LMTP, SEARCH -> "";
        };
    }

    private static String fitting(String what, HeapShare share, int octetsEach) {
        return row(what, role -> share.percentIn(role) == 0 ? "" : count(share, role, octetsEach));
    }

    /** Rounded down to two digits. */
    private static String count(HeapShare share, Role role, int octetsEach) {
        long count = new Heap(GIB, Optional.of(role), 25).sizeOf(share).octets() / octetsEach;
        var rounded = new BigDecimal(count, new MathContext(2, RoundingMode.DOWN));
        return String.format(Locale.ROOT, "%,d", rounded.longValue());
    }

    private static String head(String title) {
        return row(
                        title,
                        role -> "`" + role.name().toLowerCase(Locale.ROOT).replace('_', '-') + "`")
                + "|---|"
                + "--:|".repeat(Role.values().length)
                + "\n";
    }

    private static String row(String title, Function<Role, String> cell) {
        return Arrays.stream(Role.values())
                .map(cell)
                .map(it -> it.isEmpty() ? " |" : " " + it + " |")
                .collect(Collectors.joining("", "| " + title + " |", "\n"));
    }
}
