package io.culver.standalone.erasure;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.NodeCatalogue;
import io.culver.node.frame.record.AccountRecord;
import io.culver.node.frame.record.AccountRecords;
import io.culver.standalone.server.CulverServer;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a server stores, for comparisons. It scans the registry, so it also finds the rows that a
 * wrong declaration hides.
 */
public record ScannedRows(MailboxService core) {
    public static ScannedRows of(CulverServer server) {
        return new ScannedRows(server.node().orElseThrow().core());
    }

    /** The value of each row with such a fate. Fails for a row without a declaration. */
    public Map<String, String> with(Predicate<Fate> wanted) {
        return values(scan().filter(it -> wanted.test(declaration(it).fate())));
    }

    /** The same for the rows that have an account's id in their key. */
    public Map<String, String> with(AccountId account, Predicate<Fate> wanted) {
        return values(rowsOf(account).filter(it -> wanted.test(declaration(it).fate())));
    }

    /** The kinds of sections in which an account has rows. */
    public Set<Section> usedBy(AccountId account) {
        return rowsOf(account).map(ScannedRows::declaration).collect(Collectors.toSet());
    }

    public AccountRecord record(String name) {
        AccountStore accounts = core.accounts().store();
        return new AccountRecords(core.mail().store(), accounts)
                .read(accounts.directory().find(new LoginName(name)).orElseThrow());
    }

    private Stream<Registry.Row> rowsOf(AccountId account) {
        return scan().filter(it -> key(it).contains(account.toString()));
    }

    private Stream<Registry.Row> scan() {
        List<Registry.Row> all = new ArrayList<>();
        DirectorySlice.ALL.forEach(
                it -> core.accounts().store().registry().forEach(it, it, all::add));
        return all.stream();
    }

    private static Section declaration(Registry.Row row) {
        return NodeCatalogue.ALL.require(row.section());
    }

    private static String key(Registry.Row row) {
        return row.section() + " " + row.name();
    }

    private static Map<String, String> values(Stream<Registry.Row> rows) {
        Map<String, String> values = new TreeMap<>();
        rows.forEach(it ->
                values.put(key(it), new String(it.value().toArray(), StandardCharsets.ISO_8859_1)));
        return values;
    }
}
