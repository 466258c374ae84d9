package dlsms.feature.doctor;

import dlsms.service.Result;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.DoctorServiceGrpc;
import dlsms.wire.v1.GetDiagnosisRequest;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Implements the gRPC service dlsms.v1.DoctorService. */
public final class DoctorApi extends DoctorServiceGrpc.DoctorServiceImplBase {

    private final Doctor doctor;

    public DoctorApi(Doctor doctor) {
        this.doctor = doctor;
    }

    @Override
    public void getDiagnosis(GetDiagnosisRequest request, StreamObserver<dlsms.wire.v1.Diagnosis> to) {
        if (request.getLatest()) {
            Replies.send(
                    to,
                    incoming -> CompletableFuture.completedFuture(Result.ok(doctor.history())),
                    HealthHistory::latest);
        } else {
            Replies.send(to, incoming -> doctor.diagnose(), DoctorMessages::diagnosis);
        }
    }
}
