package io.culver.imap.base;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.base.append.Append;
import io.culver.imap.base.append.AppendLiteral;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.protocol.Session;
import io.culver.imap.store.MailStore;
import io.micrometer.core.instrument.MeterRegistry;

/** IMAP4rev1 without FETCH and SEARCH, which are registered by their own packages. RFC 3501 */
public final class Imap4Rev1 implements Extension {

    private final LoginConfig config;
    private final Logins logins;

    public Imap4Rev1(
            LoginConfig config,
            MailStore store,
            AdmissionControl admission,
            LimitHits hits,
            MeterRegistry meters) {
        this.config = config;
        this.logins = new Logins(store, admission, hits, new LoginLog(meters));
    }

    @Override
    public void extend(Grammar grammar) {
        grammar.capability("IMAP4rev1");
        any(grammar);
        notAuthenticated(grammar);
        authenticated(grammar);
        selected(grammar);
        StatusCounter.REV1.forEach(grammar::statusItem);
    }

    private static void any(Grammar grammar) {
        grammar.command(new Capability()).command(new Noop()).command(new Logout());
    }

    private void notAuthenticated(Grammar grammar) {
        grammar.capability("STARTTLS", Session::canStartTls)
                .capability("LOGINDISABLED", each -> !each.isLoggedIn() && !acceptsLogin(each))
                .command(new StartTls("STARTTLS"))
                .command(new Login(config, logins))
                .command(new Authenticate(grammar.mechanisms(), logins));
        config.add(new PlainMechanism(config), grammar);
        config.add(new LoginMechanism(config), grammar);
    }

    private boolean acceptsLogin(Session session) {
        return config.acceptsPasswords() && session.canLogIn();
    }

    private static void authenticated(Grammar grammar) {
        grammar.command(Select.select(grammar))
                .command(Select.examine(grammar))
                .command(new Create(grammar))
                .command(new Delete())
                .command(new Rename())
                .command(new Subscribe())
                .command(new Unsubscribe())
                .command(new ListCommand(grammar.listReturnOptions()))
                .command(new Lsub())
                .command(new StatusCommand(grammar.statusItems()))
                .command(new Append(grammar))
                .appendForm(new AppendLiteral());
    }

    private static void selected(Grammar grammar) {
        grammar.command(new Check())
                .command(new Close())
                .command(new Expunge())
                .command(new Store(grammar.storeModifiers()))
                .command(new Copy());
    }
}
