/** Accounts with their names, passwords and settings. */
@NullMarked
package io.culver.node.admin.account;

import org.jspecify.annotations.NullMarked;
