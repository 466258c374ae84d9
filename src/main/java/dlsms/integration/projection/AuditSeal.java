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
final class AuditSeal {

    /** The columns that the seal covers; see {@link #texts(ResultSet)}. */
    static final String COLUMNS =
            "log_index, ordinal, term, at, actor_user_id, actor_staff, actor, event, before, after, reason\n";

    private static final String HASH = "HmacSHA256";

    /** The label from which the seal's key is derived, because the cluster's secret also has other uses. */
    private static final byte[] USE = "audit log".getBytes(StandardCharsets.US_ASCII);

    private final SecretKeySpec key;

    AuditSeal(byte[] secret) {
        key = new SecretKeySpec(mac(new SecretKeySpec(secret, HASH)).doFinal(USE), HASH);
    }

    private static Mac mac(SecretKeySpec key) {
        try {
            Mac mac = Mac.getInstance(HASH);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(HASH + " is in every JDK", e);
        }
    }

    /** @param number the row's sequence number, which is sealed too so that moved or deleted rows are detected */
    byte[] of(long number, List<String> texts) {
        Mac mac = mac(key);
        mac.update(Long.toString(number).getBytes(StandardCharsets.US_ASCII));
        for (String text : texts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            mac.update((":" + bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
            mac.update(bytes);
        }
        return mac.doFinal();
    }

    /** Computes the seal of a row read from PostgreSQL. */
    byte[] of(ResultSet row) throws SQLException {
        return of(row.getLong("number"), texts(row));
    }

    /** Returns whether a row read from PostgreSQL still matches its seal. */
    boolean isSound(ResultSet row) throws SQLException {
        return Arrays.equals(row.getBytes("seal"), of(row));
    }

    /** Returns the values to seal for a row that is about to be written. */
    static List<String> texts(AuditRow row) {
        return List.of(
                Long.toString(row.position().index()),
                Integer.toString(row.ordinal()),
                Long.toString(row.position().term()),
                Cells.moment(row.at()).toString(),
                Integer.toString(row.actor().user().value()),
                Boolean.toString(row.actor().staff()),
                Cells.text(row.actor().name()),
                row.event().name(),
                row.event().before().map(AuditSeal::sorted).orElse(""),
                row.event().after().map(AuditSeal::sorted).orElse(""),
                Cells.text(row.actor().reason()));
    }

    /** Returns the values to seal for a row read from PostgreSQL. */
    private static List<String> texts(ResultSet row) throws SQLException {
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
                        .map(AuditSeal::sorted)
                        .orElse(""),
                Optional.ofNullable(row.getString("after"))
                        .map(AuditSeal::sorted)
                        .orElse(""),
                row.getString("reason"));
    }

    // Sorts the keys of JSON objects, because PostgreSQL doesn't preserve their order.
    private static String sorted(String json) {
        return sorted(JsonParser.parseString(json)).toString();
    }

    private static JsonElement sorted(JsonElement json) {
        if (json instanceof JsonArray array) {
            var elements = new JsonArray(array.size());
            array.forEach(each -> elements.add(sorted(each)));
            return elements;
        }
        if (json instanceof JsonObject object) {
            Map<String, JsonElement> members = new TreeMap<>(object.asMap());
            var inOrder = new JsonObject();
            members.forEach((name, value) -> inOrder.add(name, sorted(value)));
            return inOrder;
        }
        return json;
    }
}
