package io.culver.imap.protocol;

import io.culver.imap.store.Account;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.WordMap;
import io.culver.model.MailboxId;
import io.culver.model.MailboxSnapshot;
import io.culver.model.NameForm;
import io.culver.model.SearchCriteria;
import io.culver.model.SortKey;
import io.culver.model.ThreadAlgorithm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The productions that extensions add to. Most methods that add an element correspond to one {@code
 * =/} of an RFC. Immutable after start-up. RFC 9051 §9
 */
public final class Grammar {

    private final List<Capability> capabilities = new ArrayList<>();
    private final WordMap<Entry<?>> commands = new WordMap<>();
    private final Registry<FetchItem> fetchItems = new Registry<>();
    private final Registry<StatusItem> statusItems = new Registry<>();
    private final Registry<FetchModifier> fetchModifiers = new Registry<>();
    private final Registry<StoreModifier> storeModifiers = new Registry<>();
    private final Registry<SelectParameter> selectParameters = new Registry<>();
    private final Registry<SearchKey> searchKeys = new Registry<>();
    private final WordMap<SortKey> sortKeys = new WordMap<>();
    private final WordMap<ThreadAlgorithm> threadAlgorithms = new WordMap<>();
    private final Registry<CreateParameter> createParameters = new Registry<>();
    private final Registry<ListReturnOption> listReturnOptions = new Registry<>();
    private final List<Function<MailboxId, ResponseCode>> createdCodes = new ArrayList<>();
    private final List<Function<MailboxSnapshot, Status>> selectNotices = new ArrayList<>();
    private LongCalls longCalls = LongCalls.SILENT;
    private MessageLimit messageLimit = MessageLimit.NONE;
    private Function<SearchCriteria.OfText, SearchCriteria> textComparison = it -> it;
    private Optional<UnsolicitedFetch> unsolicitedFetch = Optional.empty();
    private final Registry<Enableable> enableables = new Registry<>();
    private final Registry<AppendForm> appendForms = new Registry<>();
    private final WordMap<Mechanism> mechanisms = new WordMap<>();
    private boolean appendsMany;
    private Optional<NameForm> names = Optional.empty();
    private Dialect dialect = Dialect.IMAP;

    private record Capability(String atom, Predicate<Session> isOffered) {}

    /** A command with its signature, which is built only once. */
    public record Entry<R>(Command<R> command, Signature signature) {}

    public static Grammar of(List<Extension> extensions) {
        Grammar grammar = new Grammar();
        extensions.forEach(extension -> extension.extend(grammar));
        return grammar;
    }

    /** {@code capability =/} */
    public Grammar capability(String atom) {
        return capability(atom, session -> true);
    }

    /** {@code capability =/}, for some sessions only. */
    public Grammar capability(String atom, Predicate<Session> isOffered) {
        capabilities.add(new Capability(atom, isOffered));
        return this;
    }

    /**
     * {@code command-any}, {@code command-auth}, {@code command-nonauth} or {@code command-select
     * =/}
     */
    public Grammar command(Command<?> command) {
        Signature signature = command.signature();
        commands.add(signature.name(), new Entry<>(command, signature));
        return this;
    }

    /** {@code fetch-att}, {@code msg-att-static}, {@code msg-att-dynamic =/} */
    public Grammar fetchItem(FetchItem item) {
        fetchItems.add(item);
        return this;
    }

    /** {@code fetch-modifier =/} RFC 4466 §2.4 */
    public Grammar fetchModifier(FetchModifier modifier) {
        fetchModifiers.add(modifier);
        return this;
    }

    /** {@code store-modifier =/} RFC 4466 §2.5 */
    public Grammar storeModifier(StoreModifier modifier) {
        storeModifiers.add(modifier);
        return this;
    }

    /** {@code select-param =/} RFC 4466 §2.1 */
    public Grammar selectParameter(SelectParameter parameter) {
        selectParameters.add(parameter);
        return this;
    }

    /** {@code status-att}, {@code status-att-val =/} */
    public Grammar statusItem(StatusItem item) {
        statusItems.add(item);
        return this;
    }

    /** {@code return-option =/} RFC 5258 §6 */
    public Grammar listReturnOption(ListReturnOption option) {
        listReturnOptions.add(option);
        return this;
    }

    /** {@code search-key =/} */
    public Grammar searchKey(SearchKey key) {
        searchKeys.add(key);
        return this;
    }

    /** {@code sort-key =/} RFC 5256 §5 */
    public Grammar sortKey(SortKey key) {
        sortKeys.add(key.name(), key);
        return this;
    }

    /** {@code thread-alg =/}, with its capability. RFC 5256 §5 */
    public Grammar threadAlgorithm(ThreadAlgorithm algorithm) {
        threadAlgorithms.add(algorithm.name(), algorithm);
        return capability("THREAD=" + algorithm);
    }

    /** {@code append-data =/} RFC 4466 §6 */
    public Grammar appendForm(AppendForm form) {
        appendForms.add(form);
        return this;
    }

    /** {@code append = "APPEND" SP mailbox 1*append-message} RFC 3502 §6.3.11 */
    public Grammar appendMany() {
        appendsMany = true;
        return this;
    }

    /** {@code create-param =/} RFC 4466 §2.2 */
    public Grammar createParameter(CreateParameter parameter) {
        createParameters.add(parameter);
        return this;
    }

    /** Sets the response code of CREATE. There can be only one. */
    public Grammar createdCode(Function<MailboxId, ResponseCode> code) {
        if (!createdCodes.isEmpty()) {
            throw new IllegalStateException("CREATE already has a response code");
        }
        createdCodes.add(code);
        return this;
    }

    /** Adds an untagged OK to the responses of SELECT and EXAMINE. RFC 9051 §6.3.2 */
    public Grammar selectNotice(Function<MailboxSnapshot, Status> notice) {
        selectNotices.add(notice);
        return this;
    }

    /** Sets how commands and responses are written. */
    public Grammar dialect(Dialect other) {
        dialect = other;
        return this;
    }

    /** Sets the form of mailbox names. Only then does a login ask for the account's own form. */
    public Grammar names(NameForm setting) {
        names = Optional.of(setting);
        return this;
    }

    /** Sets the number of messages that commands may process. */
    public Grammar messageLimit(MessageLimit other) {
        messageLimit = other;
        return this;
    }

    /** Sets how search keys compare texts. RFC 5255 §4.2 */
    public Grammar textComparison(Function<SearchCriteria.OfText, SearchCriteria> other) {
        textComparison = other;
        return this;
    }

    /** Sets how FETCH responses for new messages are sent. */
    public Grammar unsolicitedFetch(UnsolicitedFetch other) {
        unsolicitedFetch = Optional.of(other);
        return this;
    }

    /** Sets how sessions wait for long calls. */
    public Grammar longCalls(LongCalls other) {
        longCalls = other;
        return this;
    }

    /** Adds an argument of ENABLE. RFC 9051 §6.3.1 */
    public Grammar enable(Enableable feature) {
        enableables.add(feature);
        return this;
    }

    /** {@code auth-type =/}, with its capability. RFC 9051 §9 */
    public Grammar mechanism(Mechanism mechanism) {
        mechanisms.add(mechanism.name(), mechanism);
        return capability(
                "AUTH=" + mechanism.name(),
                session -> session.canLogIn() && mechanism.isOffered(session));
    }

    /**
     * Announces a capability no more. A name without a value, such as {@code THREAD}, stands for
     * all its values.
     *
     * @throws IllegalArgumentException if there is none, or if clients need it to connect safely
     */
    public void hide(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        if (Set.of("IMAP4REV1", "STARTTLS", "LOGINDISABLED").contains(upper)) {
            throw new IllegalArgumentException(
                    "culver.imap.hidden-capabilities has " + name + ", which clients need");
        }
        if (!capabilities.removeIf(
                it -> (it.atom().toUpperCase(Locale.ROOT) + "=").startsWith(upper + "="))) {
            throw new IllegalArgumentException(
                    "culver.imap.hidden-capabilities has " + name + ", which is not announced");
        }
    }

    /** The capabilities of a session, in the order of the extensions. */
    public List<String> capabilities(Session session) {
        return capabilities.stream()
                .filter(capability -> capability.isOffered().test(session))
                .map(Capability::atom)
                .toList();
    }

    /**
     * Parses {@code ["UID" SP] command-name}; afterwards {@code in} knows whether there was UID.
     */
    public Entry<?> command(ArgumentReader in) {
        if (in.acceptKeyword("UID")) {
            in.space().useUids();
        }
        return in.keyword(commands)
                .filter(command -> !in.isUid() || command.signature().hasUidForm())
                .orElseThrow(() -> in.error("a known command"));
    }

    public Collection<Entry<?>> commands() {
        return commands.all();
    }

    public Registry<FetchItem> fetchItems() {
        return fetchItems;
    }

    public Registry<FetchModifier> fetchModifiers() {
        return fetchModifiers;
    }

    public Registry<StoreModifier> storeModifiers() {
        return storeModifiers;
    }

    public Registry<SelectParameter> selectParameters() {
        return selectParameters;
    }

    public Registry<StatusItem> statusItems() {
        return statusItems;
    }

    public Registry<ListReturnOption> listReturnOptions() {
        return listReturnOptions;
    }

    public Registry<SearchKey> searchKeys() {
        return searchKeys;
    }

    public WordMap<SortKey> sortKeys() {
        return sortKeys;
    }

    public WordMap<ThreadAlgorithm> threadAlgorithms() {
        return threadAlgorithms;
    }

    public Registry<AppendForm> appendForms() {
        return appendForms;
    }

    /** Whether one APPEND may contain several messages. */
    public boolean appendsMany() {
        return appendsMany;
    }

    public Registry<CreateParameter> createParameters() {
        return createParameters;
    }

    /** The response code of CREATE for this mailbox. */
    public Optional<ResponseCode> createdCode(MailboxId created) {
        return createdCodes.stream().findFirst().map(code -> code.apply(created));
    }

    /** The additional responses of SELECT for this mailbox. */
    public List<Status> selectNotices(MailboxSnapshot mailbox) {
        return selectNotices.stream().map(notice -> notice.apply(mailbox)).toList();
    }

    public UnsolicitedFetch unsolicitedFetch() {
        return unsolicitedFetch.orElseThrow();
    }

    public Dialect dialect() {
        return dialect;
    }

    /** The form of mailbox names for accounts without their own. */
    public NameForm names() {
        return names.orElse(NameForm.STANDARD);
    }

    /** Whether {@link #namesOf} depends on the account. */
    public boolean hasNameForms() {
        return names.isPresent();
    }

    /** The form of mailbox names for an account. Fails if the store cannot tell. */
    public NameForm namesOf(Account account) {
        return names.map(it -> it.forAccount(account.ownNameForm())).orElse(NameForm.STANDARD);
    }

    public MessageLimit messageLimit() {
        return messageLimit;
    }

    /** The criterion for a search key that compares texts. */
    public SearchCriteria compared(SearchCriteria.OfText wanted) {
        return textComparison.apply(wanted);
    }

    public LongCalls longCalls() {
        return longCalls;
    }

    public WordMap<Mechanism> mechanisms() {
        return mechanisms;
    }

    public Registry<Enableable> enableables() {
        return enableables;
    }
}
