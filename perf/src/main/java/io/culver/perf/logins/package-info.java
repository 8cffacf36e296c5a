/** {@code perf/logins}: the logins at an MTA, beside Dovecot's. */
@NullMarked
package io.culver.perf.logins;

import org.jspecify.annotations.NullMarked;
