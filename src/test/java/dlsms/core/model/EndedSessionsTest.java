package dlsms.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.auth.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EndedSessionsTest {

    private static final Instant START = Instant.parse("2026-03-02T08:00:00Z");

    @Test
    void entryIsKeptUntilItsTokenHasExpired() {
        EndedSessions ended = EndedSessions.NONE.with(START, START);
        Instant expiry = START.plus(Tokens.LIFETIME);
        Instant later = expiry.plus(Duration.ofHours(1));

        assertThat(ended.with(expiry, expiry).signIns()).containsExactly(START, expiry);
        assertThat(ended.with(later, later).signIns()).containsExactly(later);
    }

    @Test
    void fullListRevivesNoSession() {
        var signIns = IntStream.range(0, 40).mapToObj(START::plusSeconds).toList();
        Instant now = START.plusSeconds(60);
        EndedSessions ended = EndedSessions.NONE;
        for (Instant signIn : signIns) {
            ended = ended.with(signIn, now);
        }

        assertThat(ended.signIns()).hasSize(EndedSessions.SESSIONS_MAX);
        assertThat(signIns).allMatch(ended::contains);
        assertThat(ended.contains(now)).isFalse();
    }
}
