package dlsms.bench;

import com.google.gson.JsonParser;
import dlsms.bench.CallClient.Reply;
import dlsms.bench.CallScript.Step;
import dlsms.http.Endpoint;
import dlsms.process.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One repetition of a scenario, with its own students, seat and address. Not thread-safe. */
final class CallRound {

    private static final Pattern INNERMOST_VARIABLE = Pattern.compile("[$]\\{([^${}]*)}");
    private static final int STUDENTS = 4_000;
    private static final int FIRST_SEAT = 401;
    private static final int SEATS = 1_400;

    /** Keeps the seats of consecutive rounds apart, because the rules move people to adjacent ones. */
    private static final int SEAT_STEP = 37;

    private final CallLibrary library;
    private final CallClient client;
    private final Map<String, String> values;
    private final int number;

    CallRound(CallScript script, CallLibrary library, CallClient client) {
        this.library = library;
        this.client = client;
        number = library.nextRound();
        values = new HashMap<>(script.definitions());
        values.put("n", Integer.toString(number));
        values.put("seat", Integer.toString(FIRST_SEAT + number * SEAT_STEP % SEATS));
        values.put("staff", library.staff().token());
        values.put("anybody", "");
        addStudent("student", 1 + number % STUDENTS);
        addStudent("guest", 1 + STUDENTS + number % STUDENTS);
    }

    private void addStudent(String name, int user) {
        values.put(name, library.token(user));
        values.put(name + "Number", Integer.toString(user));
        values.put(name + "Id", CallLibrary.studentId(user));
    }

    /** Calls the step's method, and keeps the values that the step names. */
    Reply call(Step step, Endpoint endpoint) {
        var headers = new HashMap<String, String>();
        headers.put("x-forwarded-for", "2001:db8:%x::1".formatted(number % 0xffff)); // each has its own rate limits
        String requestId = UUID.randomUUID().toString();
        headers.put(endpoint.route().isPresent() ? "idempotency-key" : "x-request-id", requestId);
        values.put(endpoint.method().getName(), requestId);
        if (!valueOf(step.caller()).isEmpty()) {
            headers.put("authorization", "Bearer " + valueOf(step.caller()));
        }
        Reply reply = client.call(
                endpoint,
                headers,
                JsonParser.parseString(expand(step.request())).getAsJsonObject());
        for (String result : step.results()) {
            String[] nameAndPath = result.split("=");
            if (reply.isOk() && nameAndPath.length == 2) {
                values.put(nameAndPath[0], reply.valueAt(nameAndPath[1]));
            }
        }
        return reply;
    }

    Reply run(Step command) {
        var words = library.staff().command(expand(command.request()).strip().split(" +"));
        Instant start = Instant.now();
        Tool.Result result = Tool.run("bin/dlsms", words);
        return new Reply(result.exitCode() == 0, start, Instant.now(), result::output);
    }

    private String expand(String text) {
        Matcher variables = INNERMOST_VARIABLE.matcher(text);
        return variables.find()
                ? expand(variables.replaceAll(found -> Matcher.quoteReplacement(valueOf(found.group(1)))))
                : text;
    }

    private String valueOf(String variable) {
        String[] words = variable.split(" ", 2);
        if (variable.matches("[-+][0-9].*")) {
            LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(Integer.parseInt(words[0]));
            return words.length == 1 ? day.toString() : day + "T" + words[1] + ":00Z";
        }
        return switch (words[0]) {
            case "now" -> Instant.now().toString();
            case "hours" ->
                Instant.now()
                        .truncatedTo(ChronoUnit.HOURS)
                        .plus(Integer.parseInt(words[1]), ChronoUnit.HOURS)
                        .toString();
            case "cycle" -> Integer.toString(number % Integer.parseInt(words[1]));
            case "base64" -> Base64.getEncoder().encodeToString(lines(words[1]).getBytes(StandardCharsets.UTF_8));
            case "digits" -> words[1].replaceAll("[^0-9]", "");
            case "path" -> library.folder().resolve(number + words[1]).toString();
            case "file" -> save(lines(words[1]));
            case "each" -> repeat(words[1].split(" "));
            default -> Objects.requireNonNull(values.get(variable), variable);
        };
    }

    private static String lines(String text) {
        return text.replace("|,", "|").replace('|', '\n');
    }

    private String repeat(String[] countAndName) {
        return IntStream.range(0, Integer.parseInt(countAndName[0]))
                .mapToObj(index -> valueOf(countAndName[1]).replace("${i}", Integer.toString(index)))
                .collect(Collectors.joining(","));
    }

    private String save(String text) {
        try {
            return Files.writeString(Files.createTempFile(library.folder(), "", ".csv"), text)
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
