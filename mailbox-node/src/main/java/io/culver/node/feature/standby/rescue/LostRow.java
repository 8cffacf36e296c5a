package io.culver.node.feature.standby.rescue;

import io.culver.accounts.codec.LedgerCodec;
import io.culver.accounts.hosting.GroupAddresses;
import io.culver.accounts.hosting.SuspendedDomains;
import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.store.IndexManifest;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.sieve.GlobalScripts;
import io.culver.node.admin.domain.Brands;
import io.culver.node.admin.listing.People;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.store.LaterChanges;
import io.culver.node.feature.standby.store.SettingRow;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.feature.webhook.codec.ReceiverCodec;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.access.Administrator;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.record.AccountRecord;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The changes of the lost time to one {@link SettingRow}, or to the scripts for all users.
 *
 * @param changedHere its notes. Only a new administrator or receiver of that name prevails over a
 *     removal: one who was removed may have renewed their own token since
 */
record LostRow(
        Rescue rescue,
        RecordKey key,
        Optional<Octets> own,
        Optional<Octets> there,
        Set<String> changedHere) {
    /** The rescue has removed one whose name the former primary had given again. */
    private static final String SUCCEEDED = "succeeded";

    static List<LostChange> of(Rescue rescue, Survey.Found found) {
        RecordKey key = found.key();
        Optional<Octets> own = rescue.node().records().row(key);
        if (own.equals(found.row())) {
            return List.of();
        }
        LostKind kind = found.row().isPresent() ? LostKind.CHANGED_ROW : LostKind.REMOVED_ROW;
        // A removal at any site stays.
        Set<String> changed =
                own.isEmpty() ? rescue.changedHere(key.id()) : rescue.prevailingHere(key.id());
        var row = new LostRow(rescue, key, own, found.row(), changed);
        return row.all().stream().map(it -> it.about(kind)).toList();
    }

    private List<LostChange> all() {
        if (changedHere.contains(LaterChanges.ADDED)) {
            return List.of();
        }
        if (key.equals(RecordKey.SCRIPTS)) {
            return unlessChanged(this::scripts);
        }
        return switch (SettingRow.of(key).orElseThrow()) {
            case ADMINISTRATOR -> administrator();
            case RECEIVER -> receiver();
            case DOMAIN -> unlessChanged(this::domain);
            case BRAND -> unlessChanged(this::brand);
            case SUSPENSION -> unlessChanged(this::suspension);
            case GROUP_ADDRESS -> unlessChanged(this::groupAddress);
            case PERSON -> person();
            case SENDERS -> access().map(LostAccess::senders).orElse(List.of());
            case DEMANDS -> access().map(LostAccess::demands).orElse(List.of());
        };
    }

    private Optional<LostAccess> access() {
        return rescue.here()
                .entry(SiteRecords.id(key.name()))
                .map(it -> new LostAccess(rescue, it, own, there));
    }

    private List<LostChange> unlessChanged(Supplier<List<LostChange>> changes) {
        return changedHere.isEmpty() || changedHere.contains(SUCCEEDED) ? changes.get() : List.of();
    }

    private Registry.Row row(Octets value) {
        return new Registry.Row(key.section(), key.name(), value);
    }

    private <T extends Record> Optional<T> read(Optional<Octets> value, Class<T> type) {
        try {
            return value.map(it -> RecordJson.readResult(type, it.utf8()));
        } catch (MailException _) {
            throw new MailException(MailError.CORRUPTION, "It is damaged at one of the sites");
        }
    }

    private List<LostChange> removal(LostChange command, boolean hasSuccessor, Runnable remove) {
        Runnable noted =
                () -> {
                    if (hasSuccessor) {
                        rescue.here().later().note(key.id(), SUCCEEDED);
                    }
                    remove.run();
                };
        return List.of(command.repeatedBy(noted));
    }

    private List<LostChange> administrator() {
        Optional<Administrator> wanted = read(there, Administrator.class);
        if (own.isEmpty()) {
            return unlessChanged(() -> List.of(added(wanted.orElseThrow())));
        }
        Registry registry = rescue.here().guardedAccounts().registry();
        Registry.Row stored = row(own.get());
        if (wanted.isEmpty()
                || !wanted.map(Administrator::id)
                        .equals(read(own, Administrator.class).map(Administrator::id))) {
            // Links and indexes have no effect without the row.
            return removal(
                    LostChange.command("administrator remove", key.name()),
                    wanted.isPresent(),
                    () -> MarkedLog.requireUnchanged(registry.delete(stored)));
        }
        LostChange renewal =
                LostChange.comment(key, "the token, the domains or the maker were changed")
                        .repeatedBy(() ->
                                MarkedLog.requireUnchanged(
                                        registry.replace(stored, there.orElseThrow())));
        return unlessChanged(() -> List.of(renewal));
    }

    private LostChange added(Administrator wanted) {
        List<String> options = new ArrayList<>();
        wanted.domains().forEach(it -> options.add("--domain=" + it));
        wanted.chosenRights().forEach(it -> options.add("--right=" + TextForms.format(it)));
        wanted.networks().forEach(it -> options.add("--network=" + it));
        wanted.expires().ifPresent(it -> options.add("--expires=" + it));
        if (wanted.support()) {
            options.add("--support");
        }
        if (wanted.readOnly()) {
            options.add("--read-only");
        }
        if (wanted.readOnly()
                && !wanted.withoutContent()
                && !wanted.support()
                && wanted.chosenRights().isEmpty()) {
            options.add("--content");
        }
        LostChange command = LostChange.withOptions("administrator add", options, wanted.name());
        Optional<String> holder =
                rescue.node()
                        .core()
                        .accounts()
                        .directory()
                        .find(wanted.name())
                        .map(it -> it.account().toString());
        if (!holder.equals(wanted.account())) {
            return command.doubted("the name is not that of the same account here");
        }
        return wanted.maker()
                .map(it -> command.doubted("the rights came from " + it.name()))
                .orElse(command);
    }

    private List<LostChange> receiver() {
        Function<Octets, EventReceiver> open =
                it -> ReceiverCodec.receiver(rescue.node().core().secrets().open(row(it)));
        Optional<EventReceiver> wanted = there.map(open).filter(it -> !it.isRemoved());
        EventReceiver.Name name = EventReceiver.Name.parse(key.name());
        List<String> domain = name.domain().map(it -> "--domain=" + it).stream().toList();
        if (own.isEmpty()) {
            return unlessChanged(() -> wanted.map(it -> added(it, domain)).stream().toList());
        }
        if (wanted.isEmpty() || wanted.get().number() != open.apply(own.get()).number()) {
            return removal(
                    LostChange.withOptions("receiver remove", domain, name.value()),
                    wanted.isPresent(),
                    () -> rescue.parts().removeReceiver().accept(name));
        }
        return wanted.get().key().equals(open.apply(own.get()).key())
                ? List.of()
                : unlessChanged(() ->
                        List.of(LostChange.withOptions("receiver renew", domain, name.value())));
    }

    private static LostChange added(EventReceiver wanted, List<String> domain) {
        List<String> options = new ArrayList<>(domain);
        wanted.address().ifPresent(it -> options.add("--address=" + it));
        wanted.kinds().stream()
                .sorted()
                .forEach(it -> options.add("--kind=" + TextForms.format(it)));
        LostChange command = LostChange.withOptions("receiver add", options, wanted.name().value());
        return wanted.owner()
                .map(it -> command.doubted("it belonged to " + it.name()))
                .orElse(command);
    }

    private static Optional<DomainSettings> settings(Optional<Octets> ledger) {
        return ledger.map(LedgerCodec::ledger).filter(Ledger::isAdded).map(Ledger::settings);
    }

    private List<LostChange> domain() {
        String name = key.section().substring(key.section().indexOf(' ') + 1);
        if (settings(own).equals(settings(there))) {
            return List.of();
        }
        if (settings(there).isEmpty()) {
            return List.of(LostChange.command("domain remove", name).last());
        }
        DomainSettings wanted = settings(there).orElseThrow();
        List<String> options = new ArrayList<>(LostChange.quotaOptions(wanted.quota(), _ -> true));
        options.add("--display-name=" + wanted.displayName());
        options.add(
                "--max-accounts=" + wanted.maxAccounts().map(String::valueOf).orElse("unlimited"));
        options.add(
                "--max-storage=" + wanted.maxStorage().map(String::valueOf).orElse("unlimited"));
        return List.of(
                LostChange.withOptions(
                        settings(own).isEmpty() ? "domain add" : "domain set", options, name));
    }

    private List<LostChange> suspension() {
        var domain = new DomainName(key.name());
        if (there.isEmpty()) {
            return List.of(LostChange.command("domain resume", domain));
        }
        SuspendedDomains suspended = rescue.parts().domains().suspended();
        return List.of(
                LostChange.command("domain suspend", domain)
                        .last()
                        .repeatedBy(() -> suspended.suspend(domain)));
    }

    /** An address that went to another group is not removed by itself, as its mail would bounce. */
    private List<LostChange> groupAddress() {
        var address = new LoginName(key.name());
        GroupAddresses addresses = rescue.parts().domains().addresses();
        List<LostChange> changes = new ArrayList<>();
        if (own.isPresent()) {
            GroupName group = GroupAddresses.groupIn(own.get());
            LostChange removal = LostChange.command("group address remove", group, address);
            changes.add(
                    there.isPresent()
                            ? removal
                            : removal.repeatedBy(() -> addresses.remove(group, address)));
        }
        there.map(GroupAddresses::groupIn)
                .map(group -> LostChange.command("group address add", group, address).last())
                .ifPresent(changes::add);
        return changes;
    }

    /** Last, as its domain may have to be added. */
    private List<LostChange> brand() {
        String domain = key.section().substring(key.section().indexOf('@') + 1);
        if (key.name().equals("logo")) {
            Optional<byte[]> logo =
                    read(there, Brands.Logo.class)
                            .map(it -> Base64.getDecoder().decode(it.base64()));
            LostChange setting = LostChange.withOptions("domain brand", List.of(domain, "--logo"));
            return List.of(
                    logo.map(setting::readingOctets)
                            .orElse(LostChange.command("domain brand --no-logo", domain))
                            .last());
        }
        Optional<Brands.Brand> wanted = read(there, Brands.Brand.class);
        List<String> options =
                List.of(
                        "--name=" + wanted.flatMap(Brands.Brand::name).orElse(""),
                        "--colour=" + wanted.flatMap(Brands.Brand::colour).orElse(""));
        return List.of(LostChange.withOptions("domain brand", options, domain).last());
    }

    private List<LostChange> person() {
        AccountId account = SiteRecords.id(key.name());
        String name = read(there, People.Person.class).map(People.Person::name).orElse("");
        Set<String> notes = rescue.changedHere(account);
        if (notes.contains(LaterChanges.PERSON)
                || (there.isEmpty() && notes.contains(LaterChanges.ADDED))) {
            return List.of();
        }
        return rescue
                .here()
                .entry(account)
                .map(it -> LostChange.command("account person", it.login(), name))
                .stream()
                .toList();
    }

    private List<LostChange> scripts() {
        GlobalScripts here = scriptsIn(own);
        GlobalScripts wanted = scriptsIn(there);
        return Stream.concat(
                        script("before", here.before(), wanted.before()),
                        script("after", here.after(), wanted.after()))
                .toList();
    }

    private static GlobalScripts scriptsIn(Optional<Octets> row) {
        return StoredGlobalScripts.decode(
                row.map(it -> new IndexManifest(AccountRecord.NO_VERSION, it)));
    }

    private static Stream<LostChange> script(String place, String here, String wanted) {
        if (here.equals(wanted)) {
            return Stream.empty();
        }
        return Stream.of(
                wanted.isEmpty()
                        ? LostChange.command("sieve delete-global", place)
                        : LostChange.command("sieve put-global", place).reading(wanted));
    }
}
