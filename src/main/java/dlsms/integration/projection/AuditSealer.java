package dlsms.integration.projection;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes the seal of an audit log row: an HMAC of its content, keyed by the cluster's secret. Thread-safe. */
final class AuditSealer {

    /** The columns that the seal covers; see {@link #sealedValues(ResultSet)}. */
    static final String SEALED_COLUMNS =
            "log_index, ordinal, term, at, actor_user_id, actor_staff, actor, event, before, after, reason\n";

    private static final String ALGORITHM = "HmacSHA256";

    /** The label for deriving the HMAC key from the cluster's secret. The secret itself also has other uses. */
    private static final byte[] KEY_DERIVATION_LABEL = "audit log".getBytes(StandardCharsets.US_ASCII);

    private final SecretKeySpec key;

    AuditSealer(byte[] secret) {
        key = new SecretKeySpec(
                createMac(new SecretKeySpec(secret, ALGORITHM)).doFinal(KEY_DERIVATION_LABEL), ALGORITHM);
    }

    private static Mac createMac(SecretKeySpec key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is in every JDK", e);
        }
    }

    /** @param rowNumber the row's sequence number, which is sealed too so that moved or deleted rows are detected */
    byte[] computeHmac(long rowNumber, List<String> values) {
        Mac mac = createMac(key);
        mac.update(Long.toString(rowNumber).getBytes(StandardCharsets.US_ASCII));
        for (String text : values) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            mac.update((":" + bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
            mac.update(bytes);
        }
        return mac.doFinal();
    }

    /** Computes the seal of a row read from PostgreSQL. */
    byte[] computeHmac(ResultSet row) throws SQLException {
        return computeHmac(row.getLong("number"), sealedValues(row));
    }

    /** Returns whether a row read from PostgreSQL still matches its seal. */
    boolean isIntact(ResultSet row) throws SQLException {
        return Arrays.equals(row.getBytes("seal"), computeHmac(row));
    }

    /** Returns the values to seal for a row that is about to be written. */
    static List<String> sealedValues(AuditRow row) {
        return List.of(
                Long.toString(row.position().index()),
                Integer.toString(row.ordinal()),
                Long.toString(row.position().term()),
                SqlValues.clamp(row.time()).toString(),
                Integer.toString(row.actor().user().value()),
                Boolean.toString(row.actor().isStaff()),
                SqlValues.sanitize(row.actor().name()),
                row.event().name(),
                row.event().before().map(AuditSealer::canonicalize).orElse(""),
                row.event().after().map(AuditSealer::canonicalize).orElse(""),
                SqlValues.sanitize(row.actor().reason()));
    }

    /** Returns the values to seal for a row read from PostgreSQL. */
    private static List<String> sealedValues(ResultSet row) throws SQLException {
        return List.of(
                Long.toString(row.getLong("log_index")),
                Integer.toString(row.getInt("ordinal")),
                Long.toString(row.getLong("term")),
                row.getObject("at", OffsetDateTime.class).toInstant().toString(),
                Integer.toString(row.getInt("actor_user_id")),
                Boolean.toString(row.getBoolean("actor_staff")),
                row.getString("actor"),
                row.getString("event"),
                Optional.ofNullable(row.getString("before"))
                        .map(AuditSealer::canonicalize)
                        .orElse(""),
                Optional.ofNullable(row.getString("after"))
                        .map(AuditSealer::canonicalize)
                        .orElse(""),
                row.getString("reason"));
    }

    // Sorts the keys of JSON objects, because PostgreSQL doesn't preserve their order.
    private static String canonicalize(String json) {
        return canonicalize(JsonParser.parseString(json)).toString();
    }

    private static JsonElement canonicalize(JsonElement json) {
        if (json instanceof JsonArray array) {
            var elements = new JsonArray(array.size());
            array.forEach(each -> elements.add(canonicalize(each)));
            return elements;
        }
        if (json instanceof JsonObject object) {
            Map<String, JsonElement> members = new TreeMap<>(object.asMap());
            var canonical = new JsonObject();
            members.forEach((name, value) -> canonical.add(name, canonicalize(value)));
            return canonical;
        }
        return json;
    }
}
