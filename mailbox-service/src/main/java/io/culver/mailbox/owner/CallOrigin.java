package io.culver.mailbox.owner;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Origin;
import io.culver.model.UidSet;
import io.grpc.Context;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The session for which the current thread works. Every change that is requested during a call
 * records it, so that no use case has to pass it on.
 */
public final class CallOrigin {
    private static final Context.Key<Origin> KEY = Context.keyWithDefault("origin", Origin.UNKNOWN);

    private static final Context.Key<Optional<ConsoleUser>> USER =
            Context.keyWithDefault("console user", Optional.empty());

    private static final Context.Key<Optional<LoginName>> LOGIN =
            Context.keyWithDefault("login", Optional.empty());

    private static final Context.Key<UidSet> DOWNLOADED =
            Context.keyWithDefault("downloaded", UidSet.EMPTY);

    /**
     * The own account and the address of a person who calls an operation. Entries do not store
     * them.
     */
    public record ConsoleUser(AccountId account, Optional<String> address) {}

    private CallOrigin() {}

    /** The current context, with this origin. */
    public static Context of(Origin origin) {
        return Context.current().withValue(KEY, origin);
    }

    /** The same for the session of this user. Entries do not store the name. */
    public static Context of(Origin origin, LoginName user) {
        return of(origin).withValue(LOGIN, Optional.of(user));
    }

    /** Does the work on this thread, with this origin. */
    public static <T> T during(Origin origin, Supplier<T> work) {
        return during(origin, Optional.empty(), work);
    }

    /** The same for an operation, whose caller may be a user. */
    public static <T> T during(Origin origin, Optional<ConsoleUser> user, Supplier<T> work) {
        return in(of(origin).withValue(USER, user), work);
    }

    /**
     * Requests a removal of messages, of which the session has just downloaded these. Entries do
     * not store that.
     */
    public static <T> T afterDownloading(UidSet uids, Supplier<T> removal) {
        return in(Context.current().withValue(DOWNLOADED, uids), removal);
    }

    static UidSet downloaded() {
        return DOWNLOADED.get();
    }

    private static <T> T in(Context context, Supplier<T> work) {
        Context before = context.attach();
        try {
            return work.get();
        } finally {
            context.detach(before);
        }
    }

    public static Origin current() {
        return KEY.get();
    }

    public static Optional<ConsoleUser> consoleUser() {
        return USER.get();
    }

    static Optional<LoginName> login() {
        return LOGIN.get();
    }
}
