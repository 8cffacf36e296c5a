package io.culver.model.admission;

import io.culver.model.HeapShare;
import io.culver.model.LoginName;
import io.culver.model.admission.Guess.Outcome;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Counts wrong passwords in memory. Thread-safe. */
public final class GuessMemory implements GuessCounts, HeldLogins.Register {
    /** How long it is remembered that an address has guessed at a user. */
    private static final Duration DAY = Duration.ofDays(1);

    /** How long a device is known after a login. */
    private static final Duration KNOWN = Duration.ofDays(30);

    /** Wrong passwords for a user that each address may try in a day, whatever others do. */
    private static final int TRIES = 5;

    /**
     * Further wrong passwords for a user, from all addresses together, before the rate is limited.
     */
    private static final int GUESSES_AT_ONCE = 20;

    /** Pairs of a user and a network: each takes about 250 octets. */
    private static final int KNOWN_DEVICES = HeapShare.OF_THIS_PROCESS.entries(4, 250);

    /** Pairs of a user and an address with wrong passwords: each takes up to 1 KiB. */
    private static final int PLACES = HeapShare.OF_THIS_PROCESS.entries(3, 1024);

    /** Users and addresses with wrong passwords: each takes about 200 octets. */
    private static final int COUNTED = HeapShare.OF_THIS_PROCESS.entries(1, 200);

    private final Clock clock;
    private final Fingerprints fingerprints;
    private final RecentMap<Place, Boolean> knownDevices;
    private final RecentMap<Place, TriedPasswords> tried;
    private final RecentMap<String, Debt> users;
    private final RecentMap<String, Debt> addresses;

    /** As the front ends sent them last; used to list what is held back. */
    private GuessLimits latest = GuessLimits.STANDARD;

    /** A user at an address or in a network. */
    private record Place(String user, String where) {}

    /**
     * @param random must be cryptographically secure
     */
    public GuessMemory(Clock clock, RandomGenerator random) {
        this.clock = clock;
        this.fingerprints = new Fingerprints(random);
        this.knownDevices = new RecentMap<>(clock, KNOWN, KNOWN_DEVICES);
        this.tried = new RecentMap<>(clock, DAY, PLACES);
        this.users = new RecentMap<>(clock, DAY, COUNTED);
        this.addresses = new RecentMap<>(clock, DAY, COUNTED);
    }

    @Override
    public synchronized Verdict begin(Guess guess, GuessLimits limits) {
        latest = limits;
        long now = clock.millis();
        Place place = new Place(guess.user(), guess.address());
        TriedPasswords here = tried.get(place).orElseGet(TriedPasswords::new);
        here.expire(now - DAY.toMillis());
        long password = fingerprints.of(guess.password());
        boolean isKnown = isKnown(guess);
        if (!isKnown && here.size() >= TRIES && !here.isKnownWrong(password)) {
            Debt ofUser = users.get(guess.user()).orElseGet(Debt::new);
            if (isOver(ofUser.delay(limits.perUser(), GUESSES_AT_ONCE, now), limits)) {
                return Verdict.REJECTED;
            }
        }
        Verdict verdict = here.begin(password, limits, isKnown, now);
        if (!verdict.isRejected()) {
            tried.put(place, here);
        }
        return verdict;
    }

    private boolean isKnown(Guess guess) {
        return knownDevices.get(new Place(guess.user(), guess.network())).isPresent();
    }

    /**
     * The position of a login attempt in a queue: known devices first, then those that have tried
     * least. So a flood of guesses delays mostly itself.
     */
    public synchronized int position(LoginName user, InetAddress client) {
        String name = user.unicode().value();
        return knownDevices.get(new Place(name, Guess.network(client))).isPresent()
                ? 0
                : tried.get(new Place(name, Guess.address(client)))
                        .map(TriedPasswords::size)
                        .orElse(0);
    }

    private static boolean isOver(Duration delay, GuessLimits limits) {
        return delay.compareTo(limits.maxDelay()) > 0;
    }

    @Override
    public synchronized boolean end(Guess guess, Outcome outcome, GuessLimits limits) {
        long now = clock.millis();
        Place place = new Place(guess.user(), guess.address());
        if (outcome == Outcome.RIGHT) {
            knownDevices.put(new Place(guess.user(), guess.network()), true);
            var _ = tried.remove(place); // typing errors are forgiven
            return false;
        }
        TriedPasswords here = tried.get(place).orElseGet(TriedPasswords::new);
        boolean isNew = here.end(fingerprints.of(guess.password()), outcome, now);
        if (here.size() == 0) {
            var _ = tried.remove(place);
        } else {
            tried.put(place, here);
        }
        boolean isStranger = isNew && !isKnown(guess);
        if (isStranger && here.size() > TRIES) {
            add(users, guess.user(), limits.perUser(), now);
        }
        return isStranger;
    }

    private static void add(RecentMap<String, Debt> counts, String key, int perMinute, long now) {
        Debt debt = counts.get(key).orElseGet(Debt::new);
        debt.add(perMinute, now);
        counts.put(key, debt);
    }

    @Override
    public synchronized Verdict judgeStranger(String address, GuessLimits limits) {
        Duration delay =
                addresses.get(address).map(debt -> ofStranger(debt, limits)).orElse(Duration.ZERO);
        return isOver(delay, limits) ? Verdict.REJECTED : Verdict.after(delay, false);
    }

    private Duration ofStranger(Debt debt, GuessLimits limits) {
        return debt.delay(limits.perAddress(), limits.perAddress(), clock.millis());
    }

    @Override
    public synchronized void addStranger(String address, GuessLimits limits) {
        add(addresses, address, limits.perAddress(), clock.millis());
    }

    @Override
    public synchronized List<HeldLogins> held() {
        Map<String, Map<String, TriedPasswords>> byUser = new HashMap<>();
        tried.all()
                .forEach((place, passwords) ->
                        byUser.computeIfAbsent(place.user(), _ -> new HashMap<>())
                                .put(place.where(), passwords));
        List<HeldLogins> held = new ArrayList<>();
        byUser.forEach((user, from) -> held.add(ofUser(user, from)));
        addresses
                .all()
                .forEach((address, debt) ->
                        held.add(
                                new HeldLogins(
                                        address,
                                        debt.total(),
                                        List.of(),
                                        0,
                                        ofStranger(debt, latest))));
        return held.stream()
                .filter(each -> each.delay().isPositive())
                .sorted(Comparator.comparingInt(HeldLogins::wrongPasswords).reversed())
                .limit(MAX)
                .toList();
    }

    private HeldLogins ofUser(String user, Map<String, TriedPasswords> from) {
        long now = clock.millis();
        Duration delay =
                users.get(user)
                        .map(debt -> debt.delay(latest.perUser(), GUESSES_AT_ONCE, now))
                        .orElse(Duration.ZERO);
        for (TriedPasswords passwords : from.values()) {
            Duration here = passwords.delay(latest, now);
            delay = here.compareTo(delay) > 0 ? here : delay;
        }
        Comparator<Map.Entry<String, TriedPasswords>> most =
                Comparator.comparingInt(each -> -each.getValue().wrong());
        return new HeldLogins(
                user,
                from.values().stream().mapToInt(TriedPasswords::wrong).sum(),
                from.entrySet().stream()
                        .sorted(most)
                        .limit(HeldLogins.ADDRESSES)
                        .map(Map.Entry::getKey)
                        .toList(),
                from.size(),
                delay);
    }

    /** Known devices stay known. */
    @Override
    public synchronized boolean release(String name) {
        boolean isUser = users.remove(name);
        boolean isAddress = addresses.remove(name);
        boolean isTried =
                tried.removeIf(place -> place.user().equals(name) || place.where().equals(name));
        return isUser || isAddress || isTried;
    }
}
