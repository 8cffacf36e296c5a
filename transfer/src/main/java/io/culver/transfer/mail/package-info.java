/**
 * Moves mail into an account and out of it. {@link io.culver.transfer.mail.MailImport} uploads what
 * a source has, in batches; {@link io.culver.transfer.mail.SourceChanges} repeats later changes of
 * that source; {@link io.culver.transfer.mail.MailExport} writes an account to files.
 */
@NullMarked
package io.culver.transfer.mail;

import org.jspecify.annotations.NullMarked;
