package dlsms.feature.cluster;

import com.google.api.HttpBody;
import com.google.protobuf.Empty;
import com.google.protobuf.util.Durations;
import dlsms.core.model.state.Retention;
import dlsms.integration.auth.TokenKeyFingerprints;
import dlsms.service.Call;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.service.grpc.UpdateMasks;
import dlsms.wire.v1.BackupRequest;
import dlsms.wire.v1.CreateMemberRequest;
import dlsms.wire.v1.DeleteMemberRequest;
import dlsms.wire.v1.GetNodeRequest;
import dlsms.wire.v1.GetSettingsRequest;
import dlsms.wire.v1.ListLogEntriesRequest;
import dlsms.wire.v1.ListLogEntriesResponse;
import dlsms.wire.v1.ListMembersRequest;
import dlsms.wire.v1.ListMembersResponse;
import dlsms.wire.v1.Member;
import dlsms.wire.v1.Node;
import dlsms.wire.v1.OperatorServiceGrpc;
import dlsms.wire.v1.PromoteMemberRequest;
import dlsms.wire.v1.RebuildProjectionRequest;
import dlsms.wire.v1.SetTimeBackRequest;
import dlsms.wire.v1.SetTimeBackResponse;
import dlsms.wire.v1.Settings;
import dlsms.wire.v1.TransferLeadershipRequest;
import dlsms.wire.v1.TransferLeadershipResponse;
import dlsms.wire.v1.UpdateSettingsRequest;
import dlsms.wire.v1.VerifyProjectionRequest;
import dlsms.wire.v1.VerifyProjectionResponse;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** Implements the gRPC service dlsms.v1.OperatorService. */
public final class OperatorApi extends OperatorServiceGrpc.OperatorServiceImplBase {

    private static final String RETENTION_DAYS_FIELD = "retention_days";
    private static final String KEEP_NAMES_DAYS_FIELD = "keep_names_days";

    private final OperatorServices services;
    private final Backups backups;
    private final TokenKeyFingerprints keyFingerprints;

    public OperatorApi(OperatorServices services, Backups backups, TokenKeyFingerprints keyFingerprints) {
        this.keyFingerprints = keyFingerprints;
        this.services = services;
        this.backups = backups;
    }

    @Override
    public void getNode(GetNodeRequest request, StreamObserver<Node> to) {
        Replies.send(to, incoming -> {
            NodeStatus status = services.cluster().status(incoming.read(), request.getStateHash());
            return OperatorProtos.toNode(status, keyFingerprints);
        });
    }

    @Override
    public void listLogEntries(ListLogEntriesRequest request, StreamObserver<ListLogEntriesResponse> to) {
        Replies.sendList(
                to,
                _ -> services.cluster().tail(request.getPageSize()),
                lines -> ListLogEntriesResponse.newBuilder()
                        .addAllEntries(
                                lines.stream().map(OperatorProtos::toLogEntry).toList())
                        .build());
    }

    @Override
    public void backup(BackupRequest request, StreamObserver<HttpBody> to) {
        BackupStreamApi.send(
                to,
                data -> HttpBody.newBuilder()
                        .setContentType("application/octet-stream")
                        .setData(data)
                        .build(),
                backups,
                request.getWithActivity());
    }

    @Override
    public void listMembers(ListMembersRequest request, StreamObserver<ListMembersResponse> to) {
        Replies.send(to, _ -> {
            Members.View view = services.members().list();
            return ListMembersResponse.newBuilder()
                    .addAllMembers(view.members().stream()
                            .map(OperatorProtos::toMember)
                            .toList())
                    .setLeader(view.leader())
                    .build();
        });
    }

    @Override
    public void createMember(CreateMemberRequest request, StreamObserver<Member> to) {
        Replies.send(to, incoming -> {
            Members.View view = services.members().add(incoming.read(), request.getId(), request.getAddress());
            return findMemberMessage(view, request.getId());
        });
    }

    @Override
    public void promoteMember(PromoteMemberRequest request, StreamObserver<Member> to) {
        Replies.send(to, incoming -> {
            Members.View view = services.members().promote(incoming.read(), request.getMember());
            return findMemberMessage(view, request.getMember());
        });
    }

    @Override
    public void deleteMember(DeleteMemberRequest request, StreamObserver<Empty> to) {
        Replies.send(to, incoming -> {
            services.members().remove(incoming.read(), request.getMember());
            return Empty.getDefaultInstance();
        });
    }

    private static Member findMemberMessage(Members.View view, String id) {
        return view.members().stream()
                .filter(member -> member.id().equals(id))
                .findFirst()
                .map(OperatorProtos::toMember)
                .orElseGet(Member::getDefaultInstance);
    }

    @Override
    public void transferLeadership(TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> to) {
        Replies.send(to, incoming -> {
            String leader = services.cluster().transferLeadership(incoming.read(), request.getMember());
            return TransferLeadershipResponse.newBuilder().setLeader(leader).build();
        });
    }

    @Override
    public void setTimeBack(SetTimeBackRequest request, StreamObserver<SetTimeBackResponse> to) {
        Replies.send(to, incoming -> {
            StateTime.ResetResult reset = services.stateTime().setBack(incoming.call(""));
            return SetTimeBackResponse.newBuilder()
                    .setTime(Convert.timestamp(reset.now()))
                    .setAhead(Durations.fromMillis(reset.ahead().toMillis()))
                    .build();
        });
    }

    @Override
    public void getSettings(GetSettingsRequest request, StreamObserver<Settings> to) {
        Replies.send(to, incoming -> toSettingsMessage(services.retention().getAll(incoming.read())));
    }

    @Override
    public void updateSettings(UpdateSettingsRequest request, StreamObserver<Settings> to) {
        Replies.send(to, incoming -> {
            Settings settings = request.getSettings();
            List<String> fields = UpdateMasks.changedFields(
                    List.of(KEEP_NAMES_DAYS_FIELD, RETENTION_DAYS_FIELD), request.getUpdateMask(), settings);
            Call call = incoming.call("");
            // Each field has its own command. Only the first carries the request id; the rest are idempotent.
            for (String field : fields) {
                if (field.equals(RETENTION_DAYS_FIELD)) {
                    services.retention().setHistoryDays(call, settings.getRetentionDays());
                } else {
                    services.retention().setNameRetentionDays(call, settings.getKeepNamesDays());
                }
                call = call.withRequestId("");
            }
            return toSettingsMessage(services.retention().getAll(incoming.read()));
        });
    }

    private static Settings toSettingsMessage(Retention retention) {
        return Settings.newBuilder()
                .setRetentionDays(retention.days())
                .setKeepNamesDays(retention.names().days())
                .build();
    }

    @Override
    public void rebuildProjection(RebuildProjectionRequest request, StreamObserver<Empty> to) {
        Replies.send(to, incoming -> {
            services.projections().rebuild(request.getAdopt());
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void verifyProjection(VerifyProjectionRequest request, StreamObserver<VerifyProjectionResponse> to) {
        Replies.send(to, incoming -> {
            var report = services.projections().verify(request.getWholeHistory());
            return VerifyProjectionResponse.newBuilder()
                    .setIndex(report.index())
                    .setRows(report.rows())
                    .addAllDifferences(report.differences())
                    .setMore(report.omittedDifferenceCount())
                    .build();
        });
    }
}
