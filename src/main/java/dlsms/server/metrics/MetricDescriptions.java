package dlsms.server.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.NamingConvention;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Adds the help text from metrics.properties to each metric. */
public final class MetricDescriptions implements MeterFilter {

    private static final String RESOURCE = "metrics.properties";

    private final NamingConvention namingConvention;
    private final Properties descriptions = new Properties();

    /** @param namingConvention converts meter names to Prometheus names, without the counter suffix */
    MetricDescriptions(NamingConvention namingConvention) {
        this.namingConvention = namingConvention;
        try (InputStream file = MetricDescriptions.class.getResourceAsStream(RESOURCE)) {
            descriptions.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(RESOURCE + " can't be read", e);
        }
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        String suffix = id.getType() == Meter.Type.COUNTER ? "_total" : "";
        String text = descriptions.getProperty(id.getConventionName(namingConvention) + suffix);
        return text == null
                ? id
                : new Meter.Id(id.getName(), Tags.of(id.getTagsAsIterable()), id.getBaseUnit(), text, id.getType());
    }
}
