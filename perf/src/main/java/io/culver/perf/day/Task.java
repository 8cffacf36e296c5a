package io.culver.perf.day;

/**
 * A command that is due.
 *
 * @param account the index of the account, for deliveries and logins
 * @param planned by {@link System#nanoTime}
 */
record Task(Command command, int account, long planned) {}
