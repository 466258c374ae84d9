package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@Tier.All
class PasswordsTest {

    private static final String SAMPLE = "$2b$12$Kxv4aDbP0mAEQqMM3VQxJem80gIxp1Xg9kN99lU2Gk73qdbR16TSi";

    private final Passwords passwords = new Passwords(1);

    @AfterEach
    void close() {
        passwords.close();
    }

    @Test
    void sampleHashMatchesTheSamplePassword() {
        assertThat(matches("password123", Optional.of(SAMPLE))).isTrue();
        assertThat(matches("password124", Optional.of(SAMPLE))).isFalse();
    }

    @Test
    void hashIsSaltedAndMatchesOnlyItsPassword() {
        String hash = hash("correct horse", Optional.empty());

        assertThat(hash).startsWith("$2b$12$");
        assertThat(matches("correct horse", Optional.of(hash))).isTrue();
        assertThat(matches("correct house", Optional.of(hash))).isFalse();
        assertThat(hash("correct horse", Optional.empty())).isNotEqualTo(hash);
    }

    @Test
    void saltIsRepeatableOnlyForTheSameUserAndRequest() {
        byte[] secret = new byte[32];
        byte[] salt = Passwords.deriveSalt(secret, "S1", "request-1");

        assertThat(cheapHash("correct horse", Optional.of(salt)))
                .isEqualTo(cheapHash("correct horse", Optional.of(salt)));
        assertThat(salt).isNotEqualTo(Passwords.deriveSalt(secret, "S2", "request-1"));
        assertThat(salt).isNotEqualTo(Passwords.deriveSalt(secret, "S1", "request-2"));
        assertThat(salt).isNotEqualTo(Passwords.deriveSalt(new byte[] {1}, "S1", "request-1"));
    }

    @Test
    void passwordIsHashedEvenForAnUnknownUser() {
        long start = System.nanoTime();
        assertThat(matches("password123", Optional.empty())).isFalse();

        // No processor hashes in under 40 ms at cost 12, and a slow machine cannot fail a lower bound.
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(40));
    }

    @Test
    void emptyOrOverlongPasswordDoesNotMatch() {
        String long72 = "x".repeat(72);
        String hash = cheapHash(long72, Optional.empty());

        assertThat(matches(long72, Optional.of(hash))).isTrue();
        assertThat(matches(long72 + "y", Optional.of(hash))).isFalse();
        assertThat(matches("", Optional.of(hash))).isFalse();
        assertThat(matches("x".repeat(1 << 20), Optional.of(hash))).isFalse();
    }

    @Test
    void malformedHashMatchesNoPassword() {
        assertThat(matches("password123", Optional.of("not a hash"))).isFalse();
    }

    @Test
    void passwordCheckIsRefusedImmediatelyWhenTheQueueIsFull() throws Exception {
        var hold = new CountDownLatch(1);
        List<CompletableFuture<Boolean>> taken = new ArrayList<>();
        taken.add(passwords
                .matches(Passwords.Lane.FIRST, "password123", Optional.of(SAMPLE), () -> await(hold))
                .orElseThrow());
        Optional<CompletableFuture<Boolean>> next = more();
        while (next.isPresent()) {
            taken.add(next.get());
            next = more();
        }

        assertThat(taken).hasSizeBetween(Passwords.QUEUED_PER_THREAD_MAX, Passwords.QUEUED_PER_THREAD_MAX + 1);
        hold.countDown();
        assertThat(taken.getFirst().get()).isTrue();
        for (CompletableFuture<Boolean> each : taken.subList(1, taken.size())) {
            assertThat(each.get()).isFalse();
        }
    }

    // Queues a check whose caller has already given up, so that it is skipped without hashing.
    private Optional<CompletableFuture<Boolean>> more() {
        return passwords.matches(Passwords.Lane.FIRST, "password123", Optional.of(SAMPLE), () -> false);
    }

    private static boolean await(CountDownLatch latch) {
        try {
            latch.await();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean matches(String password, Optional<String> hash) {
        return passwords
                .matches(Passwords.Lane.FIRST, password, hash, () -> true)
                .orElseThrow()
                .join();
    }

    private String hash(String password, Optional<byte[]> repeatable) {
        return hash(passwords, password, repeatable);
    }

    /** A hash contains its cost factor, so checking this one is cheap too. */
    private static String cheapHash(String password, Optional<byte[]> repeatable) {
        try (Passwords fast = FastPasswords.pool()) {
            return hash(fast, password, repeatable);
        }
    }

    private static String hash(Passwords pool, String password, Optional<byte[]> repeatable) {
        return pool.hash(Passwords.Lane.FIRST, password, repeatable)
                .orElseThrow()
                .join();
    }
}
