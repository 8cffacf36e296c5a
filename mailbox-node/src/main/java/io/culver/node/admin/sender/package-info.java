/**
 * Who may send under which addresses. JMAP and the table {@code senders} of Postfix both ask here.
 * ADR 0096
 */
@NullMarked
package io.culver.node.admin.sender;

import org.jspecify.annotations.NullMarked;
