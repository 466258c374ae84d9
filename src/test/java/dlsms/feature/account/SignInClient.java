package dlsms.feature.account;

import com.google.gson.JsonObject;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.Person;
import dlsms.integration.auth.Tokens;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/** Gets sessions and keys from a node over HTTP, in each way that people and programs do. */
record SignInClient(WebNode node) {

    static final String PASSWORD = "kettle otter mainly forty";

    JsonCalls anybody() {
        return new JsonCalls(node, "none");
    }

    JsonCalls staff() {
        return JsonCalls.staff(node);
    }

    JsonCalls of(JsonObject sessionOrKey) {
        return new JsonCalls(node, sessionOrKey.get("token").getAsString());
    }

    /** Creates an account with {@link #PASSWORD}, and has full staff change it. */
    void add(String id, String change) {
        staff().ok("POST /v1/users", "{'student_id':'%s','name':'%s','password':'%s'}".formatted(id, id, PASSWORD));
        staff().ok("PATCH /v1/users/student:" + id, "{'role':'STUDENT'}");
        staff().ok("PATCH /v1/users/student:" + id, change);
    }

    /** @param more further fields, each with a leading comma */
    static String withPassword(String id, String more) {
        return "{'student_id':'%s','password':'%s'%s}".formatted(id, PASSWORD, more);
    }

    JsonCalls session(String id, String more) {
        return of(anybody().ok("POST /v1/sessions", withPassword(id, more)));
    }

    String outcome(String id, String more) {
        return anybody().outcome("POST /v1/sessions", withPassword(id, more));
    }

    /** Returns the body of a sign-in of somebody whom the university has confirmed. */
    String byUniversity(String subject, String id, Optional<Assignment> role) {
        return byUniversity(new ExternalIdentity("university", subject), id, role);
    }

    String byUniversity(ExternalIdentity identity, String id, Optional<Assignment> role) {
        var person = new Person(Optional.of(identity), id, id, Optional.empty(), Optional.empty()).withAssignment(role);
        String token = new Tokens(node.testNode.secrets(), node.testNode.clock::now)
                .confirmations()
                .issue(person)
                .orElseThrow();
        return "{'id_token':'%s'}".formatted(token);
    }

    /** Moves the clock on to an authenticator app's next code, and returns it. */
    String nextAppCode(String secret) {
        node.testNode.clock.advance(Duration.ofSeconds(30));
        return AuthenticatorApp.code(secret, node.testNode.clock.now());
    }

    static String code(JsonCalls issuer, String id) {
        return issuer.ok("POST /v1/users/student:" + id + ":createCode", "{}")
                .get("code")
                .getAsString();
    }

    static String redemption(String id, String code) {
        return withPassword(id, ",'code':'" + code + "'");
    }

    static String imported(String table) {
        return "{'file':'%s'}".formatted(Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns OK if the token opens its account, or else the reason why not. */
    static String state(JsonCalls holder) {
        return holder.outcome("GET /v1/sessions/current", "");
    }
}
