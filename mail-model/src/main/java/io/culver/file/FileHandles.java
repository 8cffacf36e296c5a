package io.culver.file;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Divides the file handles of a process, so that connections cannot take those of the store and the
 * search indexes, nor one kind of connection those of another.
 *
 * @param store the files that an embedded store may keep open for reading
 * @param indexes the search indexes that may be open beside the other roles
 * @param clients connections of IMAP, POP3, ManageSieve and JMAP, of other processes and of a
 *     standby: all that the other shares leave
 * @param deliveries connections of LMTP
 * @param spools the files of large messages that LMTP receives
 * @param questions connections on which MTAs check logins and look up addresses
 * @param http connections of the API and the console
 * @param commands connections of the command line
 * @param monitoring connections for health and metrics
 */
public record FileHandles(
        int store,
        int indexes,
        HandleShare clients,
        HandleShare deliveries,
        HandleShare spools,
        HandleShare questions,
        HandleShare http,
        HandleShare commands,
        HandleShare monitoring) {
    /** For the program's jars, listening sockets, files in writing, and outgoing connections. */
    private static final int OWN = 384;

    /** For the event loops of all servers. */
    private static final int OWN_OF_PROCESSOR = 32;

    /** Below this, no share would be of use. */
    private static final int SPARE_MIN = 256;

    private static final int STORE_MAX = 256;

    /** Its lock, and the files of a segment in writing. Finished files are mapped, and closed. */
    private static final int OF_INDEX = 4;

    /** For the default number of open indexes. */
    private static final int USUAL_INDEXES = 128 * OF_INDEX;

    /** A little more than the 1,000 connections of an MTA's server, which answers the next ones. */
    private static final int OF_SERVER_MAX = 1_100;

    private static final int OF_OPERATOR_MIN = 16;

    public static final FileHandles OF_THIS_PROCESS =
            of(limit(), Runtime.getRuntime().availableProcessors());

    /** The shares of a process that may have {@code limit} handles. */
    public static FileHandles of(long limit, int processors) {
        int spare =
                Math.clamp(
                        limit - OWN - (long) OWN_OF_PROCESSOR * processors,
                        SPARE_MIN,
                        Integer.MAX_VALUE);
        int store = Math.min(spare / 5, STORE_MAX);
        int indexes = Math.max(Math.min(spare / 10, USUAL_INDEXES), spare / 32);
        int deliveries = Math.min(spare / 16, OF_SERVER_MAX);
        int questions = Math.min(spare / 14, 3 * OF_SERVER_MAX);
        int http = spare / 20;
        int operator = Math.max(spare / 64, OF_OPERATOR_MIN);
        return new FileHandles(
                store,
                indexes / OF_INDEX,
                new HandleShare(
                        spare - store - indexes - 2 * deliveries - questions - http - 2 * operator),
                new HandleShare(deliveries),
                new HandleShare(deliveries),
                new HandleShare(questions),
                new HandleShare(http),
                new HandleShare(operator),
                new HandleShare(operator));
    }

    /** Java has raised it to the hard limit. */
    private static long limit() {
        return ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean system
                        && system.getMaxFileDescriptorCount() > 0
                ? system.getMaxFileDescriptorCount()
                : Integer.MAX_VALUE;
    }
}
