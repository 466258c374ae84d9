package dlsms.feature.doctor;

import dlsms.service.grpc.Replies;
import dlsms.wire.v1.DoctorServiceGrpc;
import dlsms.wire.v1.GetDiagnosisRequest;
import io.grpc.stub.StreamObserver;

/** Implements the gRPC service dlsms.v1.DoctorService. */
public final class DoctorApi extends DoctorServiceGrpc.DoctorServiceImplBase {

    private final Doctor doctor;

    public DoctorApi(Doctor doctor) {
        this.doctor = doctor;
    }

    @Override
    public void getDiagnosis(GetDiagnosisRequest request, StreamObserver<dlsms.wire.v1.Diagnosis> to) {
        Replies.send(
                to,
                _ -> DoctorProtos.toDiagnosisMessage(
                        request.getLatest() ? doctor.latestDiagnosis() : doctor.diagnose()));
    }
}
