package io.culver.imap;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.base.Imap4Rev1;
import io.culver.imap.base.Imap4Rev2;
import io.culver.imap.base.ManageSieveLogin;
import io.culver.imap.base.Pop3Login;
import io.culver.imap.base.fetch.FetchItems;
import io.culver.imap.base.search.SearchKeys;
import io.culver.imap.extension.acl.AclExtension;
import io.culver.imap.extension.appendlimit.AppendlimitExtension;
import io.culver.imap.extension.binary.BinaryExtension;
import io.culver.imap.extension.catenate.CatenateExtension;
import io.culver.imap.extension.compress.CompressExtension;
import io.culver.imap.extension.condstore.CondstoreExtension;
import io.culver.imap.extension.context.ContextExtension;
import io.culver.imap.extension.createspecialuse.CreateSpecialUseExtension;
import io.culver.imap.extension.enable.EnableExtension;
import io.culver.imap.extension.esearch.EsearchExtension;
import io.culver.imap.extension.esort.EsortExtension;
import io.culver.imap.extension.external.ExternalExtension;
import io.culver.imap.extension.fuzzy.FuzzyExtension;
import io.culver.imap.extension.i18nlevel.I18nLevelExtension;
import io.culver.imap.extension.id.IdExtension;
import io.culver.imap.extension.idle.IdleExtension;
import io.culver.imap.extension.inprogress.InProgressExtension;
import io.culver.imap.extension.jmapaccess.JmapAccessExtension;
import io.culver.imap.extension.literal.LiteralExtension;
import io.culver.imap.extension.messagelimit.MessageLimitExtension;
import io.culver.imap.extension.metadata.MetadataExtension;
import io.culver.imap.extension.move.MoveExtension;
import io.culver.imap.extension.multiappend.MultiappendExtension;
import io.culver.imap.extension.multisearch.MultisearchExtension;
import io.culver.imap.extension.namespace.NamespaceExtension;
import io.culver.imap.extension.notify.NotifyExtension;
import io.culver.imap.extension.oauth.OauthExtension;
import io.culver.imap.extension.objectid.ObjectIdExtension;
import io.culver.imap.extension.partial.PartialExtension;
import io.culver.imap.extension.preview.PreviewExtension;
import io.culver.imap.extension.qresync.QresyncExtension;
import io.culver.imap.extension.quota.QuotaExtension;
import io.culver.imap.extension.replace.ReplaceExtension;
import io.culver.imap.extension.savedate.SaveDateExtension;
import io.culver.imap.extension.scram.ScramExtension;
import io.culver.imap.extension.searchres.SearchresExtension;
import io.culver.imap.extension.sort.SortExtension;
import io.culver.imap.extension.sortdisplay.SortDisplayExtension;
import io.culver.imap.extension.sortmodseq.SortModSeqExtension;
import io.culver.imap.extension.statussize.StatusSizeExtension;
import io.culver.imap.extension.thread.ThreadExtension;
import io.culver.imap.extension.threadrefs.ThreadRefsExtension;
import io.culver.imap.extension.uidbatches.UidBatchesExtension;
import io.culver.imap.extension.uidonly.UidonlyExtension;
import io.culver.imap.extension.unauthenticate.UnauthenticateExtension;
import io.culver.imap.extension.unselect.UnselectExtension;
import io.culver.imap.extension.utf8.Utf8Extension;
import io.culver.imap.extension.within.WithinExtension;
import io.culver.imap.extension.xlist.XlistExtension;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.managesieve.ManageSieve;
import io.culver.imap.pop3.Maildrop;
import io.culver.imap.pop3.Pop3;
import io.culver.imap.pop3.Pop3Config;
import io.culver.imap.protocol.Extension;
import io.culver.imap.store.MailStore;
import io.culver.model.sieve.ScriptLanguage;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/** The base protocol and the extensions that this server supports. */
final class Extensions {

    private Extensions() {}

    /** The base protocol, then extensions in alphabetical order. */
    static List<Extension> all(
            ImapConfig config,
            MailStore store,
            AdmissionControl admission,
            LimitHits hits,
            Clock clock,
            MeterRegistry meters) {
        Stream<Extension> base =
                Stream.of(
                        new Imap4Rev1(config.login(), store, admission, hits, meters),
                        new FetchItems(),
                        new SearchKeys(),
                        new Imap4Rev2());
        Extension hiding = grammar -> config.hiddenCapabilities().forEach(grammar::hide);
        return Stream.of(base, optional(config, store, hits, clock).stream(), Stream.of(hiding))
                .flatMap(it -> it)
                .toList();
    }

    private static List<Extension> optional(
            ImapConfig config, MailStore store, LimitHits hits, Clock clock) {
        return List.of(
                new AclExtension(),
                new AppendlimitExtension(config.uploads().message()),
                new BinaryExtension(),
                new CatenateExtension(config.uploads().message(), hits),
                new CompressExtension(),
                new CondstoreExtension(),
                new ContextExtension(),
                new CreateSpecialUseExtension(),
                new EnableExtension(),
                new EsearchExtension(),
                new EsortExtension(),
                new ExternalExtension(config.login()),
                new FuzzyExtension(),
                new I18nLevelExtension(config.i18nLevel()),
                new IdExtension(),
                new IdleExtension(),
                new InProgressExtension(config.timeouts().progress()),
                new JmapAccessExtension(config.jmapSession()),
                new LiteralExtension(config.uploads().isLiteralPlus()),
                new MessageLimitExtension(config.messageLimits()),
                new MetadataExtension(),
                new MoveExtension(),
                new MultiappendExtension(),
                new MultisearchExtension(),
                new NamespaceExtension(config.names()),
                new NotifyExtension(),
                new OauthExtension(config.login()),
                new ObjectIdExtension(),
                new PartialExtension(),
                new PreviewExtension(),
                new QresyncExtension(),
                new QuotaExtension(),
                new ReplaceExtension(),
                new SaveDateExtension(),
                new ScramExtension(config.login(), store),
                new SearchresExtension(),
                new SortExtension(),
                new SortDisplayExtension(),
                new SortModSeqExtension(),
                new StatusSizeExtension(),
                new ThreadExtension(),
                new ThreadRefsExtension(),
                new UidBatchesExtension(),
                new UidonlyExtension(),
                new UnauthenticateExtension(config.unauthenticate()),
                new UnselectExtension(),
                new Utf8Extension(),
                new WithinExtension(clock),
                new XlistExtension());
    }

    /** The protocol POP3, which logs users in as IMAP does. */
    static List<Extension> forPop3(
            Pop3Config pop3, Pop3Login login, ImapConfig config, MailStore store) {
        return List.of(
                new Pop3(),
                login.opening(session -> Maildrop.open(session, pop3), Pop3::listMechanisms),
                new ExternalExtension(config.login()),
                new OauthExtension(config.login()),
                new ScramExtension(config.login(), store));
    }

    /** The protocol ManageSieve, which logs users in and out as IMAP does. */
    static List<Extension> forScripts(
            ScriptLanguage language, ManageSieveLogin login, ImapConfig config, MailStore store) {
        return List.of(
                new ManageSieve(language),
                login,
                new ExternalExtension(config.login()),
                new OauthExtension(config.login()),
                new ScramExtension(config.login(), store),
                new UnauthenticateExtension(config.unauthenticate()));
    }
}
