/**
 * Imports accounts from another IMAP server ({@code culver import --from}), repeatedly if wanted.
 *
 * <p>{@code Migrations} runs an {@code AccountMigration} for each account, several at the same
 * time. It lists the folders and runs a {@code FolderMigration} for each, which lists the messages,
 * fetches new ones in {@code MessageBatch}es and passes them to {@link
 * io.culver.transfer.mail.MailImport}. What has been imported is recorded in a file for each folder
 * ({@code MigratedMessages}), so that the next run fetches only what is new. {@code RemoteMail}
 * reconnects when a connection is lost.
 */
@NullMarked
package io.culver.transfer.migration;

import org.jspecify.annotations.NullMarked;
