package dlsms.server;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.NamingConvention;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Adds the help text from metrics.properties to each metric. */
final class MetricTexts implements MeterFilter {

    private static final String RESOURCE = "metrics.properties";

    private final NamingConvention names;
    private final Properties texts = new Properties();

    /** @param names converts meter names to Prometheus names, without the counter suffix */
    MetricTexts(NamingConvention names) {
        this.names = names;
        try (InputStream file = MetricTexts.class.getResourceAsStream(RESOURCE)) {
            texts.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(RESOURCE + " can't be read", e);
        }
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        String ending = id.getType() == Meter.Type.COUNTER ? "_total" : "";
        String text = texts.getProperty(id.getConventionName(names) + ending);
        return text == null
                ? id
                : new Meter.Id(id.getName(), Tags.of(id.getTagsAsIterable()), id.getBaseUnit(), text, id.getType());
    }
}
