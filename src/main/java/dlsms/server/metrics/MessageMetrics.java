package dlsms.server.metrics;

import dlsms.core.model.value.MessageChannel;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.feature.messages.delivery.DeliveryCounters;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.mail.BounceReader;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Locale;

/** Prometheus counters for message delivery attempts; see {@link MetricDescriptions}. */
public final class MessageMetrics implements DeliveryCounters {

    private static final String SENT = "sent";
    private static final String POSTPONED = "postponed";
    private static final String REFUSED = "refused";
    private static final String DROPPED = "dropped";
    private static final String SHED = "shed";

    private final MeterRegistry registry;

    /** Registers all counters at 0, so that alerts see the first increment. */
    public MessageMetrics(MeterRegistry registry, LibraryMachine machine) {
        this.registry = registry;
        Gauge.builder("dlsms.messages.waiting", machine::queuedMessageCount).register(registry);
        Gauge.builder("dlsms.webhooks.off", machine::disabledWebhookCount).register(registry);
        List.of(BounceReader.BounceKind.values()).forEach(this::counterFor);
        for (MessageChannel channel : MessageChannel.values()) {
            List.of(SENT, POSTPONED, REFUSED, DROPPED, SHED).forEach(result -> counterFor(channel, result));
        }
    }

    @Override
    public void recordAttempt(MessageChannel channel, DeliveryResult delivery) {
        String result = switch (delivery) {
            case DeliveryResult.Sent sent -> SENT;
            case DeliveryResult.TemporaryFailure temporaryFailure -> POSTPONED;
            case DeliveryResult.PermanentFailure permanentFailure -> REFUSED;
        };
        counterFor(channel, result).increment();
    }

    @Override
    public void recordDropped(MessageChannel channel, int messageCount) {
        counterFor(channel, DROPPED).increment(messageCount);
    }

    @Override
    public void recordShed(MessageChannel channel) {
        counterFor(channel, SHED).increment();
    }

    public void recordBounce(BounceReader.BounceKind bounceKind) {
        counterFor(bounceKind).increment();
    }

    private Counter counterFor(BounceReader.BounceKind bounceKind) {
        return Counter.builder("dlsms.mail.bounces")
                .tag("result", bounceKind.name().toLowerCase(Locale.ROOT))
                .register(registry);
    }

    private Counter counterFor(MessageChannel channel, String result) {
        return Counter.builder("dlsms.messages")
                .tag("channel", channel.name().toLowerCase(Locale.ROOT))
                .tag("result", result)
                .register(registry);
    }
}
