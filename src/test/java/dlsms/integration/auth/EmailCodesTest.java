package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class EmailCodesTest {

    private static final UserId ANN = new UserId(1);
    private static final String EMAIL = "ann@uni.example";
    private static final Instant NOON = Instant.parse("2026-02-03T12:00:00Z");

    private long nanos;
    private final EmailCodes codes = new EmailCodes(() -> new byte[] {1, 2, 3}, () -> nanos);

    @Test
    void codeIsValidOnlyForOneAccountAndAddress() {
        String code = codes.code(ANN, EMAIL, NOON);
        assertThat(code).matches("[0-9]{6}");
        assertThat(codes.isValid(ANN, EMAIL, code.substring(0, 3) + " " + code.substring(3), NOON))
                .isTrue();
        assertThat(codes.isValid(new UserId(2), EMAIL, code, NOON)).isFalse();
        assertThat(codes.isValid(ANN, "ben@uni.example", code, NOON)).isFalse();
        assertThat(codes.isValid(ANN, EMAIL, "", NOON)).isFalse();
    }

    @Test
    void codeIsValidForThirtyToSixtyMinutes() {
        for (int minutes = 0; minutes < 60; minutes += 10) {
            Instant sent = NOON.plus(Duration.ofMinutes(minutes));
            String code = codes.code(ANN, EMAIL, sent);
            assertThat(codes.isValid(ANN, EMAIL, code, sent.plus(Duration.ofMinutes(30))))
                    .isTrue();
            assertThat(codes.isValid(ANN, EMAIL, code, sent.plus(Duration.ofMinutes(60))))
                    .isFalse();
        }
    }

    @Test
    void wrongCodesAreThrottledPerAccount() {
        for (int i = 0; i < 10; i++) {
            assertThat(codes.waitMillis(EmailCodes.Limit.WRONG, ANN)).isZero();
            codes.consume(EmailCodes.Limit.WRONG, ANN);
        }
        assertThat(codes.waitMillis(EmailCodes.Limit.WRONG, ANN)).isPositive();
        assertThat(codes.waitMillis(EmailCodes.Limit.WRONG, new UserId(2))).isZero();
        assertThat(codes.waitMillis(EmailCodes.Limit.SENT, ANN)).isZero();
        nanos = Duration.ofMinutes(1).toNanos();
        assertThat(codes.waitMillis(EmailCodes.Limit.WRONG, ANN)).isZero();
    }
}
