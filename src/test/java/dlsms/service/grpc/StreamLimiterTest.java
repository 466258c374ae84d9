package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.net.gate.Gate;
import dlsms.net.gate.TrustedProxies;
import dlsms.service.CallTimeouts;
import dlsms.service.HeapGuard;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which streams {@code StreamLimiter} gives a deadline, and how long it is. */
class StreamLimiterTest {

    private static final String RESERVE = "library.ReservationService/CreateReservation";

    private final Gate gate = new Gate(TrustedProxies.parse(TrustedProxies.NONE), Long.MAX_VALUE);
    private final StreamLimiter watch = new StreamLimiter(gate, GrpcApi.METHOD_RULES, HeapGuard.withoutLimit());

    @AfterEach
    void stop() {
        watch.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1n", "500000u", "2000m", "99999999n", "0S", "60S", "1M", "0H", "60000000u"})
    void shortClientTimeoutIsLeftToGrpc(String timeout) {
        assertThat(deadline(RESERVE, timeout)).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "61S",
                "60001m",
                "2M",
                "1H",
                "99999999H",
                "60000001u",
                "",
                "S",
                "5",
                "5s",
                "-5S",
                "+5S",
                "123456789n"
            })
    void overlongOrInvalidTimeoutIsCappedAtTheMaximum(String timeout) {
        assertThat(secondsLeft(deadline(RESERVE, timeout))).isBetween(50L, CallTimeouts.MAX.toSeconds());
    }

    @Test
    void callWithoutATimeoutGetsTheDefault() {
        assertThat(secondsLeft(deadline(RESERVE))).isBetween(0L, CallTimeouts.DEFAULT.toSeconds());
    }

    @Test
    void backupGetsAnHourAndHealthWatchHasNoDeadline() {
        assertThat(secondsLeft(deadline("library.OperatorService/Backup", "60S")))
                .isGreaterThan(3_000);
        assertThat(deadline("grpc.health.v1.Health/Watch")).isNull();
    }

    @Test
    void openStreamsAndTheirBytesAreCounted() {
        var first = watch.newServerStreamTracer(RESERVE, new Metadata());
        var second = watch.newServerStreamTracer(RESERVE, new Metadata());
        first.inboundWireSize(100);
        first.outboundWireSize(20);
        second.inboundWireSize(3);
        assertThat(gate.permits().calls()).isEqualTo(2);
        assertThat(gate.permits().bytesHeld()).isEqualTo(123);

        first.streamClosed(Status.OK);
        first.streamClosed(Status.OK);
        first.outboundWireSize(7);
        assertThat(gate.permits().calls()).isEqualTo(1);
        assertThat(gate.permits().bytesHeld()).isEqualTo(3);
    }

    private static long secondsLeft(Deadline deadline) {
        return deadline.timeRemaining(TimeUnit.SECONDS);
    }

    private Deadline deadline(String method, String... timeouts) {
        var headers = new Metadata();
        for (String timeout : timeouts) {
            headers.put(Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER), timeout);
        }
        return watch.newServerStreamTracer(method, headers)
                .filterContext(Context.ROOT)
                .getDeadline();
    }
}
