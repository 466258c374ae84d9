package dlsms.integration.projection;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of the audit log in a backup: all rows of the log entries {@code first} to {@code last}, inclusive.
 *
 * @param lineage the {@link Cluster#lineage} of the cluster that made the backup
 */
record ActivityBlock(Map<String, Long> lineage, long first, long last, List<Row> rows) {

    /** @param isIntact false if the row had been tampered with before the backup */
    record Row(AuditRow content, boolean isIntact) {

        long index() {
            return content.position().index();
        }

        /** Returns the ids of the actor and of the user whose record has changed. */
        Stream<Integer> userIds() {
            return Stream.concat(Stream.of(content.actor().user().value()), toEntry().affectedUserId().stream());
        }

        private AuditEntry toEntry() {
            return new AuditEntry(
                    new AuditQuery.RowPosition(index(), content.ordinal()),
                    content.time(),
                    content.actor().user().value(),
                    content.actor().name(),
                    content.event().name(),
                    content.event().before(),
                    content.event().after(),
                    content.actor().reason(),
                    0);
        }

        private Row withoutErasedUsers(Predicate<Integer> isErased, boolean keepsReason) {
            AuditEntry erased = toEntry().withoutErasedUsers(isErased);
            Actor actor = content.actor();
            return new Row(
                    new AuditRow(
                            content.position(),
                            content.ordinal(),
                            content.time(),
                            new Actor(
                                    actor.user(), actor.role(), erased.actorName(), keepsReason ? actor.reason() : ""),
                            new AuditEvent(erased.event(), erased.before(), erased.after())),
                    isIntact);
        }
    }

    /**
     * Returns the part that is also in a cluster's history, or empty if the two are unrelated. After a restore of an
     * earlier backup, the later log indexes belong to other changes. The part may end before it begins.
     */
    Optional<ActivityBlock> sharedWith(Cluster cluster) {
        long shift = AuditGap.shiftOf(last);
        return cluster.lineage().entrySet().stream()
                .filter(each -> lineage.containsKey(each.getKey()))
                .map(each -> Math.min(each.getValue(), lineage.get(each.getKey())))
                .max(Long::compare)
                .map(lastShared -> shift + Math.min(lastShared, last - shift))
                .map(end -> new ActivityBlock(
                        lineage,
                        first,
                        end,
                        rows.stream().filter(row -> row.index() <= end).toList()));
    }

    /** Removes what {@link AuditEraser} would remove. */
    ActivityBlock withoutErasedUsers(Predicate<Integer> isErased) {
        Set<Long> entriesAboutErasedUsers = rows.stream()
                .filter(row -> row.toEntry().affectedUserId().filter(isErased).isPresent())
                .map(Row::index)
                .collect(Collectors.toSet());
        return new ActivityBlock(
                lineage,
                first,
                last,
                rows.stream()
                        .map(row -> row.withoutErasedUsers(isErased, !entriesAboutErasedUsers.contains(row.index())))
                        .toList());
    }

    String encode() {
        var json = new JsonObject();
        var clusters = new JsonObject();
        lineage.forEach(clusters::addProperty);
        json.add("lineage", clusters);
        json.addProperty("first", first);
        json.addProperty("last", last);
        var array = new JsonArray();
        rows.forEach(row -> array.add(encode(row)));
        json.add("rows", array);
        return json.toString();
    }

    private static JsonObject encode(Row row) {
        AuditRow content = row.content();
        var json = new JsonObject();
        json.addProperty("log_index", row.index());
        json.addProperty("ordinal", content.ordinal());
        json.addProperty("term", content.position().term());
        json.addProperty("at", content.time().toString());
        json.addProperty("actor_user_id", content.actor().user().value());
        json.addProperty("actor_staff", content.actor().isStaff());
        json.addProperty("actor", content.actor().name());
        json.addProperty("reason", content.actor().reason());
        json.addProperty("event", content.event().name());
        content.event().before().ifPresent(record -> json.addProperty("before", record));
        content.event().after().ifPresent(record -> json.addProperty("after", record));
        json.addProperty("intact", row.isIntact());
        return json;
    }

    /** Decodes a block. Each restore shifts the log indexes, so they get the same offset as {@code ownIndex}. */
    static ActivityBlock decode(String text, long ownIndex) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        long last = json.get("last").getAsLong();
        long shift = AuditGap.shiftOf(ownIndex) - AuditGap.shiftOf(last);
        return new ActivityBlock(
                json.getAsJsonObject("lineage").entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, each -> each.getValue().getAsLong())),
                json.get("first").getAsLong() + shift,
                last + shift,
                json.getAsJsonArray("rows").asList().stream()
                        .map(row -> decodeRow(row.getAsJsonObject(), shift))
                        .toList());
    }

    private static Row decodeRow(JsonObject json, long shift) {
        return new Row(
                new AuditRow(
                        new LogPosition(
                                json.get("term").getAsLong(),
                                json.get("log_index").getAsLong() + shift),
                        json.get("ordinal").getAsInt(),
                        Instant.parse(json.get("at").getAsString()),
                        toActor(
                                json.get("actor_user_id").getAsInt(),
                                json.get("actor_staff").getAsBoolean(),
                                json.get("actor").getAsString(),
                                json.get("reason").getAsString()),
                        new AuditEvent(
                                json.get("event").getAsString(),
                                Optional.ofNullable(json.get("before")).map(JsonElement::getAsString),
                                Optional.ofNullable(json.get("after")).map(JsonElement::getAsString))),
                json.get("intact").getAsBoolean());
    }

    /** The audit log keeps no more of a role than whether it is that of staff. */
    static Actor toActor(int user, boolean isStaff, String name, String reason) {
        return new Actor(new UserId(user), isStaff ? Role.STAFF : Role.STUDENT, name, reason);
    }
}
