package dlsms.feature.privacy;

import dlsms.feature.account.Accounts;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.notices.NoticeList;
import dlsms.service.Exports;
import dlsms.service.Gateway;
import dlsms.service.Result;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.GetPersonalDataRequest;
import dlsms.wire.v1.GetPrivacyRecordRequest;
import dlsms.wire.v1.PersonalData;
import dlsms.wire.v1.PrivacyRecord;
import dlsms.wire.v1.PrivacyServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Implements the gRPC service dlsms.v1.PrivacyService. */
public final class PrivacyApi extends PrivacyServiceGrpc.PrivacyServiceImplBase {

    private final Gateway gateway;
    private final PersonalDataExports exports;
    private final Accounts accounts;
    private final Installation installation;

    public PrivacyApi(
            Gateway gateway, NoticeList notices, AuditLog auditLog, Accounts accounts, Installation installation) {
        this.gateway = gateway;
        this.exports = new PersonalDataExports(new PersonalDataCollector(gateway, notices), auditLog);
        this.accounts = accounts;
        this.installation = installation;
    }

    @Override
    public void getPersonalData(GetPersonalDataRequest request, StreamObserver<PersonalData> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                                incoming.read(),
                                request.getUser(),
                                user -> exports.export(incoming.read(), user)
                                        .thenCompose(export ->
                                                Exports.audit(gateway, incoming.read(), Optional.of(user), export)))
                        .thenCompose(
                                result -> buildAsync(result, export -> PersonalDataProtos.of(export, gateway.now()))),
                data -> data);
    }

    @Override
    public void getPrivacyRecord(GetPrivacyRecordRequest request, StreamObserver<PrivacyRecord> to) {
        Replies.send(
                to,
                incoming -> PersonalDataInventory.read(gateway, incoming.read())
                        .thenCompose(result -> buildAsync(
                                result,
                                inventory -> new PrivacyRecordProtos(installation, inventory).build(gateway.now()))),
                record -> record);
    }

    /** Builds a response on another thread, because that takes too long for the I/O thread. */
    private <T, R> CompletableFuture<Result<R>> buildAsync(Result<T> result, Function<T, R> converter) {
        return gateway.runAsync(() -> result.map(converter));
    }
}
