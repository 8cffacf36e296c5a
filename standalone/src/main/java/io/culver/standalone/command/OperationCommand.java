package io.culver.standalone.command;

import io.culver.model.GroupName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.admin.cluster.CheckCluster;
import io.culver.node.admin.cluster.Health;
import io.culver.node.admin.encryption.SafeCopy;
import io.culver.node.admin.sieve.CheckScript;
import io.culver.node.feature.standby.RescueSite;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.AsksForPassword;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Pages;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.Warns;
import io.culver.node.frame.api.WrongUsage;
import io.culver.node.frame.file.DeleteFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.AdministrationFiles;
import io.culver.standalone.config.ScriptFiles;
import io.culver.standalone.server.KeyFiles;
import io.culver.storage.codec.SealingKeys;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import me.tongfei.progressbar.ProgressBar;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/** The command of an operation: its options and help are made from the operation's record. */
final class OperationCommand implements Callable<Integer>, Output {
    private static final StoredFile UNSENT = new StoredFile("0".repeat(64));

    private final OperationType type;
    private final CommandSpec spec;

    /** By the names of the operation's arguments. */
    private final Map<String, ArgSpec> arguments = new HashMap<>();

    /** The text of each value that was parsed, which may have been normalized. */
    private final IdentityHashMap<Object, Object> typed = new IdentityHashMap<>();

    /** By the names of their files: a pipe can be read only once. */
    private final Map<String, ScriptText> scripts = new HashMap<>();

    private final Map<String, SafeCopy> safeCopies = new HashMap<>();

    private final PasswordOption password = new PasswordOption();

    private Optional<ProgressBar> bar = Optional.empty();
    private Optional<ProgressLines> lines = Optional.empty();
    private int exitCode = CommandLine.ExitCode.OK;

    private OperationCommand(OperationType type, String word) {
        this.type = type;
        spec = CommandSpec.wrapWithoutInspection(this).name(word);
        spec.usageMessage().description(type.description().text());
        for (Field field : type.arguments()) {
            if (!field.argument().isInCommand()) {
                continue;
            }
            if (isPassword(field)) {
                spec.addMixin("password", CommandSpec.forAnnotatedObject(password));
                continue;
            }
            ArgSpec argument =
                    field.argument().option().isEmpty() ? position(field) : option(field);
            spec.add(argument);
            arguments.put(field.name(), argument);
            if (field.type() == Instant.class) {
                spec.usageMessage().footer(TimeArguments.HELP);
            }
        }
        addCommonOptions();
        if (type.name().equals(word)) { // others inherit --data from the command above them
            spec.addMixin("service", CommandSpec.forAnnotatedObject(new RunningService()));
        }
    }

    private void addCommonOptions() {
        if (type.description().makesFile()) {
            spec.add(FileOfTask.option());
        }
        if (type.description().json()) {
            spec.add(
                    OptionSpec.builder("--json")
                            .description("Prints JSON, an object in each line.")
                            .build());
        }
        if (type.description().units()) {
            spec.add(
                    OptionSpec.builder("--units")
                            .description(
                                    "Also shows storage in MiB, GiB and the like, as on a terminal.")
                            .build());
        }
        if (type.description().task() && spec.findOption(Background.OPTION) == null) {
            spec.add(OptionSpec.builder(Background.OPTION).description(Background.HELP).build());
        }
    }

    /**
     * @param word the last word of the operation's name
     */
    static CommandLine of(OperationType type, String word) {
        return new CommandLine(new OperationCommand(type, word).spec);
    }

    private static boolean isPassword(Field field) {
        return field.type() == Secret.class && field.argument().option().equals("--password");
    }

    private ArgSpec position(Field field) {
        Argument argument = field.argument();
        boolean isMany = field.isList() || argument.repeats();
        return PositionalParamSpec.builder()
                .index(spec.positionalParameters().size() + (isMany ? "..*" : ""))
                .arity((field.isRequired() ? "1" : "0") + (isMany ? "..*" : "..1"))
                .required(field.isRequired())
                .paramLabel(label(field))
                .description(argument.text())
                .type(isMany ? List.class : picocliType(field))
                .auxiliaryTypes(picocliType(field))
                .build();
    }

    private static ArgSpec option(Field field) {
        Stream<String> names = Stream.of(field.argument().shortOption(), field.argument().option());
        return OptionSpec.builder(names.filter(it -> !it.isEmpty()).toArray(String[]::new))
                .required(field.isRequired())
                .paramLabel(label(field))
                .description(field.argument().text())
                .type(field.isList() ? List.class : picocliType(field))
                .auxiliaryTypes(picocliType(field))
                .build();
    }

    private static String label(Field field) {
        String label = field.argument().label();
        return label.isEmpty() ? field.name().toUpperCase(Locale.ROOT) : label;
    }

    /** Picocli converts numbers, switches and enums. All else is left to {@link #parse}. */
    private static Class<?> picocliType(Field field) {
        return TextForms.has(field.type()) && !field.type().isEnum() ? String.class : field.type();
    }

    @Override
    public Integer call() {
        try {
            return execute();
        } catch (RuntimeException failure) {
            if (type.record() != CheckCluster.class) {
                throw failure;
            }
            // The usual exit code would mean that users are served.
            line("UNKNOWN: %s", ErrorText.of(failure));
            return Health.Verdict.UNKNOWN.code();
        }
    }

    private int execute() {
        boolean lacksPassword =
                checked().getFirst() instanceof AsksForPassword it && it.lacksPassword();
        if (type.description().makesFile()) {
            FileOfTask.check(spec);
        }
        if (checked().getFirst() instanceof RescueSite rescue) {
            rescue.commands().ifPresent(it -> StandardStreams.reserve(Path.of(it), spec));
        }
        if (type.record() == CheckScript.class) { // reading the file has checked it
            return exitCode;
        }
        try (AdministrationClient connection = RunningService.connect(spec)) {
            if (lacksPassword) {
                password.askTwice();
            }
            var client = connection.operations();
            List<StoredFile> files = new ArrayList<>();
            if (Background.isGiven(spec)) { // a task deletes its files itself
                operations(path -> upload(client, path, files))
                        .forEach(it -> Background.start(client, it, spec));
                return exitCode;
            }
            try {
                operations(path -> upload(client, path, files)).forEach(it -> run(client, it));
            } finally {
                endProgress();
                files.forEach(it -> client.run(new DeleteFile(it.value())));
            }
        }
        return exitCode;
    }

    /** Names wrong arguments without a running service. */
    private List<Operation<?, ?>> checked() {
        try {
            return operations(_ -> UNSENT);
        } catch (WrongUsage wrong) {
            throw new ParameterException(
                    spec.commandLine(), String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private static StoredFile upload(OperationsClient client, Path path, List<StoredFile> sent) {
        try (InputStream octets = StandardStreams.open(path)) {
            sent.add(client.upload(String.valueOf(path.getFileName()), octets));
            return sent.getLast();
        } catch (IOException e) {
            throw new IllegalArgumentException(ErrorText.of(e), e);
        }
    }

    private <R extends Record> void run(OperationsClient client, Operation<?, R> operation) {
        if (type.description().makesFile()) {
            new FileOfTask(client, spec, this).make(operation);
        } else if (type.description().reportsProgress()) {
            client.follow(operation, it -> operation.print(it, this));
        } else if (operation.streamed().isPresent()) {
            Operation<?, R> streamed = operation.streamed().get();
            operation.print(
                    Pages.joined(
                            OperationType.resultOf(operation),
                            pages -> client.follow(streamed, pages)),
                    this);
        } else if (operation instanceof Paged list && list.printsEachPage()) {
            Pages.forEach(operation, client::run, it -> operation.print(it, this));
        } else if (operation instanceof Paged) {
            operation.print(
                    Pages.joined(isJson() ? operation.forJson() : operation, client::run), this);
        } else {
            operation.print(client.run(operation), this);
        }
        if (operation instanceof Warns it) {
            it.warnings().forEach(text -> note("warning: " + text));
        }
    }

    /** One, or one for each value of an argument that repeats. */
    private List<Operation<?, ?>> operations(Function<Path, StoredFile> files) {
        List<Field> fields = type.arguments();
        List<List<?>> values = new ArrayList<>();
        int repeated = -1;
        for (int i = 0; i < fields.size(); i++) {
            values.add(values(fields.get(i), files));
            repeated = fields.get(i).argument().repeats() ? i : repeated;
        }
        if (repeated < 0) {
            return List.of(type.with(values));
        }
        List<Operation<?, ?>> operations = new ArrayList<>();
        for (Object each : values.get(repeated)) {
            values.set(repeated, List.of(each));
            operations.add(type.with(values));
        }
        return List.copyOf(operations);
    }

    private List<?> values(Field field, Function<Path, StoredFile> files) {
        if (isPassword(field)) {
            boolean isRemoval =
                    type.record() == SetPassword.class
                            && spec.commandLine().getParseResult().hasMatchedOption("--none");
            return isRemoval ? List.of() : password.given().stream().toList(); // scripts give both
        }
        ArgSpec argument = arguments.get(field.name());
        if (argument == null) {
            return List.of();
        }
        List<?> given =
                switch (argument.<Object>getValue()) {
                    case null -> List.of();
                    case String text when text.isEmpty() && field.argument().mayBeEmpty() ->
                            List.of();
                    case List<?> many -> many;
                    case Object one -> List.of(one);
                };
        if (field.type() == StoredFile.class) {
            return given.stream().map(it -> files.apply(Path.of(it.toString()))).toList();
        }
        return given.stream()
                .map(it -> it instanceof String text ? parse(field, text) : it)
                .toList();
    }

    private static ScriptText script(Path file) {
        try {
            return new ScriptText(
                    ScriptFiles.valid(
                            file.equals(StandardStreams.DASH)
                                    ? StandardStreams.onDisk(file)
                                    : file));
        } catch (IOException e) {
            throw new IllegalArgumentException(ErrorText.of(e), e);
        }
    }

    /** The keys stay in this process, and are not copied to any file. */
    static SealingKeys safeKeys(Path file) {
        try (InputStream in = StandardStreams.open(file)) {
            SealingKeys keys = KeyFiles.read(in);
            if (keys.isEmpty()) {
                throw new IllegalArgumentException("it has no key");
            }
            return keys;
        } catch (IOException e) {
            throw new IllegalArgumentException(ErrorText.of(e), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--safe-copy: " + file + ": " + e.getMessage(), e);
        }
    }

    private SafeCopy safeCopy(Path file) {
        Optional<Path> own =
                new AdministrationFiles(spec.findOption("--data").getValue())
                        .keysFileSameAs(
                                file.equals(StandardStreams.DASH) ? Path.of("/dev/stdin") : file);
        if (own.isPresent()) {
            throw new MailException(
                    MailError.CANNOT,
                    "--safe-copy: %s is the node's own file %s, and no copy: fetch the copy that you keep outside the cluster"
                            .formatted(file, own.get()));
        }
        return SafeCopy.of(safeKeys(file));
    }

    private Object parse(Field field, String text) {
        if (field.type() == ScriptText.class) {
            return scripts.computeIfAbsent(text, it -> script(Path.of(it)));
        }
        if (field.type() == SafeCopy.class) {
            return safeCopies.computeIfAbsent(text, it -> safeCopy(Path.of(it)));
        }
        String name =
                field.argument().option().isEmpty() ? label(field) : field.argument().option();
        try {
            Object value =
                    field.type() == Instant.class
                            ? TimeArguments.parse(text, ZoneId.systemDefault())
                            : TextForms.parse(field.type(), text);
            typed.put(value, text);
            return value;
        } catch (WrongUsage wrong) {
            throw wrong;
        } catch (IllegalArgumentException wrong) {
            if (field.type() == GroupName.class) { // scripts expect the exit code 2 here, else 1
                throw new ParameterException(
                        spec.commandLine().getParent(), name + ": " + text + " cannot be a name");
            }
            throw new IllegalArgumentException(name + ": " + wrong.getMessage(), wrong);
        }
    }

    @Override
    public void line(String format, Object... values) {
        Object[] shown = Arrays.stream(values).map(it -> typed.getOrDefault(it, it)).toArray();
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, shown));
        spec.commandLine().getOut().flush();
    }

    @Override
    public void text(String text) {
        spec.commandLine().getOut().print(text);
        spec.commandLine().getOut().flush();
    }

    @Override
    public void note(String text) {
        TerminalText.println(spec.commandLine().getErr(), text);
    }

    @Override
    public void save(StoredFile file, String path) {
        try (AdministrationClient connection = RunningService.connect(spec)) {
            var client = connection.operations();
            StandardStreams.write(
                    Path.of(path), spec, to -> client.download(file.value()).writeTo(to));
            line("written to %s", path);
            connection.run(new DeleteFile(file.value()));
        } catch (IOException _) {
            notes(file);
            failure("cannot write " + path + "; its lines are above");
        }
    }

    @Override
    public void notes(StoredFile file) {
        var line = new ByteArrayOutputStream();
        try (AdministrationClient connection = RunningService.connect(spec)) {
            connection
                    .operations()
                    .download(file.value())
                    .pieces()
                    .forEach(piece -> {
                        for (byte octet : piece.toArray()) {
                            if (octet == '\n') {
                                note(line.toString(StandardCharsets.UTF_8));
                                line.reset();
                            } else {
                                line.write(octet);
                            }
                        }
                    });
            connection.run(new DeleteFile(file.value()));
        }
    }

    @Override
    public void progress(String title, long done, long total) {
        bar = bar.or(() -> Optional.of(ProgressBars.of(title).setInitialMax(total).build()));
        bar.ifPresent(it -> it.maxHint(total).stepTo(done));
        if (done == total) {
            endProgress();
        }
    }

    private void endProgress() {
        bar.ifPresent(ProgressBar::close);
        bar = Optional.empty();
    }

    @Override
    public boolean hasUnits() {
        return Boolean.TRUE.equals(spec.findOption("--units").getValue()) || isTerminal();
    }

    @Override
    public boolean isTerminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    @Override
    public void progress(String text) {
        lines = lines.or(() -> Optional.of(new ProgressLines(spec.commandLine().getErr())));
        lines.orElseThrow().print(text);
    }

    @Override
    public boolean isJson() {
        return type.description().json()
                && Boolean.TRUE.equals(spec.findOption("--json").getValue());
    }

    @Override
    public void json(Map<String, ?> object) {
        new JsonOutput(spec.commandLine().getOut()).print(object);
        spec.commandLine().getOut().flush();
    }

    @Override
    public void failure(String text) {
        spec.commandLine().getErr().println("culver: " + text);
        spec.commandLine().getErr().flush();
        fails();
    }

    @Override
    public void fails() {
        exitCode = CommandLine.ExitCode.SOFTWARE;
    }

    @Override
    public void exitWith(int code) {
        exitCode = code;
    }
}
