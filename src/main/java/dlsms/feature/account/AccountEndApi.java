package dlsms.feature.account;

import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.state.Capacity;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.MissingUserFinder;
import dlsms.feature.imports.table.Upload;
import dlsms.service.Gateway;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AccountEndServiceGrpc;
import dlsms.wire.v1.EndUsersRequest;
import dlsms.wire.v1.FindMissingUsersRequest;
import dlsms.wire.v1.GetAccountEndsRequest;
import dlsms.wire.v1.KeepUsersRequest;
import dlsms.wire.v1.ListEndingUsersRequest;
import dlsms.wire.v1.UpdateAccountEndsRequest;
import dlsms.wire.v1.UserList;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.AccountEndService. */
public final class AccountEndApi extends AccountEndServiceGrpc.AccountEndServiceImplBase {

    private final AccountEnds expiry;
    private final MissingUserFinder missingUserFinder;

    public AccountEndApi(Gateway gateway, MissingUserFinder missingUserFinder) {
        this.expiry = new AccountEnds(gateway);
        this.missingUserFinder = missingUserFinder;
    }

    @Override
    public void getAccountEnds(GetAccountEndsRequest request, StreamObserver<dlsms.wire.v1.AccountEnds> to) {
        Replies.send(to, incoming -> toOverviewMessage(expiry.overview(incoming.read())));
    }

    @Override
    public void updateAccountEnds(UpdateAccountEndsRequest request, StreamObserver<dlsms.wire.v1.AccountEnds> to) {
        Optional<Integer> months =
                request.hasUnusedMonths() ? Optional.of(request.getUnusedMonths()) : Optional.empty();
        Replies.send(to, incoming -> toOverviewMessage(expiry.setUnusedMonths(incoming.call(""), months)));
    }

    @Override
    public void findMissingUsers(FindMissingUsersRequest request, StreamObserver<UserList> to) {
        Replies.sendList(
                to,
                incoming ->
                        missingUserFinder.find(incoming.read(), new Upload(request.getFile(), request.getEncoding())),
                AccountEndApi::toUserList);
    }

    @Override
    public void endUsers(EndUsersRequest request, StreamObserver<dlsms.wire.v1.AccountEnds> to) {
        Replies.send(
                to,
                incoming -> toOverviewMessage(expiry.scheduleExpiry(
                        incoming.call(""), toUserIds(request.getUserIdsList()), request.getDays())));
    }

    @Override
    public void listEndingUsers(ListEndingUsersRequest request, StreamObserver<UserList> to) {
        Replies.sendList(to, incoming -> expiry.listExpiring(incoming.read()), AccountEndApi::toUserList);
    }

    @Override
    public void keepUsers(KeepUsersRequest request, StreamObserver<dlsms.wire.v1.AccountEnds> to) {
        Replies.send(
                to,
                incoming ->
                        toOverviewMessage(expiry.cancelExpiry(incoming.call(""), toUserIds(request.getUserIdsList()))));
    }

    private static List<UserId> toUserIds(List<Integer> numbers) {
        return numbers.stream().map(UserId::new).toList();
    }

    private static UserList toUserList(List<User> users) {
        var list = UserList.newBuilder().setTotalCount(users.size());
        for (User user : users.subList(0, Math.min(users.size(), AccountEnds.ACCOUNTS_MAX))) {
            var userMessage = list.addUsersBuilder()
                    .setId(user.number())
                    .setStudentId(user.studentId())
                    .setName(user.name())
                    .setRole(dlsms.wire.v1.User.Role.STUDENT)
                    .setCreateTime(Convert.timestamp(user.created()))
                    .setGroup(user.details().groups().first())
                    .addAllGroups(user.details().groups().names())
                    .setEmail(user.details().profile().get(ProfileField.EMAIL));
            user.lifecycle().expiresAt().map(Convert::timestamp).ifPresent(userMessage::setEndTime);
        }
        return list.build();
    }

    private static dlsms.wire.v1.AccountEnds toOverviewMessage(AccountEnds.Overview overview) {
        Capacity capacity = overview.capacity();
        return dlsms.wire.v1.AccountEnds.newBuilder()
                .setUnusedMonths(overview.unusedMonths())
                .setEndingCount(overview.expiringCount())
                .setUserCount(capacity.users())
                .setUsersMax(capacity.usersMax())
                .setExpectedCount(capacity.usersExpected())
                .setUsersNearlyFull(capacity.areUsersNearlyFull())
                .setSeatCount(capacity.seats())
                .setSeatsMax(capacity.seatsMax())
                .setSeatsNearlyFull(capacity.areSeatsNearlyFull())
                .build();
    }
}
