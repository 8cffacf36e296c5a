package io.culver.accounts;

import io.culver.accounts.history.Countries;
import io.culver.model.DataSize;

/**
 * The settings of accounts and logins.
 *
 * @param hashingThreads passwords that are hashed at a time: each takes a core and the hash memory
 * @param hashMemory the memory, and with it the time, that a password's hash takes
 * @param defaultDomain the domain that users may omit from their login names; none if empty
 * @param scram whether users can log in by SCRAM, for which keys derived from their passwords are
 *     stored
 * @param countries finds the country of a client, to notice logins from a new country
 */
public record AccountsConfig(
        int hashingThreads,
        DataSize hashMemory,
        String defaultDomain,
        boolean scram,
        Countries countries) {}
