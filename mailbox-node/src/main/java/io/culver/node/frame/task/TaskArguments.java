package io.culver.node.frame.task;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.store.AccountDirectory;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.PresentNames;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.RecordWriter;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The arguments of a task: as they are compared, kept after the end, and shown. */
final class TaskArguments {
    private static final Secret NO_SECRET = Secret.of("(erased)");
    private static final StoredFile NO_FILE = new StoredFile("0".repeat(64));
    private static final int HASH_OCTETS = 15;

    private TaskArguments() {}

    /** Fails with {@code INVALID} if a later version has written them. */
    static Operation<?, ?> read(OperationDispatcher dispatcher, TaskRow.Work work) {
        OperationType type =
                dispatcher
                        .named(work.operation())
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.INVALID,
                                        "unknown operation: " + work.operation()));
        return RecordJson.readArguments(type, work.arguments().text());
    }

    static Optional<Operation<?, ?>> tryToRead(OperationDispatcher dispatcher, TaskRow.Work work) {
        try {
            return Optional.of(read(dispatcher, work));
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    static Optional<LoginName> account(Operation<?, ?> operation) {
        return Field.valuesOf(operation, "account").stream()
                .filter(LoginName.class::isInstance)
                .map(LoginName.class::cast)
                .findFirst();
    }

    /** The id of the account that has this name now. */
    static Optional<String> accountId(Operation<?, ?> operation, Call<TaskTopic> on) {
        return account(operation).flatMap(on.directory()::find).map(it -> it.account().toString());
    }

    /**
     * As {@link #accountId}. Fails with {@code NO_SUCH_ACCOUNT}: a task must not wait for whoever
     * gets the name.
     */
    static Optional<String> requireAccountId(Operation<?, ?> operation, Call<TaskTopic> on) {
        return account(operation).map(it -> on.accounts().find(it).toString());
    }

    /** The existing accounts that the other arguments name. */
    static List<TaskRow.Bound> others(Operation<?, ?> operation, Call<TaskTopic> on) {
        return values(operation, LoginName.class).stream()
                .distinct()
                .filter(it -> !account(operation).equals(Optional.of(it)))
                .flatMap(name ->
                        on
                                .directory()
                                .find(name)
                                .map(it -> new TaskRow.Bound(name, it.account().toString()))
                                .stream())
                .toList();
    }

    /**
     * The operation of a task, with the present names of the accounts for which it was started.
     * Fails with {@code NO_SUCH_ACCOUNT} if one is gone.
     */
    static Operation<?, ?> following(
            Operation<?, ?> operation,
            TaskRow.Work work,
            AccountDirectory directory,
            LoginsByAccountId names) {
        Map<LoginName, AccountId> ids = new HashMap<>();
        work.others().forEach(it -> ids.put(it.name(), new AccountId(UUID.fromString(it.id()))));
        account(operation)
                .ifPresent(name ->
                        work.accountId()
                                .ifPresent(
                                        it -> ids.put(name, new AccountId(UUID.fromString(it)))));
        Map<AccountId, LoginName> known = new HashMap<>();
        ids.forEach((name, id) -> known.put(id, name));
        Map<AccountId, LoginName> present = PresentNames.of(known, directory, names);
        if (present.size() < known.size()) {
            throw new MailException(MailError.NO_SUCH_ACCOUNT, "its account was deleted");
        }
        RawJson renamed =
                write(
                        operation,
                        it ->
                                Optional.of(
                                        it instanceof LoginName name && ids.containsKey(name)
                                                ? present.getOrDefault(ids.get(name), name)
                                                : it));
        return RecordJson.readArguments(OperationType.of(operation), renamed.text());
    }

    static boolean hasSecrets(Operation<?, ?> operation) {
        return hasPassword(operation) || !values(operation, StoredFile.class).isEmpty();
    }

    /** A token counts as one. */
    static boolean hasPassword(Operation<?, ?> operation) {
        return !values(operation, Secret.class).isEmpty();
    }

    static boolean lacksPassword(Operation<?, ?> operation) {
        return values(operation, Secret.class).stream()
                .anyMatch(it -> Arrays.equals(it.reveal(), NO_SECRET.reveal()));
    }

    /** The same operation with placeholders for passwords. */
    static RawJson withoutPasswords(Operation<?, ?> operation) {
        return write(operation, it -> Optional.of(unlessPassword(it)));
    }

    private static Object unlessPassword(Object value) {
        return value instanceof Secret ? NO_SECRET : value;
    }

    private static <T> List<T> values(Operation<?, ?> operation, Class<T> type) {
        List<T> found = new ArrayList<>();
        var _ =
                write(
                        operation,
                        it -> {
                            if (type.isInstance(it)) {
                                found.add(type.cast(it));
                            }
                            return Optional.of(it);
                        });
        return found;
    }

    /** The same operation with placeholders for secrets and for the keys of files. */
    static RawJson erased(Operation<?, ?> operation) {
        return write(
                operation,
                it -> Optional.of(it instanceof StoredFile ? NO_FILE : unlessPassword(it)));
    }

    /** Without them. */
    static RawJson shown(Operation<?, ?> operation) {
        return write(
                operation,
                it ->
                        Optional.of(it)
                                .filter(_ -> !(it instanceof Secret || it instanceof StoredFile)));
    }

    /** A result of the operation. Secrets are left out, or replaced where one is required. */
    static RawJson withoutSecrets(Operation<?, ?> operation, RawJson result) {
        Record whole = RecordJson.readResult(OperationType.resultOf(operation), result.text());
        return new RawJson(RecordWriter.ofResults(TaskArguments::unlessSecret).write(whole));
    }

    private static Optional<Object> unlessSecret(Field field, Object value) {
        if (!(value instanceof Secret)) {
            return Optional.of(value);
        }
        return field.isRequired() ? Optional.of(NO_SECRET) : Optional.empty();
    }

    /** The files that it uses up. Those of a preview stay, for the call that follows it. */
    static List<StoredFile> files(Operation<?, ?> operation) {
        return Field.valuesOf(operation, "preview").contains(true)
                ? List.of()
                : values(operation, StoredFile.class);
    }

    /**
     * Files count by their contents: a call that is repeated uploads its file again. Accounts count
     * by their ids. Passwords do not count, as the stored digest would allow fast guesses.
     */
    static String digest(Operation<?, ?> operation, TaskRow.Work work, StoredFiles files) {
        return hash(
                work.accountId().orElse("")
                        + work.others().stream()
                                .map(TaskRow.Bound::id)
                                .collect(Collectors.joining())
                        + write(
                                        operation,
                                        it ->
                                                Optional.of(
                                                        it instanceof StoredFile file
                                                                ? hash(files.open(file))
                                                                : unlessPassword(it)))
                                .text());
    }

    private static RawJson write(
            Operation<?, ?> operation, Function<Object, Optional<Object>> values) {
        return new RawJson(
                RecordWriter.ofResults((_, value) -> values.apply(value)).write(operation));
    }

    static String hash(String text) {
        return hash(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static String hash(InputStream octets) {
        try (var in = new DigestInputStream(octets, Sha256.create())) {
            in.transferTo(OutputStream.nullOutputStream());
            return Base64.getEncoder()
                    .encodeToString(Arrays.copyOf(in.getMessageDigest().digest(), HASH_OCTETS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean fits(RawJson json, int octets) {
        return json.text().getBytes(StandardCharsets.UTF_8).length <= octets;
    }
}
