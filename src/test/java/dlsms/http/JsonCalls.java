package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.Outcome;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.service.Call;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Calls a node's HTTP API as one user. Bodies may use single quotes in place of double quotes. */
public record JsonCalls(WebNode node, String token) {

    public static JsonCalls staff(WebNode node) {
        return new JsonCalls(node, node.token(0, Role.STAFF));
    }

    /** Registers a student whose ID and name are {@code id}. */
    public static JsonCalls student(WebNode node, String id) {
        var register = new LibraryCommand.Register(id, id, "hash", Role.STUDENT);
        User made = node.testNode
                .gateway
                .propose(Call.bySystem("", Duration.ofMinutes(1)), register, Outcome.Registered.class)
                .user();
        return new JsonCalls(node, node.token(made.number(), Role.STUDENT));
    }

    /** Registers a student, and has staff change the account. */
    public static JsonCalls account(WebNode node, String id, String change) {
        JsonCalls made = student(node, id);
        staff(node).ok("PATCH /v1/users/student:" + id, change);
        return made;
    }

    public int id() {
        return get("/v1/users/me").get("id").getAsInt();
    }

    public HttpRequest.Builder request(String path) {
        return node.request(path).header("Authorization", "Bearer " + token);
    }

    /** @param call the HTTP method and the path, separated by a space */
    public HttpResponse<String> send(String call, String body) {
        String[] parts = call.split(" ", 2);
        HttpRequest.Builder request = request(parts[1].replace(" ", "%20"));
        return node.send(
                body.isEmpty()
                        ? request.method(parts[0], HttpRequest.BodyPublishers.noBody())
                        : request.header("Content-Type", "application/json")
                                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    public JsonObject ok(String call, String body) {
        HttpResponse<String> response = send(call, body);
        assertThat(response.statusCode()).as("%s: %s", call, response.body()).isEqualTo(200);
        return WebNode.json(response);
    }

    public JsonObject get(String path) {
        return ok("GET " + path, "");
    }

    /** Returns the reason for which the call is refused, or {@code OK}. */
    public String outcome(String call, String body) {
        HttpResponse<String> response = send(call, body);
        return response.statusCode() == 200
                ? "OK"
                : WebNode.json(response).get("reason").getAsString();
    }
}
