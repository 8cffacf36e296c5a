package io.culver.node.feature.transfer.grpc;

import com.google.protobuf.ByteString;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.StoredCredential;
import io.culver.accounts.store.StoredLogins;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.frame.record.AccountRecord;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.AccountBeginning;
import io.culver.proto.mailbox.v1.AccountEnd;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.EndUnderHold;
import io.culver.proto.mailbox.v1.MovedRetention;
import io.culver.proto.mailbox.v1.MovedRow;
import io.culver.proto.mailbox.v1.StoredContent;
import io.culver.proto.mailbox.v1.StoredEntries;
import io.culver.proto.mailbox.v1.StoredObject;
import io.culver.proto.mailbox.v1.StoredUidls;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Converts the parts of accounts that are moved. */
public final class AccountPartCodec {
    private AccountPartCodec() {}

    /** Adds a part to a message. Only contents and objects can be there more than once. */
    static void add(AccountPart part, AccountParts.Builder message) {
        switch (part) {
            case AccountPart.Beginning it ->
                    message.setBeginning(
                            AccountBeginning.newBuilder()
                                    .setAccountId(IdCodec.encode(it.account()))
                                    .setIsUnderHold(it.isUnderHold())
                                    .setMark(it.mark())
                                    .addAllNames(NameCodec.encode(it.names())));
            case AccountPart.Content it ->
                    message.addContents(
                            StoredContent.newBuilder()
                                    .setEmailId(it.email().value())
                                    .setMeta(it.meta().only(Set.of()))
                                    .setFirstChunk(it.first())
                                    .addAllChunks(
                                            it.chunks().stream()
                                                    .map(OctetsCodec::encode)
                                                    .toList()));
            case AccountPart.CheckpointObject it ->
                    message.addObjects(
                            StoredObject.newBuilder()
                                    .setObjectId(IdCodec.encode(it.id().value()))
                                    .setOctets(OctetsCodec.encode(it.octets())));
            case AccountPart.Entries it ->
                    message.setEntries(
                            StoredEntries.newBuilder()
                                    .setFirst(it.first().value())
                                    .addAllEntries(
                                            it.entries().stream()
                                                    .map(OctetsCodec::encode)
                                                    .toList()));
            case AccountPart.UidlPage(var page) ->
                    message.getUidlsBuilder()
                            .setPage(page.number())
                            .setOctets(OctetsCodec.encode(page.value()));
            case AccountPart.Row(var row, var content) ->
                    message.getRowBuilder()
                            .setSection(row.section())
                            .setName(row.name())
                            .setValue(OctetsCodec.encode(row.value()))
                            .setContent(content);
            case AccountPart.Dropped it -> message.setDropped(it.content());
            case AccountPart.End it -> addEnd(it, message);
        }
    }

    private static void addEnd(AccountPart.End end, AccountParts.Builder message) {
        if (end.holds().isPresent()) {
            message.getEndUnderHoldBuilder()
                    .setEnd(encode(end))
                    .setHolds(OctetsCodec.encode(end.holds().get()));
        } else {
            message.setEnd(encode(end));
        }
    }

    private static AccountEnd encode(AccountPart.End end) {
        AccountEnd.Builder message = encode(end.record()).setHead(end.head().value());
        end.hash().ifPresent(it -> message.setHeadHash(IdCodec.encode(it.value())));
        end.checkpoint()
                .ifPresent(it ->
                        message.setCheckpoint(it.seq().value())
                                .setCheckpointRoot(IdCodec.encode(it.root().value())));
        return message.build();
    }

    /** Encodes a record without its time of deletion and its pages of UIDLs. */
    public static AccountEnd.Builder encode(AccountRecord record) {
        DirectoryEntry entry = record.entry();
        var message =
                AccountEnd.newBuilder()
                        .setAccountId(IdCodec.encode(entry.account()))
                        .setLogin(entry.login().value())
                        .addAllAliases(NameCodec.encode(entry.aliases()))
                        .setPasswordHash(entry.hash().phc())
                        .setDisabled(entry.isDisabled());
        for (StoredCredential it : record.credentials()) {
            message.addCredentialsBuilder().setId(it.id()).setValue(OctetsCodec.encode(it.value()));
        }
        record.logins()
                .map(StoredLogins::logins)
                .ifPresent(it -> message.setLogins(OctetsCodec.encode(it)));
        record.logins()
                .flatMap(StoredLogins::last)
                .ifPresent(it -> message.setLastLogin(it.toEpochMilli()));
        record.retention().ifPresent(it -> message.setRetention(encode(it)));
        record.expiry().trash().ifPresent(it -> message.setTrashDays(it.days()));
        record.expiry().junk().ifPresent(it -> message.setJunkDays(it.days()));
        return message;
    }

    /** Passes on the parts of a message in their order. */
    public static void decode(AccountParts message, Consumer<AccountPart> out) {
        if (message.hasBeginning()) {
            out.accept(decode(message.getBeginning()));
        }
        for (StoredContent it : message.getContentsList()) {
            out.accept(
                    new AccountPart.Content(
                            NumberCodec.emailId(it.getEmailId()),
                            StoredMeta.of(it.getMeta()),
                            it.getFirstChunk(),
                            it.getChunksList().stream().map(OctetsCodec::decode).toList()));
        }
        for (StoredObject it : message.getObjectsList()) {
            out.accept(
                    new AccountPart.CheckpointObject(
                            new ObjectId(IdCodec.uuid(it.getObjectId())),
                            OctetsCodec.decode(it.getOctets())));
        }
        if (message.hasEntries()) {
            out.accept(
                    new AccountPart.Entries(
                            new ModSeq(message.getEntries().getFirst()),
                            message.getEntries().getEntriesList().stream()
                                    .map(OctetsCodec::decode)
                                    .toList()));
        }
        if (message.hasUidls()) {
            StoredUidls it = message.getUidls();
            out.accept(
                    new AccountPart.UidlPage(
                            new UidlPages.Page(it.getPage(), OctetsCodec.decode(it.getOctets()))));
        }
        if (message.hasRow()) {
            out.accept(decode(message.getRow()));
        }
        if (!message.getDropped().isEmpty()) {
            out.accept(new AccountPart.Dropped(message.getDropped()));
        }
        if (message.hasEnd()) {
            out.accept(decode(message.getEnd(), Optional.empty()));
        } else if (message.hasEndUnderHold()) {
            EndUnderHold it = message.getEndUnderHold();
            out.accept(decode(it.getEnd(), Optional.of(OctetsCodec.decode(it.getHolds()))));
        }
    }

    private static AccountPart.Beginning decode(AccountBeginning it) {
        var terms =
                new AccountPart.Terms(
                        it.getMayBeOutdated(),
                        it.getKeepsRights(),
                        NumberCodec.modSeq(it.getReplacesDeleted()),
                        it.getByOperator(),
                        it.getRepeatsRevocations(),
                        it.getTakesCredentials(),
                        it.getRevivesErased());
        return new AccountPart.Beginning(
                IdCodec.accountId(it.getAccountId()),
                NameCodec.loginNames(it.getNamesList()),
                it.getIsUnderHold(),
                it.getMark(),
                terms);
    }

    private static AccountPart.Row decode(MovedRow row) {
        try {
            return new AccountPart.Row(
                    new Registry.Row(
                            row.getSection(), row.getName(), OctetsCodec.decode(row.getValue())),
                    row.getContent());
        } catch (IllegalArgumentException wrong) {
            throw new MailException(MailError.INVALID, String.valueOf(wrong.getMessage()));
        }
    }

    private static AccountPart.End decode(AccountEnd end, Optional<Octets> holds) {
        return new AccountPart.End(
                record(end),
                new ModSeq(end.getHead()),
                present(end.getHeadHash()).map(IdCodec::uuid).map(EntryHash::new),
                present(end.getCheckpointRoot())
                        .map(IdCodec::uuid)
                        .map(ObjectId::new)
                        .map(root -> new Checkpoint(new ModSeq(end.getCheckpoint()), root)),
                holds);
    }

    /** Decodes what {@link #encode(AccountRecord)} has encoded. */
    public static AccountRecord record(AccountEnd end) {
        Optional<Instant> lastLogin =
                end.hasLastLogin()
                        ? Optional.of(Instant.ofEpochMilli(end.getLastLogin()))
                        : Optional.empty();
        return new AccountRecord(
                new DirectoryEntry(
                        NameCodec.loginName(end.getLogin()),
                        IdCodec.accountId(end.getAccountId()),
                        new PasswordHash(end.getPasswordHash()),
                        NameCodec.loginNames(end.getAliasesList()),
                        end.getDisabled()),
                Optional.empty(),
                end.getCredentialsList().stream()
                        .map(it ->
                                new StoredCredential(it.getId(), OctetsCodec.decode(it.getValue())))
                        .toList(),
                present(end.getLogins())
                        .map(OctetsCodec::decode)
                        .map(it -> new StoredLogins(AccountRecord.NO_VERSION, lastLogin, it)),
                end.hasRetention() ? Optional.of(decode(end.getRetention())) : Optional.empty(),
                new ExpirySetting(
                        period(end.hasTrashDays(), end.getTrashDays()),
                        period(end.hasJunkDays(), end.getJunkDays())),
                List.of());
    }

    private static Optional<ExpiryPeriod> period(boolean isSet, int days) {
        try {
            return isSet ? Optional.of(new ExpiryPeriod(days)) : Optional.empty();
        } catch (IllegalArgumentException wrong) {
            throw new MailException(MailError.INVALID, String.valueOf(wrong.getMessage()));
        }
    }

    private static MovedRetention encode(RetentionSetting setting) {
        var message =
                MovedRetention.newBuilder()
                        .setChanged(setting.changed().toEpochMilli())
                        .setFrom(setting.from().toEpochMilli());
        setting.period().ifPresent(it -> message.setPeriod(it.toMillis()));
        return message.build();
    }

    private static RetentionSetting decode(MovedRetention setting) {
        return new RetentionSetting(
                setting.hasPeriod()
                        ? Optional.of(Duration.ofMillis(setting.getPeriod()))
                        : Optional.empty(),
                Instant.ofEpochMilli(setting.getChanged()),
                Instant.ofEpochMilli(setting.getFrom()));
    }

    private static Optional<ByteString> present(ByteString octets) {
        return Optional.of(octets).filter(it -> !it.isEmpty());
    }
}
