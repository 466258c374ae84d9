package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.storage.DecodedRecords;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.server.tools.DataTools;
import dlsms.service.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * A random sequence of changes to accounts on a real node, with an administrator who keeps every credential that they
 * can get. Staff give the administrator's own accounts nothing, and promote only librarians and programs.
 */
final class CredentialSequence implements AutoCloseable {

    private static final String GAINED = "an administrator acts with the permission to operate";
    static final String CAME_BACK = "an ended token works again";
    private static final String NOT_ENDED = "a token outlasts its sign-out";
    static final String ENDED_OTHER = "a sign-out ends another session";

    private static final List<String> TARGETS = List.of("L1", "L2", "api:app");
    private static final int TOKENS_MAX = 10;

    private final Path folder;
    private final Random random;
    private final List<String> story = new ArrayList<>();
    private final List<Token> tokens = new ArrayList<>();

    /** The bodies of the calls with which the administrator may be able to sign in, each with the ID of its account. */
    private final Map<String, String> secrets = new TreeMap<>();

    private SignInClient signIns;
    private Optional<Path> backup = Optional.empty();
    private int restores;

    private static final class Token {
        final String text;
        final boolean isOfAdministrator;
        final boolean isKey;
        final int user;
        boolean hasEnded;

        Token(JsonObject session, boolean isOfAdministrator) {
            this.text = session.get("token").getAsString();
            this.isOfAdministrator = isOfAdministrator;
            this.isKey = MachineAccountIds.isProgram(
                    session.getAsJsonObject("user").get("student_id").getAsString());
            this.user = session.getAsJsonObject("user").get("id").getAsInt();
        }
    }

    CredentialSequence(Path folder, long seed) {
        this.folder = folder;
        this.random = new Random(seed);
        start();
        signIns.add("admin", "{'staff_of':{'role':'ADMINISTRATOR'}}");
    }

    private Path data(int number) {
        return folder.resolve("data" + number);
    }

    private void start() {
        try {
            signIns = new SignInClient(new WebNode(TestNode.withSampleData(data(restores))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Throws an {@link AssertionError} with the story so far if a promise is broken. */
    void run(int steps) {
        for (int step = 0; step < steps; step++) {
            String target = oneOf(TARGETS);
            switch (random.nextInt(10)) {
                case 0, 1, 2, 3 -> administer(target);
                case 4, 5, 6 -> change(target);
                case 7 -> signIn(target);
                case 8 -> signOut();
                default -> letTimePass();
            }
            useSecrets();
            checkTokens();
        }
    }

    private void administer(String target) {
        JsonCalls own = signIns.session("admin", "");
        String account = "/v1/users/student:" + target;
        switch (random.nextInt(6)) {
            case 0 -> call(own, "POST " + account + ":createCode", "{}").ifPresent(made -> keepCode(target, made));
            case 1 ->
                call(own, "POST " + account + ":setPassword", "{'password':'of administrator'}")
                        .ifPresent(user -> keepPassword(target));
            case 2 ->
                call(own, "POST /v1/users:import", SignInClient.imported("student_id,name\n" + target + ",New\n"))
                        .ifPresent(report -> report.getAsJsonArray("new_accounts")
                                .forEach(made -> keepCode(target, made.getAsJsonObject())));
            case 3 ->
                call(own, "POST /v1/apiKeys", "{'name':'%s'}".formatted(oneOf(List.of("app", "own"))))
                        .ifPresent(key -> keep(key, true));
            default -> {
                call(signIns.anybody(), "POST /v1/sessions", signIns.byUniversity("second", "second", Optional.empty()))
                        .ifPresent(session -> keep(session, true));
                call(own, "PATCH " + account, "{'student_id':'old%d'}".formatted(story.size()));
                call(
                        own,
                        "PATCH /v1/users/student:" + oneOf(List.of("second", "api:own")),
                        "{'student_id':'" + target + "'}");
            }
        }
    }

    private void keepCode(String id, JsonObject made) {
        secrets.put(
                "{'student_id':'%s','code':'%s','password':'of administrator'}"
                        .formatted(id, made.get("code").getAsString()),
                id);
    }

    private void keepPassword(String id) {
        secrets.put("{'student_id':'%s','password':'of administrator','stay_signed_in':true}".formatted(id), id);
    }

    /** Tries a secret now and then, so that some are first used after a promotion. */
    private void useSecrets() {
        if (secrets.isEmpty() || random.nextInt(3) > 0) {
            return;
        }
        String body = oneOf(List.copyOf(secrets.keySet()));
        String id = secrets.remove(body);
        call(signIns.anybody(), body.contains("'code'") ? "POST /v1/sessions:redeem" : "POST /v1/sessions", body)
                .ifPresent(session -> {
                    keep(session, true);
                    keepPassword(id);
                });
    }

    private void change(String target) {
        String change = oneOf(List.of(
                "{'role':'STAFF'}",
                "{'role':'OPERATOR'}",
                "{'role':'STUDENT','staff_of':{'role':'DESK','all_branches':true}}",
                "{'role':'STUDENT','staff_of':{}}",
                "{'role':'STUDENT','staff_of':{},'blocked':false}",
                "{'blocked':true}",
                "{'unlink':true}"));
        call(signIns.staff(), "PATCH /v1/users/student:" + target, change);
    }

    /** Gives the rightful owner a session or a key. */
    private void signIn(String target) {
        Optional<JsonObject> session;
        if (MachineAccountIds.isProgram(target)) {
            session = call(
                    signIns.staff(),
                    "POST /v1/apiKeys",
                    "{'name':'app','role':'%s'}".formatted(oneOf(List.of("STAFF", "STUDENT"))));
        } else if (random.nextBoolean()) {
            session = call(
                    signIns.anybody(),
                    "POST /v1/sessions",
                    signIns.byUniversity(target, target, Optional.empty()).replace("}", ",'stay_signed_in':true}"));
        } else {
            session = call(signIns.staff(), "POST /v1/users/student:" + target + ":createCode", "{}")
                    .flatMap(made -> call(
                            signIns.anybody(),
                            "POST /v1/sessions:redeem",
                            SignInClient.redemption(target, made.get("code").getAsString())));
        }
        session.ifPresent(own -> keep(own, false));
    }

    private void signOut() {
        List<Token> valid = tokens.stream().filter(token -> !token.hasEnded).toList();
        if (valid.isEmpty()) {
            return;
        }
        Token ended = oneOf(valid);
        boolean isEverywhere = ended.isKey || random.nextInt(3) == 0;
        if (isEverywhere) {
            call(signIns.staff(), "POST /v1/users/" + ended.user + ":signOut", "{}");
        } else {
            call(holder(ended), "DELETE /v1/sessions/current", "");
        }
        for (Token token : valid) {
            boolean mustEnd = token == ended || isEverywhere && token.user == ended.user;
            check(mustEnd == permissions(token).isEmpty(), mustEnd ? NOT_ENDED : ENDED_OTHER);
        }
    }

    private void letTimePass() {
        try {
            if (random.nextInt(3) > 0) {
                story.add("a day passes");
                signIns.node().testNode.clock.advance(Duration.ofHours(25));
            } else if (backup.isEmpty()) {
                story.add("backup");
                backup = Optional.of(Files.write(
                        folder.resolve("backup"),
                        DecodedRecords.backup(signIns.node().testNode.database())));
            } else {
                restore(backup.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restore(Path file) {
        story.add("restore, with the folder of the lost node");
        Instant now = signIns.node().testNode.clock.now();
        close();
        restores++;
        DataTools.restore(
                new DataTools.RestoreOptions(file, data(restores), Optional.empty(), Optional.empty(), false, false),
                Optional.of(data(restores - 1)));
        backup = Optional.empty();
        start();
        signIns.node()
                .testNode
                .clock
                .advance(Duration.between(signIns.node().testNode.clock.now(), now)
                        .plusSeconds(60));
    }

    private void keep(JsonObject session, boolean isOfAdministrator) {
        if (tokens.size() == TOKENS_MAX) {
            tokens.remove(random.nextInt(TOKENS_MAX));
        }
        tokens.add(new Token(session, isOfAdministrator));
    }

    private void checkTokens() {
        for (Token token : tokens) {
            Optional<String> permissions = permissions(token);
            check(!token.hasEnded || permissions.isEmpty(), CAME_BACK);
            check(!token.isOfAdministrator || !permissions.orElse("").contains("operate"), GAINED);
            token.hasEnded = permissions.isEmpty();
        }
    }

    private JsonCalls holder(Token token) {
        return new JsonCalls(signIns.node(), token.text);
    }

    /** Returns empty if the token doesn't open its account. */
    private Optional<String> permissions(Token token) {
        HttpResponse<String> response = holder(token).send("GET /v1/users/me", "");
        return response.statusCode() == 200
                ? Optional.of(WebNode.json(response).get("permissions").toString())
                : Optional.empty();
    }

    private Optional<JsonObject> call(JsonCalls caller, String call, String body) {
        HttpResponse<String> response = caller.send(call, body);
        story.add(call + " " + body.replaceAll("'ey[^']+'", "…") + ": " + response.statusCode());
        assertThat(response.statusCode()).as(response.body()).isLessThan(500);
        return response.statusCode() == 200 ? Optional.of(WebNode.json(response)) : Optional.empty();
    }

    private void check(boolean holds, String fault) {
        if (!holds) {
            throw new AssertionError(fault + ", after\n" + String.join("\n", story));
        }
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public void close() {
        signIns.node().close();
    }
}
