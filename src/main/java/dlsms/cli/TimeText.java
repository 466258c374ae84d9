package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.core.model.value.Times;
import java.time.Instant;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses and formats times in UTC. */
final class TimeText implements ITypeConverter<Timestamp> {

    @Override
    public Timestamp convert(String text) {
        Instant moment =
                Times.parse(text).orElseThrow(() -> new TypeConversionException(Times.errorMessage("'" + text + "'")));
        return Timestamp.newBuilder()
                .setSeconds(moment.getEpochSecond())
                .setNanos(moment.getNano())
                .build();
    }

    static String format(Timestamp time) {
        return Times.format(Instant.ofEpochSecond(time.getSeconds(), time.getNanos()));
    }
}
