package dlsms.integration.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Checks that a cached value is accepted only if a node of the cluster signed it for exactly that key. */
class SignedAnswerCodecTest {

    private static final CacheKey KEY = new CacheKey("c1", "Main+Library", 42, "seats?branch=Main+Library");
    private static final Instant FROM = Instant.parse("2026-11-22T10:00:00.000001Z");
    private static final byte[] VALUE = "seats".getBytes(StandardCharsets.UTF_8);

    private final SignedAnswerCodec codec =
            new SignedAnswerCodec("secret of the cluster".getBytes(StandardCharsets.UTF_8));

    @Test
    void signedAnswerSurvivesARoundTrip() {
        CachedAnswer<byte[]> opened =
                codec.decode(KEY, codec.encode(KEY, answer(FROM, Instant.MAX))).orElseThrow();

        assertThat(opened.value()).isEqualTo(VALUE);
        assertThat(opened.version()).isEqualTo(42);
        assertThat(opened.validFrom()).isEqualTo(FROM);
        assertThat(opened.validUntil()).isEqualTo(Instant.MAX);
        assertThat(codec.decode(KEY, codec.encode(KEY, answer(Instant.MIN, FROM))))
                .hasValueSatisfying(answer -> assertThat(answer.validFrom()).isEqualTo(Instant.MIN));
    }

    @Test
    void everyFlippedBitIsDetected() {
        byte[] bytes = codec.encode(KEY, answer(FROM, Instant.MAX));
        for (int bit = 0; bit < bytes.length * 8; bit++) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(codec.decode(KEY, flipped)).as("bit %s", bit).isEmpty();
        }
    }

    @Test
    void truncatedOrExtendedValueIsRejected() {
        byte[] bytes = codec.encode(KEY, answer(FROM, Instant.MAX));
        for (int length = 0; length < bytes.length; length++) {
            assertThat(codec.decode(KEY, Arrays.copyOf(bytes, length))).isEmpty();
        }
        assertThat(codec.decode(KEY, Arrays.copyOf(bytes, bytes.length + 1))).isEmpty();
    }

    @Test
    void answerCopiedFromAnotherKeyIsRejected() {
        byte[] bytes = codec.encode(KEY, answer(FROM, Instant.MAX));

        assertThat(codec.decode(new CacheKey("c1", KEY.scope(), 43, KEY.query()), bytes))
                .isEmpty();
        assertThat(codec.decode(new CacheKey("c2", KEY.scope(), 42, KEY.query()), bytes))
                .isEmpty();
        assertThat(codec.decode(new CacheKey("c1", "*", 42, KEY.query()), bytes))
                .isEmpty();
        assertThat(codec.decode(new CacheKey("c1", KEY.scope(), 42, "branches"), bytes))
                .isEmpty();
    }

    @Test
    void answerSignedWithAnotherSecretIsRejected() {
        var forger = new SignedAnswerCodec("a guess".getBytes(StandardCharsets.UTF_8));

        assertThat(codec.decode(KEY, forger.encode(KEY, answer(FROM, Instant.MAX))))
                .isEmpty();
    }

    private static CachedAnswer<byte[]> answer(Instant from, Instant until) {
        return new CachedAnswer<>(VALUE, KEY.version(), from, until);
    }
}
