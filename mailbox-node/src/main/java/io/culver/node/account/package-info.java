/** Accounts with their names, passwords and settings. */
@NullMarked
package io.culver.node.account;

import org.jspecify.annotations.NullMarked;
