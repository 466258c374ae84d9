package dlsms.feature.cluster;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.patch;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpRequest;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that operators may run the cluster, and otherwise have only a student's rights. */
class OperatorsOverHttpTest extends SingleNodeTestBase {

    @BeforeEach
    void prepare() throws Exception {
        assertThat(change("OPERATOR")).contains("\"role\":\"OPERATOR\"");
    }

    private String change(String role) {
        return node.send(patch(node.byStaff("/v1/users/" + ALICE), "{\"role\":\"" + role + "\"}"))
                .body();
    }

    private int status(HttpRequest.Builder request) {
        return node.send(request).statusCode();
    }

    private HttpRequest.Builder asAlice(String path) {
        return node.by(ALICE, path);
    }

    @Test
    void nodeStatusShowsTheSecretsFingerprintAndReachableVoters() {
        var told = json(node.send(asAlice("/v1/node")));

        assertThat(told.getAsJsonArray("token_secrets")).hasSize(1);
        assertThat(told.getAsJsonObject("voters").get("sentence").getAsString()).startsWith("1 of 1");
    }

    @Test
    void operatorsCanUseTheClusterMethods() {
        assertThat(status(asAlice("/v1/node"))).isEqualTo(200);
        assertThat(status(asAlice("/v1/members"))).isEqualTo(200);
        assertThat(status(asAlice("/v1/node/backup"))).isEqualTo(200);
        assertThat(json(node.send(patch(asAlice("/v1/settings"), "{\"retention_days\":400}")))
                        .get("retention_days")
                        .getAsInt())
                .isEqualTo(400);
        assertThat(status(node.by(BOB, "/v1/node"))).isEqualTo(403);
    }

    @Test
    void operatorsCannotActForOtherUsers() {
        assertThat(status(asAlice("/v1/users"))).isEqualTo(403);
        assertThat(status(asAlice("/v1/users/" + BOB))).isEqualTo(403);
        assertThat(status(asAlice("/v1/users/student:S2021002"))).isEqualTo(403);
        assertThat(status(asAlice("/v1/users/" + BOB + "/reservations"))).isEqualTo(403);
        assertThat(status(asAlice("/v1/branches/Main%20Library/reservations"))).isEqualTo(403);
        assertThat(status(patch(asAlice("/v1/users/" + BOB), "{\"role\":\"STAFF\"}")))
                .isEqualTo(403);
        assertThat(status(patch(asAlice("/v1/seats/1"), "{\"label\":\"A 1\"}"))).isEqualTo(403);
        var start = node.testNode.clock.now().plus(Duration.ofHours(1));
        String slot = "{\"user\":\"%s\",\"seat_id\":3,\"start_time\":\"" + start + "\",\"end_time\":\""
                + start.plus(Duration.ofHours(1)) + "\"}";
        assertThat(status(post(asAlice("/v1/reservations"), slot.formatted(BOB))))
                .isEqualTo(403);
        assertThat(status(post(asAlice("/v1/reservations"), slot.formatted("me"))))
                .isEqualTo(200);
    }

    @Test
    void revokingTheOperatorRoleTakesEffectImmediately() {
        assertThat(change("STUDENT")).contains("\"role\":\"STUDENT\"");
        assertThat(status(asAlice("/v1/node"))).isEqualTo(403);
    }

    /** A backup script needs no access to student data. */
    @Test
    void apiKeyCanHaveTheOperatorRole() {
        String made = node.send(post(node.byStaff("/v1/apiKeys"), "{\"name\":\"backups\",\"role\":\"OPERATOR\"}"))
                .body();
        assertThat(made).contains("\"role\":\"OPERATOR\"");
    }
}
