package dlsms.integration.cache;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encodes answers for Redis with a MAC over key and value, using a secret known only to the cluster's nodes. The MAC
 * detects values that were corrupted, forged or copied from another key, such as the key of an older answer.
 *
 * <p>A value consists of the format version (1 byte), the start and end of the validity period (each 8 bytes of seconds
 * and 4 of nanoseconds), the query's length (4 bytes), the query, the answer and the MAC (32 bytes). Thread-safe.
 */
final class SignedAnswerCodec {

    private static final byte FORMAT_VERSION = 1;
    private static final String ALGORITHM = "HmacSHA256";
    private static final String KEY_DERIVATION_LABEL = "dlsms cache " + FORMAT_VERSION;
    private static final int MAC_BYTES = 32;
    private static final int HEADER_BYTES = 1 + 2 * (Long.BYTES + Integer.BYTES) + Integer.BYTES;

    private final SecretKeySpec macKey;

    /**
     * @param clusterSecret the secret from which the MAC key is derived, so that MACs reveal nothing about the token
     *     key
     */
    SignedAnswerCodec(byte[] clusterSecret) {
        var from = new SecretKeySpec(clusterSecret, ALGORITHM);
        this.macKey = new SecretKeySpec(
                newMac(from).doFinal(KEY_DERIVATION_LABEL.getBytes(StandardCharsets.UTF_8)), ALGORITHM);
    }

    byte[] encode(CacheKey key, CachedAnswer<byte[]> answer) {
        byte[] query = key.query().getBytes(StandardCharsets.UTF_8);
        var value = ByteBuffer.allocate(HEADER_BYTES + query.length + answer.value().length + MAC_BYTES)
                .put(FORMAT_VERSION);
        putInstant(value, answer.validFrom());
        putInstant(value, answer.validUntil());
        value.putInt(query.length).put(query).put(answer.value());
        return value.put(computeMac(key, value.array(), value.position())).array();
    }

    /** Decodes a value. Returns empty unless a cluster node wrote it for this key. */
    Optional<CachedAnswer<byte[]>> decode(CacheKey key, byte[] bytes) {
        int length = bytes.length - MAC_BYTES;
        if (length < HEADER_BYTES || bytes[0] != FORMAT_VERSION || !hasValidMac(key, bytes, length)) {
            return Optional.empty();
        }
        try {
            var value = ByteBuffer.wrap(bytes, 1, length - 1);
            Instant from = readInstant(value);
            Instant until = readInstant(value);
            byte[] query = new byte[value.getInt()];
            value.get(query);
            byte[] answer = new byte[value.remaining()];
            value.get(answer);
            // Compare the full query, because the Redis key contains only its hash.
            return key.query().equals(new String(query, StandardCharsets.UTF_8))
                    ? Optional.of(new CachedAnswer<>(answer, key.version(), from, until))
                    : Optional.empty();
        } catch (BufferUnderflowException | NegativeArraySizeException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static void putInstant(ByteBuffer to, Instant moment) {
        to.putLong(moment.getEpochSecond()).putInt(moment.getNano());
    }

    private static Instant readInstant(ByteBuffer from) {
        return Instant.ofEpochSecond(from.getLong(), from.getInt());
    }

    private boolean hasValidMac(CacheKey key, byte[] bytes, int length) {
        var storedMac = new byte[MAC_BYTES];
        System.arraycopy(bytes, length, storedMac, 0, MAC_BYTES);
        return MessageDigest.isEqual(storedMac, computeMac(key, bytes, length));
    }

    private byte[] computeMac(CacheKey key, byte[] bytes, int length) {
        Mac mac = newMac(macKey);
        mac.update(key.redisKey().getBytes(StandardCharsets.UTF_8));
        mac.update((byte) 0); // separates key and value, because no key contains this byte
        mac.update(bytes, 0, length);
        return mac.doFinal();
    }

    private static Mac newMac(SecretKeySpec macKey) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(macKey);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is in every JDK", e);
        }
    }
}
