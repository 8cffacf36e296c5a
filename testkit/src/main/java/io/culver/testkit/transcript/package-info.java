/**
 * Runs transcripts: IMAP sessions as text files, which specify the behaviour of the server. {@code
 * docs/internals/testing.md} describes the format. {@code Transcripts} makes tests of files; {@code
 * TranscriptRunner} runs one.
 */
@NullMarked
package io.culver.testkit.transcript;

import org.jspecify.annotations.NullMarked;
