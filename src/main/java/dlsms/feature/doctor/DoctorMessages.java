package dlsms.feature.doctor;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** Converts findings to and from protobuf, for the API and for other nodes. */
final class DoctorMessages {

    private DoctorMessages() {}

    static dlsms.wire.v1.Diagnosis diagnosis(Diagnosis diagnosis) {
        var message = dlsms.wire.v1.Diagnosis.newBuilder();
        diagnosis
                .lines()
                .forEach(line -> message.addFindings(finding(line.finding()).addAllNodes(line.nodes())));
        return message.build();
    }

    static byte[] encode(List<Finding> findings) {
        var message = dlsms.wire.v1.Diagnosis.newBuilder();
        findings.forEach(each -> message.addFindings(finding(each)));
        return message.build().toByteArray();
    }

    /** Decodes a peer's findings. Those with a topic or severity of a later release are kept under a general one. */
    static List<Finding> decode(byte[] encoded) {
        try {
            return dlsms.wire.v1.Diagnosis.parseFrom(encoded).getFindingsList().stream()
                    .map(each -> new Finding(
                            constant(each.getTopic(), Topic.NODES),
                            constant(each.getSeverity(), Finding.Severity.WARNING),
                            each.getText()))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static dlsms.wire.v1.Finding.Builder finding(Finding finding) {
        return dlsms.wire.v1.Finding.newBuilder()
                .setTopic(word(finding.topic()))
                .setSeverity(word(finding.severity()))
                .setText(finding.text())
                .setManual(finding.topic().manual());
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <E extends Enum<E>> E constant(String word, E fallback) {
        return EnumSet.allOf(fallback.getDeclaringClass()).stream()
                .filter(each -> word(each).equals(word))
                .findFirst()
                .orElse(fallback);
    }
}
