package io.culver.lmtp.filter;

import io.culver.sieve.delivery.Environment;
import java.time.ZoneId;
import java.util.List;

/**
 * What the operator has set for Sieve scripts.
 *
 * @param before the scripts for all users that run first, in their order
 * @param after those that run last
 * @param environment its address of the MTA is replaced for each message
 * @param allowsAnySender whether users' scripts may send under addresses that are not theirs
 * @param zone that of dates for which a script names none
 */
public record FilterConfig(
        List<Script> before,
        List<Script> after,
        Environment environment,
        RedirectSender redirectSender,
        boolean allowsAnySender,
        ZoneId zone) {
    public FilterConfig {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    /**
     * A script for all users.
     *
     * @param name stands for it in the log
     */
    public record Script(String name, String text) {}
}
