package dlsms.integration.projection;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.model.Cause;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One row of the audit log, as returned by a search.
 *
 * @param actorId the actor's user number, or 0 if the actor has no account
 * @param before the record before the event, as JSON
 * @param after the record after the event, as JSON
 * @param otherSeat a move is logged as two rows, one for the old seat and one for the new seat. This is the seat of the
 *     other row, or 0 if the event is not a move
 */
public record AuditEntry(
        AuditQuery.RowPosition position,
        Instant time,
        int actorId,
        String actorName,
        String event,
        Optional<String> before,
        Optional<String> after,
        String reason,
        int otherSeat) {

    /** The account fields that erasure removes from the audit log, with or without PostgreSQL. */
    static final List<String> PERSONAL_FIELDS = List.of(
            "student_id",
            "name",
            "user_group",
            "more_groups",
            "card",
            "email",
            "language",
            "messages",
            "page_language",
            "terms_language");

    /** Returns the changed record's number. */
    public Optional<Integer> recordId() {
        return intField(latestRecord(), "id");
    }

    /** Returns the number of the user whose record has changed. */
    public Optional<Integer> affectedUserId() {
        JsonObject record = latestRecord();
        return intField(record, isAccount(record) ? "id" : "user_id");
    }

    /** Returns the seat that the event is about; for a move, the destination seat. */
    public Optional<Integer> seat() {
        if (otherSeat != 0 && before.isPresent()) {
            return Optional.of(otherSeat);
        }
        JsonObject record = latestRecord();
        return intField(record, record.has("has_power") ? "id" : "freed_seat_id")
                .or(() -> intField(record, "offered_seat_id"))
                .or(() -> before.flatMap(oldRecord -> intField(parseJson(oldRecord), "offered_seat_id")))
                .or(() -> intField(record, "seat_id"));
    }

    /**
     * Returns the number of the locker, carrel or seat that a loan or allocation event is about. If an applicant lost a
     * place in the event, returns the lost place.
     */
    public Optional<Integer> loanPlace() {
        JsonObject record = latestRecord();
        return intField(record, record.has("out_of_order") ? "id" : "place_id")
                .or(() -> before.flatMap(oldRecord -> intField(parseJson(oldRecord), "place_id")))
                .or(() -> event.equals(Cause.ALLOCATION_CHANGED.auditName())
                        ? Optional.ofNullable(record.get("last_change"))
                                .filter(JsonElement::isJsonPrimitive)
                                .map(change ->
                                        Integer.valueOf(change.getAsString().split(" ")[1]))
                        : Optional.empty());
    }

    /** Returns the allocation that the event is about. */
    public Optional<Integer> allocation() {
        JsonObject record = latestRecord();
        return intField(record, record.has("apply_until_at") ? "id" : "allocation_id");
    }

    /** Returns the source seat of a move. */
    public Optional<Integer> previousSeat() {
        if (otherSeat == 0) {
            return Optional.empty();
        }
        return before.isPresent() ? intField(latestRecord(), "seat_id") : Optional.of(otherSeat);
    }

    /** Removes erased users' personal data. The result equals the row in PostgreSQL after the erasure. */
    public AuditEntry withoutErasedUsers(Predicate<Integer> isErased) {
        boolean isAboutErasedUser = affectedUserId().filter(isErased).isPresent();
        UnaryOperator<String> scrub = isAboutErasedUser ? AuditEntry::removePersonalFields : UnaryOperator.identity();
        return new AuditEntry(
                position,
                time,
                actorId,
                isErased.test(actorId) ? "" : actorName,
                event,
                before.map(scrub),
                after.map(scrub),
                isAboutErasedUser ? "" : reason,
                otherSeat);
    }

    private static String removePersonalFields(String record) {
        JsonObject json = parseJson(record);
        PERSONAL_FIELDS.forEach(json::remove);
        return json.toString();
    }

    private JsonObject latestRecord() {
        return after.or(() -> before).map(AuditEntry::parseJson).orElseGet(JsonObject::new);
    }

    // Recognizes an account by its "staff" field, because an erased account has no student ID.
    private static boolean isAccount(JsonObject record) {
        return record.has("staff");
    }

    private static Optional<Integer> intField(JsonObject record, String field) {
        return Optional.ofNullable(record.get(field))
                .filter(JsonElement::isJsonPrimitive)
                .map(JsonElement::getAsInt);
    }

    /** Returns the text that {@link AuditSearch} searches in PostgreSQL. */
    String searchText() {
        return String.join(
                " ",
                actorName,
                event,
                before.map(AuditEntry::formatAsJsonb).orElse(""),
                after.map(AuditEntry::formatAsJsonb).orElse(""),
                reason);
    }

    // PostgreSQL prints spaces between the fields, and sorts them by the length of their names.
    private static String formatAsJsonb(String record) {
        return parseJson(record).entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())))
                .map(field -> "\"" + field.getKey() + "\": " + field.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** Returns a string that lists the changed fields, or all fields of a new record. */
    public String describeChanges() {
        JsonObject oldRecord = before.map(AuditEntry::parseJson).orElseGet(JsonObject::new);
        JsonObject newRecord = after.map(AuditEntry::parseJson).orElseGet(JsonObject::new);
        String changes = newRecord.entrySet().stream()
                .filter(each -> !each.getKey().equals("id"))
                .filter(each -> !each.getValue().equals(oldRecord.get(each.getKey())))
                .filter(each -> before.isPresent() || !isBlank(each.getValue()))
                .map(each -> each.getKey() + ": "
                        + (oldRecord.has(each.getKey()) ? formatValue(oldRecord.get(each.getKey())) + " → " : "")
                        + formatValue(each.getValue()))
                .collect(Collectors.joining(", "));
        return newRecord.has("id")
                ? "id " + formatValue(newRecord.get("id")) + (changes.isEmpty() ? "" : ", " + changes)
                : changes;
    }

    private static JsonObject parseJson(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }

    private static boolean isBlank(JsonElement value) {
        return value.isJsonNull()
                || formatValue(value).isEmpty()
                || formatValue(value).equals("false");
    }

    private static String formatValue(JsonElement value) {
        return value.isJsonNull() ? "nothing" : value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }
}
