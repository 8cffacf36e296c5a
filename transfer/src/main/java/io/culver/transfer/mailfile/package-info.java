/**
 * Reads and writes mail in files: mbox, Maildir, MH, Apple Mail, {@code .eml} and Google Takeout.
 *
 * <p>An import reads a source twice. {@code Survey} scans all files for their {@code FileFormat};
 * {@code Triage} decides which are mail, and {@code FolderPlan} maps these to folders; then {@code
 * Reading} passes folders and messages to a {@link io.culver.transfer.mailfile.MailVisitor}. {@code
 * MessageStart} decides what begins a message. An export writes to a {@link
 * io.culver.transfer.mailfile.MailSink}.
 */
@NullMarked
package io.culver.transfer.mailfile;

import org.jspecify.annotations.NullMarked;
