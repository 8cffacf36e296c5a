package io.culver.node.task;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.node.access.Access;
import io.culver.node.access.Callers;
import io.culver.node.api.OperationDispatcher;
import io.culver.node.api.StoredFiles;
import io.culver.node.event.DirectoryEvents;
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
        DirectoryEvents events) {}
