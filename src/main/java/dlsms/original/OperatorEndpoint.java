package dlsms.original;

import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Times;
import dlsms.feature.account.Access;
import dlsms.feature.account.Accounts;
import dlsms.feature.cluster.BackupStreamApi;
import dlsms.feature.cluster.Backups;
import dlsms.feature.cluster.ClusterView;
import dlsms.feature.cluster.Members;
import dlsms.feature.cluster.OperatorServices;
import dlsms.feature.cluster.Projections;
import dlsms.feature.cluster.RetentionSettings;
import dlsms.feature.cluster.StateTime;
import dlsms.feature.seats.Seats;
import dlsms.integration.auth.TokenKeyFingerprints;
import dlsms.service.Call;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.AddSeatResponse;
import dlsms.wire.library.AddStaffRequest;
import dlsms.wire.library.AddStaffResponse;
import dlsms.wire.library.BackupPiece;
import dlsms.wire.library.BackupRequest;
import dlsms.wire.library.ChangeMemberRequest;
import dlsms.wire.library.ChangeMemberResponse;
import dlsms.wire.library.GetRetentionRequest;
import dlsms.wire.library.GetRetentionResponse;
import dlsms.wire.library.GetStatusRequest;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.ListMembersRequest;
import dlsms.wire.library.ListMembersResponse;
import dlsms.wire.library.OperatorServiceGrpc;
import dlsms.wire.library.RebuildProjectionRequest;
import dlsms.wire.library.RebuildProjectionResponse;
import dlsms.wire.library.SetRetentionRequest;
import dlsms.wire.library.SetRetentionResponse;
import dlsms.wire.library.SetTimeBackRequest;
import dlsms.wire.library.SetTimeBackResponse;
import dlsms.wire.library.TailLogRequest;
import dlsms.wire.library.TailLogResponse;
import dlsms.wire.library.TransferLeadershipRequest;
import dlsms.wire.library.TransferLeadershipResponse;
import dlsms.wire.library.VerifyProjectionRequest;
import dlsms.wire.library.VerifyProjectionResponse;
import io.grpc.stub.StreamObserver;

/**
 * Implements {@code library.OperatorService}. New clients use {@code dlsms.v1.OperatorService}, which calls the same
 * use cases.
 */
final class OperatorEndpoint extends OperatorServiceGrpc.OperatorServiceImplBase {

    private final ClusterView cluster;
    private final Seats seats;
    private final Backups backups;
    private final Accounts accounts;
    private final Members members;
    private final RetentionSettings retentionSettings;
    private final Projections projections;
    private final StateTime stateTime;
    private final TokenKeyFingerprints fingerprints;

    OperatorEndpoint(Seats seats, OperatorServices operatorServices, Backups backups, Access access) {
        this.fingerprints = access.tokens().fingerprints();
        this.cluster = operatorServices.cluster();
        this.seats = seats;
        this.members = operatorServices.members();
        this.retentionSettings = operatorServices.retention();
        this.projections = operatorServices.projections();
        this.stateTime = operatorServices.stateTime();
        this.backups = backups;
        this.accounts = access.accounts();
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
        Replies.send(observer, context -> {
            var status = cluster.status(context.read(), request.getWithStateHash());
            return OriginalProtos.status(status).toBuilder()
                    .addAllTokenSecrets(fingerprints.localFingerprints())
                    .addAllTokenSecretsDiffer(fingerprints.mismatchedNodes())
                    .build();
        });
    }

    @Override
    public void tailLog(TailLogRequest request, StreamObserver<TailLogResponse> observer) {
        Replies.sendList(observer, context -> cluster.tail(request.getCount()), lines -> {
            var response = TailLogResponse.newBuilder();
            lines.forEach(line -> response.addLines(OriginalProtos.logLine(line)));
            return response.build();
        });
    }

    @Override
    public void transferLeadership(
            TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> observer) {
        Replies.send(observer, context -> {
            String leader = cluster.transferLeadership(context.read(), request.getTo());
            return TransferLeadershipResponse.newBuilder().setLeaderId(leader).build();
        });
    }

    @Override
    public void addSeat(AddSeatRequest request, StreamObserver<AddSeatResponse> observer) {
        var command = new LibraryCommand.AddSeat(
                request.getBranch(),
                request.getArea(),
                request.getHasPower(),
                request.getHasMonitor(),
                request.getMaintenance());
        Replies.send(observer, context -> {
            Seats.SeatView addedSeat = seats.add(context.call(request.getRequestId()), command);
            return AddSeatResponse.newBuilder()
                    .setSeat(OriginalProtos.seat(addedSeat))
                    .build();
        });
    }

    @Override
    public void addStaff(AddStaffRequest request, StreamObserver<AddStaffResponse> observer) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(observer, context -> {
            context.requireRecentSignIn();
            User user = accounts.addStaff(context.call(request.getRequestId()), registration);
            return AddStaffResponse.newBuilder().setUserId(user.id().value()).build();
        });
    }

    @Override
    public void setTimeBack(SetTimeBackRequest request, StreamObserver<SetTimeBackResponse> observer) {
        Replies.send(observer, context -> {
            StateTime.ResetResult result = stateTime.setBack(context.call(request.getRequestId()));
            return SetTimeBackResponse.newBuilder()
                    .setTime(Times.format(result.now()))
                    .setAheadMillis(result.ahead().toMillis())
                    .build();
        });
    }

    @Override
    public void backup(BackupRequest request, StreamObserver<BackupPiece> observer) {
        BackupStreamApi.send(
                observer, data -> BackupPiece.newBuilder().setData(data).build(), backups, false);
    }

    @Override
    public void listMembers(ListMembersRequest request, StreamObserver<ListMembersResponse> observer) {
        Replies.send(observer, _ -> {
            Members.View view = members.list();
            var response = ListMembersResponse.newBuilder().setLeaderId(view.leader());
            view.members().forEach(member -> response.addMembers(OriginalProtos.member(member)));
            return response.build();
        });
    }

    @Override
    public void changeMember(ChangeMemberRequest request, StreamObserver<ChangeMemberResponse> observer) {
        Replies.send(observer, context -> {
            Members.View view = applyMemberChange(context.read(), request);
            var response = ChangeMemberResponse.newBuilder();
            view.members().forEach(member -> response.addMembers(OriginalProtos.member(member)));
            return response.build();
        });
    }

    private Members.View applyMemberChange(Call call, ChangeMemberRequest request) {
        return switch (request.getChangeCase()) {
            case ADD ->
                members.add(call, request.getAdd().getId(), request.getAdd().getAddress());
            case PROMOTE -> members.promote(call, request.getPromote());
            case REMOVE -> members.remove(call, request.getRemove());
            // The request names no change. Treat it as the removal of a member with an empty name, which is refused
            // because no such member exists.
            case CHANGE_NOT_SET -> members.remove(call, "");
        };
    }

    @Override
    public void getRetention(GetRetentionRequest request, StreamObserver<GetRetentionResponse> observer) {
        Replies.send(observer, context -> {
            int days = retentionSettings.historyDays(context.read());
            return GetRetentionResponse.newBuilder().setDays(days).build();
        });
    }

    @Override
    public void setRetention(SetRetentionRequest request, StreamObserver<SetRetentionResponse> observer) {
        Replies.send(observer, context -> {
            int days = retentionSettings.setHistoryDays(context.call(request.getRequestId()), request.getDays());
            return SetRetentionResponse.newBuilder().setDays(days).build();
        });
    }

    @Override
    public void rebuildProjection(
            RebuildProjectionRequest request, StreamObserver<RebuildProjectionResponse> observer) {
        Replies.send(observer, _ -> {
            projections.rebuild(request.getAdopt());
            return RebuildProjectionResponse.getDefaultInstance();
        });
    }

    @Override
    public void verifyProjection(VerifyProjectionRequest request, StreamObserver<VerifyProjectionResponse> observer) {
        Replies.send(observer, _ -> ProjectionProtos.report(projections.verify(request.getWholeHistory())));
    }
}
