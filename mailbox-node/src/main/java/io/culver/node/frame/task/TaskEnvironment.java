package io.culver.node.frame.task;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.node.feature.webhook.DirectoryEvents;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.Callers;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.StoredFiles;
import java.time.Clock;
import java.util.concurrent.Executor;

/**
 * What tasks need of the node in which they run.
 *
 * @param background runs work on the calling thread, after the commands that wait
 */
record TaskEnvironment(
        OperationDispatcher dispatcher,
        AccountDirectory directory,
        LoginsByAccountId names,
        Callers callers,
        Access access,
        StoredFiles files,
        StoreCopy copy,
        Executor background,
        Clock clock,
        DirectoryEvents events,
        HeldArguments held) {}
