package dlsms.feature.privacy;

import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.notices.NoticeList;
import dlsms.service.Blocking;
import dlsms.service.Exports;
import dlsms.service.Gateway;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.GetPersonalDataRequest;
import dlsms.wire.v1.GetPrivacyRecordRequest;
import dlsms.wire.v1.PersonalData;
import dlsms.wire.v1.PrivacyRecord;
import dlsms.wire.v1.PrivacyServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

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
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            PersonalDataExports.Export export = exports.export(incoming.read(), user);
            Exports.audit(gateway, incoming.read(), Optional.of(user));
            return Blocking.compute(() -> PersonalDataProtos.of(export, gateway.now()));
        });
    }

    @Override
    public void getPrivacyRecord(GetPrivacyRecordRequest request, StreamObserver<PrivacyRecord> to) {
        Replies.send(to, incoming -> {
            PersonalDataInventory inventory = PersonalDataInventory.read(gateway, incoming.read());
            return Blocking.compute(() -> new PrivacyRecordProtos(installation, inventory).build(gateway.now()));
        });
    }
}
