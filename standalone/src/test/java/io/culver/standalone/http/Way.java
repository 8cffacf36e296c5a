package io.culver.standalone.http;

import io.culver.accounts.access.ExtraCredential;
import io.culver.model.login.Credential;
import io.culver.node.admin.safety.AccessSetting;
import io.culver.sieve.delivery.Action;
import java.util.List;

/**
 * Each way of having access to an account, or of getting mail out of it: the rows of {@link
 * AccessTable}. Each names the product's kinds that it tries, and {@link WaysOfAccessTest} fails
 * for a kind that has none.
 */
enum Way {
    PASSWORD("login by password", LoginWays::password, Credential.PASSWORD),
    SCRAM("login by SCRAM", LoginWays::scram, Credential.SCRAM, ExtraCredential.ScramKeys.class),
    MTA_LOGIN("login at the MTA", LoginWays::atMta, "auth"),
    APP_PASSWORD(
            "login by app password",
            LoginWays::appPassword,
            ExtraCredential.App.class,
            AccessSetting.APP_PASSWORD),
    RECOVERY_CODE(
            "recovery code",
            LoginWays::recoveryCode,
            ExtraCredential.SecondFactor.class,
            AccessSetting.SECOND_FACTOR),
    ACCESS_TOKEN("login by access token", LoginWays::accessToken, Credential.TOKEN),
    CERTIFICATE("login by certificate", LoginWays::certificate, Credential.CERTIFICATE),
    IMAP("IMAP session", SessionWays::imap, "imap"),
    POP3("POP3 session", SessionWays::pop3, "pop3"),
    MANAGE_SIEVE("ManageSieve session", SessionWays::manageSieve, "sieve"),
    JMAP("JMAP client", SessionWays::jmap, "jmap"),
    APP_SESSION("session by app password", SessionWays::byAppPassword),
    TOKEN_SESSION("session by token", SessionWays::byToken),
    MASTER_SESSION(
            "session as master user",
            SessionWays::asMasterUser,
            ExtraCredential.ActsForOthers.class),
    SMTP_CONNECTION("open SMTP connection", SessionWays::smtp, "lookup"),
    CONSOLE("console by password", ConsoleWays::byPassword, "console"),
    SINGLE_SIGN_ON("console by SSO", ConsoleWays::bySingleSignOn),
    LINK_SESSION("console by link", ConsoleWays::byLink),
    LINK("unused login link", ConsoleWays::unusedLink, "login-link-XYZ"),
    ADMINISTRATOR_TOKEN("administrator's token", ConsoleWays::token, "http", "administrator"),
    ADDED_ADMINISTRATOR(
            "added administrator", ConsoleWays::addedAdministrator, AccessSetting.DELEGATION),
    WEBHOOK("added webhook", ConsoleWays::webhook, AccessSetting.DELEGATION),
    CONSENT("consent for support", ConsoleWays::consent, AccessSetting.SUPPORT_CONSENT),
    PUSH("push by password", PushWays::byPassword),
    APP_PUSH("push by app password", PushWays::byAppPassword),
    TOKEN_PUSH("push by token", PushWays::byToken),
    FORWARD("forward", MailWays::forward, Action.Redirect.class, AccessSetting.FILTER),
    NOTIFICATION("notification", MailWays::notification, Action.Notify.class),
    REPLY("vacation reply", MailWays::reply, Action.Reply.class),
    BCC("Bcc of an identity", MailWays::bcc, AccessSetting.IDENTITY),
    GIVEN_SHARE("share for a colleague", MailWays::givenShare, AccessSetting.SHARE),
    GROUP_SHARE("mailbox of a group", MailWays::groupShare),
    GIVEN_SENDER("colleague sends as user", MailWays::givenRightToSend, AccessSetting.SENDER),
    OWN_SENDER("user sends as colleague", MailWays::ownRightToSend);

    /** Gives a user the access. */
    interface Opening {
        Probe open(Holder holder) throws Exception;
    }

    final String title;

    @SuppressWarnings("ImmutableEnumChecker") // a static method
    final Opening opening;

    @SuppressWarnings("ImmutableEnumChecker") // constants, names and classes
    final List<Object> kinds;

    Way(String title, Opening opening, Object... kinds) {
        this.title = title;
        this.opening = opening;
        this.kinds = List.of(kinds);
    }

    /** SCRAM needs a password in Culver. */
    boolean existsFor(Ending ending) {
        return this != SCRAM || !ending.needsLdap();
    }
}
