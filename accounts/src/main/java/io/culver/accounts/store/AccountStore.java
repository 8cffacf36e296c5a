package io.culver.accounts.store;

/** The ports in which accounts and their logins are stored. */
public record AccountStore(
        AccountDirectory directory,
        CredentialStore credentials,
        LoginHistories logins,
        GrantRecords grants,
        SharingRecords sharing,
        Registry registry) {}
