package io.culver.simulation.mail;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.OpId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Compares what clients observed with a naive model, which executes their intents in the order of
 * the log. From the log, the model receives only operation ids, email ids, and the messages that a
 * conditional STORE skipped. It cannot predict the last two, but verifies that they are allowed.
 */
public final class Verifier {
    private static final Pattern CODE = Pattern.compile("\\[(\\S+)([^\\]]*)\\]");

    private final LongSupplier head;
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Long, List<Observation>> observations = new TreeMap<>();
    private final List<SeenFlags> seenFlags = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<PossibleState> possibleStates = new ArrayList<>();
    private final ModelAccount model;

    /** The flags of each message at each of its mod-sequences. */
    private final Map<String, Set<String>> flags = new HashMap<>();

    private final Map<OpId, Operation> byId = new HashMap<>();
    private final List<Restoration> restorations = new ArrayList<>();
    private final Map<OpId, Restoration> restoring = new HashMap<>();
    private final Set<Operation> done = new HashSet<>();
    private final List<Operation> unlogged = new ArrayList<>();
    private int checked;

    /** A condition on the state after one change; the check returns what is wrong. */
    private record Observation(String who, Function<ModelAccount, Optional<String>> check) {}

    private record SeenFlags(String who, long mailbox, long uid, long modSeq, Set<String> flags) {}

    /** A condition that must hold after at least one change in a range. */
    private record PossibleState(String who, long from, long to, Predicate<ModelAccount> check) {}

    /**
     * @param head returns the number of the last change in the log
     * @param quota the quota of the account
     */
    public Verifier(LongSupplier head, ModelQuota quota) {
        this.head = head;
        this.model = new ModelAccount(quota);
    }

    /** The number of the last change in the log. */
    long now() {
        return head.getAsLong();
    }

    public int operations() {
        return operations.size();
    }

    public long acknowledged() {
        return operations.stream().filter(it -> it.outcome == Operation.Outcome.OK).count();
    }

    public int checked() {
        return checked;
    }

    Operation begin(String client, Intent intent) {
        Operation operation = new Operation(client, intent, now());
        operations.add(operation);
        return operation;
    }

    /**
     * Expects an operator to restore one mailbox or all, in the state after a change.
     *
     * @param seq the number of the change
     * @param into the new parent folder, which no client uses
     */
    public Restoration restoring(long seq, Optional<String> mailbox, String into) {
        return add(new Restoration(into, now(), seq, then -> then.restored(mailbox, into)));
    }

    /**
     * Expects an operator to restore messages deleted since a change, while no client is active.
     */
    public Restoration undeleting(long since, String into) {
        return add(new Restoration(into, now(), now(), then -> then.undeleted(since, into)));
    }

    private Restoration add(Restoration restoration) {
        restorations.add(restoration);
        return restoration;
    }

    /** Records that an operator's operation has ended. */
    public void ended(Restoration restoration, boolean wasOk) {
        restoration.ended(wasOk, now());
    }

    /** Adds a condition that must hold after this change. */
    void at(long seq, String who, Function<ModelAccount, Optional<String>> check) {
        observations.computeIfAbsent(seq, _ -> new ArrayList<>()).add(new Observation(who, check));
    }

    /** Adds a condition that must have held at some moment since a change. */
    void atSomeMomentSince(long from, String who, Predicate<ModelAccount> check) {
        checked++;
        possibleStates.add(new PossibleState(who, from, now(), check));
    }

    /** Adds an earlier state of the account, as read from its history. */
    public void historicalState(long seq, Map<String, Map<Long, String>> seen) {
        at(
                seq,
                "history",
                then ->
                        then.listing().equals(seen)
                                ? Optional.empty()
                                : Optional.of(then.listing() + ", but the history has " + seen));
    }

    /** Adds the flags of a message at a mod-sequence, as a client received them. */
    void flagsSeen(String who, long mailbox, long uid, long modSeq, Set<String> seen) {
        seenFlags.add(new SeenFlags(who, mailbox, uid, modSeq, seen));
    }

    public void violated(String what) {
        violations.add(what);
    }

    /** Executes the whole log, and returns all violations. */
    public List<String> verify(List<LogEntry> log) {
        operations.forEach(it -> it.ids.forEach(id -> byId.put(id, it)));
        restorations.forEach(it -> it.ids.forEach(id -> restoring.put(id, it)));
        List<Entry> entries =
                log.stream().map(it -> EntryCodec.decode(it.entry()).entry()).toList();
        Set<Operation> logged = new HashSet<>();
        entries.forEach(it -> Optional.ofNullable(byId.get(it.op())).ifPresent(logged::add));
        operations.stream()
                .filter(it -> it.outcome != Operation.Outcome.UNKNOWN && !logged.contains(it))
                .forEach(unlogged::add);
        check(0);
        for (int i = 0; i < entries.size(); i++) {
            execute(entries.get(i), i + 1);
            check(i + 1);
        }
        possibleStates.forEach(it -> violated("%s: true at no moment".formatted(it.who)));
        restorations.stream()
                .flatMap(it -> it.missing().stream())
                .forEach(it -> violated("not restored: %s".formatted(it)));
        for (Operation it : unlogged) {
            violated("no state allows this response: %s".formatted(it));
        }
        for (SeenFlags it : seenFlags) {
            checked++;
            Set<String> right = flags.get(key(it.mailbox, it.uid, it.modSeq));
            if (!it.flags.equals(right)) {
                violated("%s, but the flags should be %s".formatted(it, right));
            }
        }
        return violations;
    }

    private static String key(long mailbox, long uid, long modSeq) {
        return mailbox + " " + uid + " " + modSeq;
    }

    private void execute(Entry entry, long seq) {
        if (entry.change() instanceof Change.EmailIdsReserved) {
            return;
        }
        Operation operation = byId.get(entry.op());
        Restoration restoration = restoring.get(entry.op());
        if (restoration != null) {
            checked++;
            operation = restoration.next().orElse(null);
        }
        if (operation == null) {
            violated("change %s was not requested: %s".formatted(seq, entry.change()));
            return;
        }
        if (!done.add(operation)) {
            violated("change %s repeats an operation: %s".formatted(seq, operation));
        }
        ModelResult expected = model.apply(operation.intent, seq, skipped(entry.change()));
        recordFlags(seq);
        if (expected.kind() != ModelResult.Kind.CHANGED) {
            violated(
                    "change %s should not exist, expected %s: %s"
                            .formatted(seq, expected.kind(), operation));
        } else if (operation.intent instanceof Intent.Append append) {
            identify(append, entry, seq);
        }
        if (seq <= operation.invokedAt || seq > operation.endedAt) {
            violated("change %s outside the time of its request: %s".formatted(seq, operation));
        }
        if (operation.outcome == Operation.Outcome.NO) {
            violated("change %s although the response was NO: %s".formatted(seq, operation));
        } else if (operation.outcome == Operation.Outcome.OK) {
            compare(operation, expected);
        }
    }

    /** Gives the model the email ids of appended messages, and checks those of restored ones. */
    private void identify(Intent.Append append, Entry entry, long seq) {
        List<Long> emails =
                entry.change() instanceof Change.MessagesAppended appended
                        ? appended.messages().stream().map(it -> it.email().value()).toList()
                        : List.of();
        if (emails.size() != append.messages().size()) {
            violated("change %s does not append these messages: %s".formatted(seq, append));
            return;
        }
        model.identify(append.mailbox(), emails);
        Restoration restoration = restoring.get(entry.op());
        for (int i = 0; restoration != null && i < emails.size(); i++) {
            checked++;
            Intent.Mail mail = append.messages().get(i);
            if (!restoration.mayRestoreAs(mail.original().orElseThrow(), emails.get(i))) {
                violated("change %s restores as email %s: %s".formatted(seq, emails.get(i), mail));
            }
        }
    }

    private static List<Long> skipped(Change change) {
        List<Long> skipped = new ArrayList<>();
        if (change instanceof Change.FlagsChanged flags) {
            flags.refused()
                    .ranges()
                    .forEach(range ->
                            LongStream.rangeClosed(range.first().value(), range.last().value())
                                    .forEach(skipped::add));
        }
        return skipped;
    }

    private void recordFlags(long seq) {
        for (ModelAccount.Box box : model.boxes().values()) {
            box.messages.forEach((uid, message) -> {
                if (message.modSeq() == seq) {
                    flags.put(key(box.id, uid, seq), message.flags());
                }
            });
        }
    }

    private void check(long seq) {
        unlogged.removeIf(it -> isPossible(it, seq));
        restorations.stream().filter(it -> it.planned == seq).forEach(it -> it.plan(model));
        restorations.forEach(it -> it.observe(seq, model));
        possibleStates.removeIf(it -> it.from <= seq && seq <= it.to && it.check.test(model));
        for (Observation it : observations.getOrDefault(seq, List.of())) {
            checked++;
            it.check
                    .apply(model)
                    .ifPresent(wrong -> violated("%s at %s: %s".formatted(it.who, seq, wrong)));
        }
    }

    /** Whether the response is right in this state, given that the operation changed nothing. */
    private boolean isPossible(Operation it, long seq) {
        if (seq < it.invokedAt || seq > it.endedAt) {
            return false;
        }
        if (it.outcome == Operation.Outcome.NO) {
            return it.answer.contains("[UNAVAILABLE]")
                    || model.tryApply(it.intent, List.of()).kind() == ModelResult.Kind.REFUSED;
        }
        return model.tryApply(it.intent, modified(it)).kind() == ModelResult.Kind.SAME;
    }

    private void compare(Operation operation, ModelResult expected) {
        switch (operation.intent) {
            case Intent.Append _ -> {
                List<String> code = code(operation, "APPENDUID");
                boolean isRight =
                        code.size() == 2 && ClientState.uids(code.get(1)).equals(expected.uids());
                if (!isRight) {
                    violated("wrong UIDs, expected %s: %s".formatted(expected.uids(), operation));
                }
            }
            case Intent.Store _ -> {
                if (!modified(operation).equals(expected.modified())) {
                    violated("MODIFIED should be %s: %s".formatted(expected.modified(), operation));
                }
            }
            case Intent.Copy _ -> {
                List<String> code = code(operation, "COPYUID");
                boolean isRight =
                        code.size() == 3
                                && ClientState.uids(code.get(1)).equals(expected.uids())
                                && ClientState.uids(code.get(2)).equals(expected.copies());
                if (!isRight) {
                    violated("wrong UIDs, expected %s: %s".formatted(expected, operation));
                }
            }
            case Intent.Expunge _,
                    Intent.Create _,
                    Intent.Delete _,
                    Intent.Rename _,
                    Intent.Annotate _,
                    Intent.Subscribe _ -> {}
        }
    }

    private static List<Long> modified(Operation operation) {
        List<String> code = code(operation, "MODIFIED");
        return code.isEmpty() ? List.of() : ClientState.uids(code.getFirst());
    }

    private static List<String> code(Operation operation, String name) {
        Matcher matcher = CODE.matcher(operation.answer);
        while (matcher.find()) {
            if (matcher.group(1).equals(name)) {
                return List.of(matcher.group(2).strip().split(" "));
            }
        }
        return List.of();
    }
}
