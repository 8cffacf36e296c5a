package io.culver.simulation.mail;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A naive implementation of an account, to compare the real one with. */
public final class ModelAccount {
    private final TreeMap<String, Box> boxes = new TreeMap<>();
    private final TreeSet<String> subscriptions = new TreeSet<>();
    private final List<Departure> departures = new ArrayList<>();
    private final ModelQuota quota;
    private long nextBox = 1;

    /**
     * @param quota the quota of the account
     */
    ModelAccount(ModelQuota quota) {
        this.quota = quota;
    }

    /**
     * @param email its email id, which its copies share; 0 until {@link #identify}
     */
    record Message(String canary, long email, int size, Set<String> flags, long born, long modSeq) {
        Message with(Set<String> other, long seq) {
            return new Message(canary, email, size, other, born, seq);
        }

        Message withEmail(long id) {
            return new Message(canary, id, size, flags, born, modSeq);
        }
    }

    /** The deletion of a message, of which other copies may exist. */
    private record Departure(long seq, Message message) {}

    /** The arrival of a message, or a change of its flags. */
    private record Touch(long uid, long seq, Optional<Intent.Store> change) {}

    static final class Box {
        final long id;
        final TreeMap<Long, Message> messages = new TreeMap<>();
        private final List<Touch> touches = new ArrayList<>();

        /** The change that removed each message, by UID. */
        final TreeMap<Long, Long> gone = new TreeMap<>();

        long uidNext = 1;
        long highest;
        String comment = "";

        Box(long id, long seq) {
            this.id = id;
            this.highest = seq;
        }

        private Box copy() {
            Box copy = new Box(id, highest);
            copy.messages.putAll(messages);
            copy.touches.addAll(touches);
            copy.gone.putAll(gone);
            copy.uidNext = uidNext;
            copy.comment = comment;
            return copy;
        }

        private void add(Message message, long seq) {
            touches.add(new Touch(uidNext, seq, Optional.empty()));
            messages.put(uidNext++, message);
            highest = seq;
        }

        private void remove(List<Long> uids, long seq) {
            for (long uid : uids) {
                messages.remove(uid);
                gone.put(uid, seq);
                highest = seq;
            }
        }

        private List<Long> chosen(List<Long> uids) {
            return messages.keySet().stream().filter(uids::contains).toList();
        }

        List<Long> flagged(String flag, List<Long> among) {
            return messages.entrySet().stream()
                    .filter(it -> it.getValue().flags().contains(flag))
                    .map(Map.Entry::getKey)
                    .filter(among::contains)
                    .toList();
        }

        long count(String flag) {
            return messages.values().stream().filter(it -> it.flags().contains(flag)).count();
        }

        long octets(List<Long> uids) {
            return uids.stream()
                    .mapToLong(it -> Objects.requireNonNull(messages.get(it)).size())
                    .sum();
        }

        long octets() {
            return messages.values().stream().mapToLong(Message::size).sum();
        }
    }

    ModelAccount copy() {
        ModelAccount copy = new ModelAccount(quota);
        boxes.forEach((name, box) -> copy.boxes.put(name, box.copy()));
        copy.subscriptions.addAll(subscriptions);
        copy.departures.addAll(departures);
        copy.nextBox = nextBox;
        return copy;
    }

    Map<String, Box> boxes() {
        return boxes;
    }

    Set<String> subscriptions() {
        return subscriptions;
    }

    Optional<Box> box(long id) {
        return boxes.values().stream().filter(it -> it.id == id).findFirst();
    }

    /** The flags and mod-sequences of all messages, by mailbox and UID. */
    Map<String, Map<Long, String>> listing() {
        Map<String, Map<Long, String>> all = new TreeMap<>();
        boxes.forEach((name, box) -> {
            Map<Long, String> rows = new TreeMap<>();
            box.messages.forEach((uid, it) -> rows.put(uid, row(it.flags(), it.modSeq())));
            all.put(name, rows);
        });
        return all;
    }

    /** The text of a message in {@link #listing}. */
    public static String row(Set<String> flags, long modSeq) {
        return new TreeSet<>(flags) + " " + modSeq;
    }

    /** Returns the result of an intent without applying it. */
    ModelResult tryApply(Intent intent, List<Long> modified) {
        return copy().apply(intent, Long.MAX_VALUE, modified);
    }

    /**
     * Applies an intent; its changes get this mod-sequence.
     *
     * @param modified the messages that a conditional STORE skipped. A server may skip all messages
     *     that have changed, and must skip those in which one of the same flags has changed.
     */
    ModelResult apply(Intent intent, long seq, List<Long> modified) {
        return switch (intent) {
            case Intent.Append it -> append(it, seq);
            case Intent.Store it -> store(it, seq, modified);
            case Intent.Expunge it -> expunge(it, seq);
            case Intent.Copy it -> copy(it, seq);
            case Intent.Create it -> create(it.name(), seq);
            case Intent.Delete it -> delete(it.name(), seq);
            case Intent.Rename it -> rename(it, seq);
            case Intent.Annotate it -> annotate(it, seq);
            case Intent.Subscribe it ->
                    ModelResult.of(
                            it.isSubscribed()
                                    ? subscriptions.add(it.name())
                                    : subscriptions.remove(it.name()));
        };
    }

    private ModelResult annotate(Intent.Annotate intent, long seq) {
        Box box = boxes.get(intent.name());
        if (box == null) {
            return ModelResult.refused();
        }
        boolean isChange = !box.comment.equals(intent.comment());
        box.comment = intent.comment();
        box.highest = isChange ? seq : box.highest;
        return ModelResult.of(isChange);
    }

    private ModelResult append(Intent.Append intent, long seq) {
        Box box = boxes.get(intent.mailbox());
        if (box == null || !hasRoom(intent.messages().size(), octets(intent.messages()))) {
            return ModelResult.refused();
        }
        long first = box.uidNext;
        for (Intent.Mail it : intent.messages()) {
            box.add(new Message(it.canary(), 0, it.text().length(), it.flags(), seq, seq), seq);
        }
        List<Long> uids = LongStream.range(first, box.uidNext).boxed().toList();
        return new ModelResult(ModelResult.Kind.CHANGED, box.id, uids, List.of(), List.of());
    }

    /** Gives the messages that were just appended to a mailbox the ids that the server chose. */
    void identify(String mailbox, List<Long> emails) {
        Box box = Objects.requireNonNull(boxes.get(mailbox));
        long uid = box.uidNext - emails.size();
        for (long email : emails) {
            box.messages.computeIfPresent(uid++, (_, it) -> it.withEmail(email));
        }
    }

    /** The email ids in all mailboxes but a folder and its subfolders. */
    Set<Long> emailsOutside(String folder) {
        return boxes.entrySet().stream()
                .filter(it -> !(it.getKey() + "/").startsWith(folder + "/"))
                .flatMap(it -> it.getValue().messages.values().stream())
                .map(Message::email)
                .collect(Collectors.toSet());
    }

    private static long octets(List<Intent.Mail> messages) {
        return messages.stream().mapToLong(it -> it.text().length()).sum();
    }

    private boolean hasRoom(int messages, long octets) {
        long held = boxes.values().stream().mapToLong(it -> it.messages.size()).sum();
        long heldOctets = boxes.values().stream().mapToLong(Box::octets).sum();
        return quota.allows(held, messages, heldOctets, octets);
    }

    /** Whether the quota allows to create this mailbox with its missing parents. */
    private boolean hasRoomFor(String name) {
        long missing = boxes.containsKey(name) ? 0 : 1;
        for (int end = name.lastIndexOf('/'); end > 0; end = name.lastIndexOf('/', end - 1)) {
            missing += boxes.containsKey(name.substring(0, end)) ? 0 : 1;
        }
        return missing == 0 || boxes.size() + missing <= quota.mailboxes();
    }

    private ModelResult store(Intent.Store intent, long seq, List<Long> modified) {
        Optional<Box> found = box(intent.mailbox());
        if (found.isEmpty()) {
            return ModelResult.refused();
        }
        Box box = found.get();
        boolean isChange = false;
        for (long uid : box.chosen(intent.uids())) {
            Message old = Objects.requireNonNull(box.messages.get(uid));
            Set<String> flags = changed(old.flags(), intent);
            boolean isSkipped = modified.contains(uid);
            if (isSkipped ? !maySkip(old, intent) : isModified(box, uid, intent)) {
                return ModelResult.refused();
            }
            if (!isSkipped && !flags.equals(old.flags())) {
                box.touches.add(new Touch(uid, seq, Optional.of(intent)));
                box.messages.put(uid, old.with(flags, seq));
                box.highest = seq;
                isChange = true;
            }
        }
        ModelResult.Kind kind = isChange ? ModelResult.Kind.CHANGED : ModelResult.Kind.SAME;
        return new ModelResult(kind, box.id, List.of(), List.of(), modified);
    }

    static Set<String> changed(Set<String> flags, Intent.Store intent) {
        Set<String> changed = new TreeSet<>(flags);
        switch (intent.how()) {
            case ADD -> changed.addAll(intent.flags());
            case REMOVE -> changed.removeAll(intent.flags());
            case REPLACE -> {
                changed.clear();
                changed.addAll(intent.flags());
            }
        }
        return changed;
    }

    private static boolean maySkip(Message message, Intent.Store intent) {
        return intent.unchangedSince().isPresent()
                && message.modSeq() > intent.unchangedSince().getAsLong();
    }

    /**
     * Whether a conditional STORE must skip a message, because one of the same flags has changed.
     * RFC 7162 §3.1.3
     */
    private static boolean isModified(Box box, long uid, Intent.Store intent) {
        OptionalLong condition = intent.unchangedSince();
        long modSeq = Objects.requireNonNull(box.messages.get(uid)).modSeq();
        if (condition.isEmpty() || modSeq <= condition.getAsLong()) {
            return false;
        }
        return intent.how() == Intent.How.REPLACE
                || box.touches.stream()
                        .filter(it -> it.uid() == uid && it.seq() > condition.getAsLong())
                        .anyMatch(it ->
                                it.change().stream().allMatch(past -> conflict(past, intent)));
    }

    private static boolean conflict(Intent.Store past, Intent.Store intent) {
        return past.how() == Intent.How.REPLACE
                || past.flags().stream().anyMatch(intent.flags()::contains);
    }

    private ModelResult expunge(Intent.Expunge intent, long seq) {
        Optional<Box> found = box(intent.mailbox());
        if (found.isEmpty()) {
            return ModelResult.refused();
        }
        Box box = found.get();
        List<Long> gone =
                box.chosen(intent.uids()).stream()
                        .filter(uid ->
                                Objects.requireNonNull(box.messages.get(uid))
                                        .flags()
                                        .contains("\\Deleted"))
                        .toList();
        gone.forEach(uid ->
                departures.add(new Departure(seq, Objects.requireNonNull(box.messages.get(uid)))));
        box.remove(gone, seq);
        return ModelResult.of(!gone.isEmpty());
    }

    /** The changes that restore one mailbox, or all, in their present state. */
    List<Intent> restored(Optional<String> mailbox, String into) {
        List<Intent> intents = new ArrayList<>();
        boxes.forEach((name, box) -> {
            if (mailbox.isEmpty() || mailbox.get().equals(name)) {
                intents.add(new Intent.Create(into + "/" + name));
                append(into + "/" + name, box.messages.values(), Set.of()).ifPresent(intents::add);
            }
        });
        return intents;
    }

    /**
     * The changes that restore, in their last state, the messages that were deleted since a change
     * and of which no copy exists. A duplicate in a restored folder is another email, and no copy.
     */
    List<Intent> undeleted(long since, String into) {
        Set<Long> present = emailsOutside(into);
        Map<Long, Message> gone = new LinkedHashMap<>();
        departures.stream()
                .filter(it -> it.seq > since && !present.contains(it.message.email()))
                .forEach(it -> gone.put(it.message.email(), it.message));
        List<Intent> intents = new ArrayList<>();
        append(into, gone.values(), Set.of("\\Deleted"))
                .ifPresent(it -> {
                    intents.add(new Intent.Create(into));
                    intents.add(it);
                });
        return intents;
    }

    private static Optional<Intent> append(
            String mailbox, Collection<Message> messages, Set<String> without) {
        List<Intent.Mail> appended = new ArrayList<>();
        for (Message it : messages) {
            Set<String> flags = new TreeSet<>(it.flags());
            flags.removeAll(without);
            appended.add(new Intent.Mail(it.canary(), flags, OptionalLong.of(it.email())));
        }
        return appended.isEmpty()
                ? Optional.empty()
                : Optional.of(new Intent.Append(mailbox, appended));
    }

    private ModelResult copy(Intent.Copy intent, long seq) {
        Optional<Box> source = box(intent.mailbox());
        Box target = boxes.get(intent.target());
        if (source.isEmpty() || target == null) {
            return ModelResult.refused();
        }
        List<Long> uids = source.get().chosen(intent.uids());
        if (!intent.isMove() && !hasRoom(uids.size(), source.get().octets(uids))) {
            return ModelResult.refused();
        }
        List<Long> copies = copy(source.get(), uids, target, seq);
        if (intent.isMove() && !uids.isEmpty()) {
            source.get().remove(uids, seq);
        }
        ModelResult.Kind kind = uids.isEmpty() ? ModelResult.Kind.SAME : ModelResult.Kind.CHANGED;
        return new ModelResult(kind, target.id, uids, copies, List.of());
    }

    private static List<Long> copy(Box source, List<Long> uids, Box target, long seq) {
        List<Long> copies = new ArrayList<>();
        for (long uid : uids) {
            Message it = Objects.requireNonNull(source.messages.get(uid));
            copies.add(target.uidNext);
            target.add(new Message(it.canary(), it.email(), it.size(), it.flags(), seq, seq), seq);
        }
        return copies;
    }

    private ModelResult create(String name, long seq) {
        if (boxes.containsKey(name) || !hasRoomFor(name)) {
            return ModelResult.refused();
        }
        int slash = name.lastIndexOf('/');
        if (slash > 0) {
            create(name.substring(0, slash), seq);
        }
        boxes.put(name, new Box(nextBox++, seq));
        return ModelResult.of(true);
    }

    private List<String> below(String name) {
        return boxes.keySet().stream().filter(it -> it.startsWith(name + "/")).toList();
    }

    private ModelResult delete(String name, long seq) {
        Box box = boxes.get(name);
        if (name.equals("INBOX") || !below(name).isEmpty() || box == null) {
            return ModelResult.refused();
        }
        box.messages.values().forEach(it -> departures.add(new Departure(seq, it)));
        boxes.remove(name);
        return ModelResult.of(true);
    }

    private ModelResult rename(Intent.Rename intent, long seq) {
        String from = intent.from();
        String to = intent.to();
        if (!boxes.containsKey(from) || boxes.containsKey(to)) {
            return ModelResult.refused();
        }
        if (from.equals("INBOX")) {
            if (!hasRoomFor(to)) {
                return ModelResult.refused();
            }
            Box inbox = Objects.requireNonNull(boxes.get(from));
            create(to, seq);
            Objects.requireNonNull(boxes.get(to)).comment = inbox.comment;
            List<Long> all = List.copyOf(inbox.messages.keySet());
            copy(inbox, all, Objects.requireNonNull(boxes.get(to)), seq);
            inbox.remove(all, seq);
            return ModelResult.of(true);
        }
        int slash = to.lastIndexOf('/');
        boolean hasRoomForParent = slash <= 0 || hasRoomFor(to.substring(0, slash));
        if (to.startsWith(from + "/") || !hasRoomForParent) {
            return ModelResult.refused();
        }
        List<String> names = new ArrayList<>(below(from));
        names.add(from);
        if (slash > 0) {
            create(to.substring(0, slash), seq);
        }
        for (String it : names) {
            Box moved = Objects.requireNonNull(boxes.remove(it));
            boxes.put(to + it.substring(from.length()), moved);
        }
        return ModelResult.of(true);
    }
}
