package dlsms.feature.doctor;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.wire.raft.HealthRecord;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** Converts findings to and from protobuf, for the API and for other nodes. */
final class DoctorProtos {

    private DoctorProtos() {}

    static dlsms.wire.v1.Diagnosis toDiagnosisMessage(Diagnosis diagnosis) {
        var message = dlsms.wire.v1.Diagnosis.newBuilder();
        diagnosis
                .lines()
                .forEach(line ->
                        message.addFindings(toFindingMessage(line.finding()).addAllNodes(line.nodes())));
        return message.build();
    }

    static byte[] encode(List<Finding> findings) {
        var message = dlsms.wire.v1.Diagnosis.newBuilder();
        findings.forEach(each -> message.addFindings(toFindingMessage(each)));
        return message.build().toByteArray();
    }

    /** Decodes a peer's findings. An unknown topic or severity from a later release is mapped to a generic one. */
    static List<Finding> decode(byte[] encoded) {
        return decodeDiagnosis(encoded).lines().stream()
                .map(Diagnosis.Line::finding)
                .toList();
    }

    static byte[] encodeHealth(Health health) {
        return HealthRecord.newBuilder()
                .setDiagnosis(toDiagnosisMessage(health.diagnosis()).toByteString())
                .setDiagnosedMillis(health.diagnosisTime().toEpochMilli())
                .addAllReported(health.reportedKeys())
                .setScheduledMillis(health.lastScheduledRun().toEpochMilli())
                .setCanSend(health.canSendEmail())
                .build()
                .toByteArray();
    }

    /** @throws IllegalArgumentException if the bytes are damaged */
    static Health decodeHealth(byte[] encoded) {
        try {
            HealthRecord record = HealthRecord.parseFrom(encoded);
            return new Health(
                    decodeDiagnosis(record.getDiagnosis().toByteArray()),
                    Instant.ofEpochMilli(record.getDiagnosedMillis()),
                    List.copyOf(record.getReportedList()),
                    Instant.ofEpochMilli(record.getScheduledMillis()),
                    record.getCanSend());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static Diagnosis decodeDiagnosis(byte[] encoded) {
        try {
            return new Diagnosis(dlsms.wire.v1.Diagnosis.parseFrom(encoded).getFindingsList().stream()
                    .map(DoctorProtos::decodeLine)
                    .toList());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static Diagnosis.Line decodeLine(dlsms.wire.v1.Finding message) {
        var finding = new Finding(
                parseEnum(message.getTopic(), CheckTopic.NODES),
                parseEnum(message.getSeverity(), Finding.Severity.WARNING),
                message.getText());
        return new Diagnosis.Line(finding, List.copyOf(message.getNodesList()));
    }

    private static dlsms.wire.v1.Finding.Builder toFindingMessage(Finding finding) {
        return dlsms.wire.v1.Finding.newBuilder()
                .setTopic(wireName(finding.topic()))
                .setSeverity(wireName(finding.severity()))
                .setText(finding.text())
                .setManual(finding.topic().manualPath());
    }

    static String wireName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <E extends Enum<E>> E parseEnum(String name, E fallback) {
        return EnumSet.allOf(fallback.getDeclaringClass()).stream()
                .filter(each -> wireName(each).equals(name))
                .findFirst()
                .orElse(fallback);
    }
}
