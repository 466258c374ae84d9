package dlsms.feature.account;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.AttemptLimiter;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests signing in with the number of a library card instead of the student ID. */
class CardSignInTest {

    private static final String SIGN_IN = "POST /v1/sessions";
    private static final String BODY = "{'student_id':'%s','password':'%s'}";

    private WebNode node;
    private JsonCalls anybody;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
        anybody = new JsonCalls(node, "none");
        JsonCalls.staff(node).ok("PATCH /v1/users/" + ALICE, "{'card':'04A1B2C3'}");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void cardWorksInEveryFormatThatGatesAccept() {
        for (String card : new String[] {"04A1B2C3", "04:a1:b2:c3", "4A1B2C3"}) {
            assertThat(anybody.ok(SIGN_IN, BODY.formatted(card, "password123")).toString())
                    .contains("Alice Johnson");
        }
        assertThat(anybody.outcome(SIGN_IN, BODY.formatted("04A1B2C3", "guessed")))
                .isEqualTo("CREDENTIALS_WRONG");
        assertThat(anybody.outcome(SIGN_IN, BODY.formatted("04A1B2C4", "password123")))
                .isEqualTo("CREDENTIALS_WRONG");
    }

    @Test
    void studentIdTakesPrecedenceOverAnotherUsersCard() {
        JsonCalls.staff(node).ok("PATCH /v1/users/" + BOB, "{'card':'S2021001'}");
        assertThat(anybody.ok(SIGN_IN, BODY.formatted("S2021001", "password123"))
                        .toString())
                .contains("Alice Johnson");
    }

    @Test
    void formatsOfACardShareTheLimitOfTheStudentId() {
        for (int zeros = 0; zeros < AttemptLimiter.Limit.LOGIN_FAILURES.burstMax(); zeros++) {
            anybody.send(SIGN_IN, BODY.formatted("0".repeat(zeros) + "4A1B2C3", "guessed"));
        }
        assertThat(anybody.send(SIGN_IN, BODY.formatted("S2021001", "guessed")).body())
                .contains("loginFailuresMax");
    }
}
