package io.culver.perf.james;

import com.datastax.oss.driver.api.core.CqlSession;
import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Module;
import com.google.inject.Scopes;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.name.Names;
import com.google.inject.util.Modules;
import java.net.InetSocketAddress;
import org.apache.james.GuiceJamesServer;
import org.apache.james.backends.cassandra.init.configuration.CassandraConfiguration;
import org.apache.james.blob.api.BlobId;
import org.apache.james.blob.api.BlobStore;
import org.apache.james.blob.api.BlobStoreDAO;
import org.apache.james.blob.api.BucketName;
import org.apache.james.blob.api.HashBlobId;
import org.apache.james.blob.cassandra.CassandraBlobStoreDAO;
import org.apache.james.events.EventListener;
import org.apache.james.eventsourcing.eventstore.EventStore;
import org.apache.james.eventsourcing.eventstore.cassandra.CassandraEventStore;
import org.apache.james.eventsourcing.eventstore.cassandra.JsonEventSerializer;
import org.apache.james.mailbox.MailboxManager;
import org.apache.james.mailbox.MailboxPathLocker;
import org.apache.james.mailbox.SystemMailboxesProvider;
import org.apache.james.mailbox.acl.MailboxACLResolver;
import org.apache.james.mailbox.acl.UnionMailboxACLResolver;
import org.apache.james.mailbox.cassandra.CassandraMailboxManager;
import org.apache.james.mailbox.cassandra.CassandraMailboxSessionMapperFactory;
import org.apache.james.mailbox.cassandra.CassandraThreadIdGuessingAlgorithm;
import org.apache.james.mailbox.cassandra.DeleteMessageListener;
import org.apache.james.mailbox.cassandra.ids.CassandraId;
import org.apache.james.mailbox.cassandra.ids.CassandraMessageId;
import org.apache.james.mailbox.cassandra.mail.ACLMapper;
import org.apache.james.mailbox.cassandra.mail.CassandraACLMapper;
import org.apache.james.mailbox.cassandra.mail.CassandraModSeqProvider;
import org.apache.james.mailbox.cassandra.mail.CassandraUidProvider;
import org.apache.james.mailbox.cassandra.mail.eventsourcing.acl.ACLModule;
import org.apache.james.mailbox.cassandra.quota.CassandraCurrentQuotaManager;
import org.apache.james.mailbox.cassandra.quota.CassandraPerUserMaxQuotaManager;
import org.apache.james.mailbox.model.MailboxId;
import org.apache.james.mailbox.model.MessageId;
import org.apache.james.mailbox.quota.CurrentQuotaManager;
import org.apache.james.mailbox.quota.MaxQuotaManager;
import org.apache.james.mailbox.store.BatchSizes;
import org.apache.james.mailbox.store.MailboxSessionMapperFactory;
import org.apache.james.mailbox.store.NoMailboxPathLocker;
import org.apache.james.mailbox.store.PreDeletionHooks;
import org.apache.james.mailbox.store.StoreMailboxManager;
import org.apache.james.mailbox.store.SystemMailboxesProviderImpl;
import org.apache.james.mailbox.store.mail.AttachmentMapperFactory;
import org.apache.james.mailbox.store.mail.MailboxMapperFactory;
import org.apache.james.mailbox.store.mail.MessageMapperFactory;
import org.apache.james.mailbox.store.mail.ModSeqProvider;
import org.apache.james.mailbox.store.mail.ThreadIdGuessingAlgorithm;
import org.apache.james.mailbox.store.mail.UidProvider;
import org.apache.james.mailbox.store.user.SubscriptionMapperFactory;
import org.apache.james.mailetcontainer.impl.JamesMailSpooler;
import org.apache.james.mailrepository.api.MailRepositoryUrl;
import org.apache.james.modules.data.MemoryDataModule;
import org.apache.james.modules.data.MemoryDelegationStoreModule;
import org.apache.james.modules.data.MemoryUsersRepositoryModule;
import org.apache.james.modules.mailbox.MemoryMailboxModule;
import org.apache.james.modules.protocols.IMAPServerModule;
import org.apache.james.modules.protocols.ProtocolHandlerModule;
import org.apache.james.modules.server.MailStoreRepositoryModule;
import org.apache.james.server.blob.deduplication.PassThroughBlobStore;
import org.apache.james.server.core.configuration.Configuration;
import org.apache.james.utils.DataProbeImpl;

/**
 * James's IMAP server with mail, quotas and access rights on Cassandra, and with accounts that are
 * in memory. James's own program for this is not published, so this replaces the mail store of its
 * server for tests.
 */
public final class JamesOnCassandra extends AbstractModule {
    private final CqlSession session;

    private JamesOnCassandra(CqlSession session) {
        this.session = session;
    }

    /**
     * Starts the server, and prints {@code ready}.
     *
     * @param arguments a directory with the folder {@code conf}, the address, port and data center
     *     of a Cassandra node, the accounts' names with commas between them, and their password
     */
    public static void main(String[] arguments) throws Exception {
        var node = new InetSocketAddress(arguments[1], Integer.parseInt(arguments[2]));
        Module mail =
                Modules.override(new MemoryMailboxModule())
                        .with(new JamesOnCassandra(MailTables.open(node, arguments[3])));
        var configuration = Configuration.builder().workingDirectory(arguments[0]).build();
        GuiceJamesServer server =
                GuiceJamesServer.forConfiguration(configuration)
                        .combineWith(
                                mail,
                                JamesOnCassandra::bindDeletion,
                                new MailStoreRepositoryModule(),
                                new MemoryDataModule(),
                                new MemoryDelegationStoreModule(),
                                new MemoryUsersRepositoryModule(),
                                new ProtocolHandlerModule(),
                                new IMAPServerModule());
        server.start();
        for (String name : arguments[4].split(",", -1)) {
            server.getProbe(DataProbeImpl.class).addUser(name, arguments[5]);
        }
        System.out.println("ready");
    }

    @Override
    protected void configure() {
        bind(CqlSession.class).toInstance(session);
        bind(CassandraConfiguration.class).toInstance(CassandraConfiguration.DEFAULT_CONFIGURATION);
        bind(BatchSizes.class).toInstance(BatchSizes.defaultValues());
        bindMailboxes();
        bindMessages();
        bindRightsAndQuotas();
        // no mail is delivered, but the server has a health check of this repository
        bind(JamesMailSpooler.Configuration.class)
                .toInstance(
                        new JamesMailSpooler.Configuration(
                                0, MailRepositoryUrl.from("memory://error")));
    }

    private void bindMailboxes() {
        bind(CassandraMailboxManager.class).in(Scopes.SINGLETON);
        bind(MailboxManager.class).to(CassandraMailboxManager.class);
        bind(StoreMailboxManager.class).to(CassandraMailboxManager.class);
        bind(SystemMailboxesProvider.class).to(SystemMailboxesProviderImpl.class);
        bind(MailboxPathLocker.class).to(NoMailboxPathLocker.class);
        bind(MailboxId.Factory.class).to(CassandraId.Factory.class);
        bind(UidProvider.class).to(CassandraUidProvider.class).in(Scopes.SINGLETON);
        bind(ModSeqProvider.class).to(CassandraModSeqProvider.class).in(Scopes.SINGLETON);
        bind(CassandraMailboxSessionMapperFactory.class).in(Scopes.SINGLETON);
        bind(MailboxSessionMapperFactory.class).to(CassandraMailboxSessionMapperFactory.class);
        bind(MailboxMapperFactory.class).to(CassandraMailboxSessionMapperFactory.class);
        bind(SubscriptionMapperFactory.class).to(CassandraMailboxSessionMapperFactory.class);
        bind(MessageMapperFactory.class).to(CassandraMailboxSessionMapperFactory.class);
        bind(AttachmentMapperFactory.class).to(CassandraMailboxSessionMapperFactory.class);
    }

    private void bindMessages() {
        bind(MessageId.Factory.class).to(CassandraMessageId.Factory.class);
        bind(ThreadIdGuessingAlgorithm.class).to(CassandraThreadIdGuessingAlgorithm.class);
        bind(PreDeletionHooks.class).toInstance(PreDeletionHooks.NO_PRE_DELETION_HOOK);
        bind(BlobId.Factory.class).to(HashBlobId.Factory.class);
        bind(BlobStoreDAO.class).to(CassandraBlobStoreDAO.class).in(Scopes.SINGLETON);
        bind(BlobStore.class).to(PassThroughBlobStore.class).in(Scopes.SINGLETON);
        bind(BucketName.class)
                .annotatedWith(Names.named(BlobStore.DEFAULT_BUCKET_NAME_QUALIFIER))
                .toInstance(BucketName.DEFAULT);
    }

    /** Removes the data of expunged messages. */
    private static void bindDeletion(Binder binder) {
        Multibinder.newSetBinder(binder, DeleteMessageListener.DeletionCallback.class);
        Multibinder.newSetBinder(binder, EventListener.ReactiveGroupEventListener.class)
                .addBinding()
                .to(DeleteMessageListener.class);
    }

    private void bindRightsAndQuotas() {
        bind(MailboxACLResolver.class).to(UnionMailboxACLResolver.class);
        bind(ACLMapper.class).to(CassandraACLMapper.class).in(Scopes.SINGLETON);
        bind(EventStore.class).to(CassandraEventStore.class).in(Scopes.SINGLETON);
        bind(JsonEventSerializer.class)
                .toInstance(
                        JsonEventSerializer.forModules(ACLModule.ACL_UPDATE).withoutNestedType());
        bind(CurrentQuotaManager.class).to(CassandraCurrentQuotaManager.class).in(Scopes.SINGLETON);
        bind(MaxQuotaManager.class).to(CassandraPerUserMaxQuotaManager.class).in(Scopes.SINGLETON);
    }
}
