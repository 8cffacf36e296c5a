package io.culver.node.feature.spam;

import io.culver.mailbox.store.LogPosition;
import io.culver.model.DataSize;
import io.culver.model.EmailId;

/**
 * A verdict on one message.
 *
 * @param after the position once it is sent; its part is the message's UID in the source mailbox,
 *     or its number among the uploads that an entry completes
 */
record Lesson(Verdict verdict, EmailId email, DataSize size, LogPosition after) {}
