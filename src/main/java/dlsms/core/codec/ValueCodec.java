package dlsms.core.codec;

import com.google.protobuf.ByteString;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.Found;
import java.time.Instant;
import java.util.Optional;

/** Encodes and decodes the values that several records and commands share. */
public final class ValueCodec {

    private ValueCodec() {}

    public static dlsms.wire.command.Slot encode(Slot slot) {
        return dlsms.wire.command.Slot.newBuilder()
                .setStart(Micros.of(slot.start()))
                .setEnd(Micros.of(slot.end()))
                .build();
    }

    public static Slot decode(dlsms.wire.command.Slot slot) {
        return new Slot(Micros.toInstant(slot.getStart()), Micros.toInstant(slot.getEnd()));
    }

    public static dlsms.wire.command.Actor encode(Actor actor) {
        return dlsms.wire.command.Actor.newBuilder()
                .setUserId(actor.user().value())
                .setStaff(actor.isStaff())
                .setOperator(actor.role() == Role.OPERATOR)
                .setName(actor.name())
                .setReason(actor.reason())
                .build();
    }

    public static Actor decode(dlsms.wire.command.Actor actor) {
        return new Actor(
                new UserId(actor.getUserId()),
                Role.of(actor.getStaff(), actor.getOperator()),
                actor.getName(),
                actor.getReason());
    }

    /** Encodes a newly founded cluster's identity, including its token secret. */
    public static ClusterRecord encode(Cluster cluster) {
        return ClusterRecord.newBuilder()
                .setClusterId(cluster.id())
                .setTokenSecret(ByteString.copyFrom(cluster.tokenSecret()))
                .build();
    }

    public static Cluster decode(ClusterRecord cluster) {
        String idBeforeRecovery =
                cluster.getFormerClusterIdsList().stream().findFirst().orElse(cluster.getClusterId());
        return new Cluster(
                cluster.getClusterId(),
                cluster.getTokenSecret().toByteArray(),
                cluster.getFirstClusterId().isEmpty() ? idBeforeRecovery : cluster.getFirstClusterId(),
                cluster.getPredecessorsList().stream()
                        .map(each -> new Cluster.Predecessor(
                                each.getTokenSecret().toByteArray(),
                                each.getLastUserId(),
                                Micros.toInstant(each.getRestored())))
                        .toList(),
                cluster.getInheritedEntriesMap());
    }

    static Found encodeClusterIdentity(Cluster cluster) {
        return Found.newBuilder()
                .setClusterId(cluster.id())
                .setTokenSecret(ByteString.copyFrom(cluster.tokenSecret()))
                .build();
    }

    static Cluster decode(Found found) {
        return new Cluster(found.getClusterId(), found.getTokenSecret().toByteArray());
    }

    /** Decodes an optional time stamp. */
    public static Optional<Instant> optionalInstant(boolean isPresent, long micros) {
        return isPresent ? Optional.of(Micros.toInstant(micros)) : Optional.empty();
    }
}
