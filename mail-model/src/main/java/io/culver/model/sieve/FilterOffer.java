package io.culver.model.sieve;

/**
 * What a process that filters mail knows of the scripts for all users. It sends this with each
 * message, which the account's node stores at once if no script can change anything.
 *
 * @param globalVersion that of the {@link GlobalScripts} that it has
 * @param isNeeded whether the scripts for all users may do more than keep this message
 * @param needs of those scripts
 */
public record FilterOffer(String globalVersion, boolean isNeeded, AccountNeeds needs) {}
