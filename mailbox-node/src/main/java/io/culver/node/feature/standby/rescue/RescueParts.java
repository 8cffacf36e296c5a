package io.culver.node.feature.standby.rescue;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.hosting.DomainCaches;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.session.RevokedLogins;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.webhook.domain.EventReceiver;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * The objects of a node that its rescues use.
 *
 * @param room bounds the accounts whose states are on the heap
 */
public record RescueParts(
        StandbyNode node,
        Passwords passwords,
        CredentialRepository credentials,
        AppPasswords appPasswords,
        ActingUsers actingUsers,
        RevokedLogins revokedLogins,
        DomainCaches domains,
        Consumer<EventReceiver.Name> removeReceiver,
        Semaphore room) {}
